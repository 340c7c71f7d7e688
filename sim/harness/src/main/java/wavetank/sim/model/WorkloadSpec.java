package wavetank.sim.model;

import java.util.OptionalLong;

/**
 * Client load in a scenario. By default it runs from the start of the timeline for the duration given by the scenario's
 * {@code run for} key.
 */
public sealed interface WorkloadSpec {
    /** Returns the settings shared by all workload types. */
    Common common();

    default String name() {
        return common().name();
    }

    /**
     * The settings shared by all workload types.
     *
     * @param name unique within the scenario; derived from the type if not given
     * @param fromMicros start time in µs since the start of the timeline
     * @param toMicros end time in µs since the start of the timeline; if empty, the workload ends with the run
     */
    record Common(String name, String account, long fromMicros, OptionalLong toMicros) {}

    /**
     * Publishes messages and waits for their acknowledgements.
     *
     * @param subject the subject to publish to
     * @param rate total rate across all publishers
     * @param sizeBytes payload size
     * @param maxRetries maximum number of retries per message
     */
    record Publish(
            Common common,
            String subject,
            Rate rate,
            int sizeBytes,
            int publishers,
            long ackTimeoutMicros,
            int maxRetries)
            implements WorkloadSpec {}

    /** Fetches messages from a pull consumer and acknowledges the fraction {@code ackFraction} (0 to 1) of them. */
    record Consume(Common common, String stream, String consumer, int batch, double ackFraction)
            implements WorkloadSpec {}

    /** Reads stored messages, with direct gets if the stream allows them and through the stream leader otherwise. */
    record Get(Common common, String stream, Rate rate) implements WorkloadSpec {}

    record Purge(Common common, String stream, long intervalMicros, long keep) implements WorkloadSpec {}

    record DeleteMessages(Common common, String stream, Rate rate) implements WorkloadSpec {}
}
