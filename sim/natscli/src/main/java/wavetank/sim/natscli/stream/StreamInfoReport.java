package wavetank.sim.natscli.stream;

import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.format.ReportContext;

/**
 * Output of {@code stream info} and {@code stream state}, also printed after a stream is created, edited or purged, and
 * after its leader steps down.
 */
public final class StreamInfoReport {
    private StreamInfoReport() {}

    /**
     * Renders the information and a blank line, as {@code stream info} prints it.
     *
     * @param stateOnly whether to omit the configuration
     */
    public static String render(StreamInfo info, boolean stateOnly, ReportContext context) {
        return renderBlock(info, stateOnly, context) + "\n";
    }

    /** Renders the information without a trailing blank line, as the other commands print it. */
    public static String renderBlock(StreamInfo info, boolean stateOnly, ReportContext context) {
        return context.style().isModern()
                ? new ModernStreamInfoRenderer(info, context).render(stateOnly)
                : new ClassicStreamInfoRenderer(info, context).render(stateOnly);
    }

    /**
     * Renders the output of {@code stream add} and {@code stream copy}: a confirmation, a blank line and the
     * information.
     */
    public static String renderCreated(StreamInfo info, ReportContext context) {
        return "Stream " + info.config().name() + " was created\n\n" + renderBlock(info, false, context);
    }
}
