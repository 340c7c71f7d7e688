package wavetank.sim.natscli.consumer;

import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.natscli.format.ReportContext;

/**
 * Output of {@code consumer info} and {@code consumer state}, also printed after a consumer is created, edited or
 * stepped down.
 */
public final class ConsumerInfoReport {
    private ConsumerInfoReport() {}

    /**
     * Renders the report; the older styles add a trailing blank line. Ages are relative to the response's {@code ts}.
     *
     * @param stateOnly whether to omit the configuration
     */
    public static String render(ConsumerInfo info, boolean stateOnly, ReportContext context) {
        return context.style().isModern()
                ? new ModernConsumerInfoRenderer(info, context).render(stateOnly)
                : new ClassicConsumerInfoRenderer(info, context).render(stateOnly) + "\n";
    }
}
