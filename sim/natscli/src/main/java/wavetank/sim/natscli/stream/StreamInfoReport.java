package wavetank.sim.natscli.stream;

import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.format.ReportContext;

/**
 * {@code stream info}, {@code stream state} and the block that follows {@code stream add}, {@code edit}, {@code purge} and
 * {@code cluster step-down}. All on stdout.
 */
public final class StreamInfoReport {
    private StreamInfoReport() {}

    /** What {@code stream info} prints: the block and one empty line. {@code stateOnly}: option {@code --state}. */
    public static String render(StreamInfo info, boolean stateOnly, ReportContext context) {
        return renderBlock(info, stateOnly, context) + "\n";
    }

    /** What other commands print of a stream: heading to last row, no empty line after it. */
    public static String renderBlock(StreamInfo info, boolean stateOnly, ReportContext context) {
        return context.style().isModern()
                ? new ModernStreamInfoRenderer(info, context).render(stateOnly)
                : new ClassicStreamInfoRenderer(info, context).render(stateOnly);
    }

    /** What {@code stream add} and {@code stream copy} print: that the stream was created, an empty line, the block. */
    public static String renderCreated(StreamInfo info, ReportContext context) {
        return "Stream " + info.config().name() + " was created\n\n" + renderBlock(info, false, context);
    }
}
