package wavetank.sim.model;

import java.util.List;
import java.util.Optional;
import wavetank.core.api.stream.StreamConfig;

/**
 * A stream that is created during setup, before the timeline starts.
 *
 * @param location location of the declaration in the scenario file
 * @param config the configuration sent to the server, which applies its own defaults
 * @param messages messages to store during setup
 * @param placedOn the servers that host the replicas, in order; if empty, the meta leader chooses
 * @param leader the leader at the start of the timeline
 */
public record StreamSpec(
        SourceLocation location,
        String account,
        StreamConfig config,
        Optional<Preload> messages,
        List<String> placedOn,
        Optional<String> leader,
        List<ConsumerSpec> consumers) {
    /** The number and payload size of the messages to store. */
    public record Preload(long count, int sizeBytes) {}

    public StreamSpec {
        placedOn = List.copyOf(placedOn);
        consumers = List.copyOf(consumers);
    }

    public String name() {
        return config.name();
    }

    /**
     * Returns the subjects that the stream captures. A stream without subjects, mirror or sources captures its own name
     * (NATS {@code checkStreamCfg}).
     */
    public List<String> effectiveSubjects() {
        return config.subjects().isEmpty()
                        && config.mirror() == null
                        && config.sources().isEmpty()
                ? List.of(config.name())
                : config.subjects();
    }
}
