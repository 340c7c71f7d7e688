package wavetank.sim.importer;

import java.util.List;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.sim.json.capture.ConfigDiff;

/** Reduces a real consumer configuration to the settings that an import keeps. */
final class ConsumerConverter {
    /** The server's defaults (NATS {@code setConsumerConfigDefaults}). */
    private static final long DEFAULT_ACK_WAIT_NANOS = 30_000_000_000L;

    private static final int DEFAULT_MAX_ACK_PENDING = 1_000;
    private static final int DEFAULT_MAX_WAITING = 512;

    private static final List<String> IRRELEVANT_SETTINGS =
            List.of("description", "metadata", "deliver_subject", "name");

    private final ConsumerConfig captured;
    private final ConsumerConfig config;

    ConsumerConverter(ConsumerConfig captured) {
        this.captured = captured;
        ConsumerConfigBuilder builder = ConsumerConfig.builder()
                .name(captured.name())
                .durableName(captured.name())
                .ackPolicy(captured.ackPolicy())
                .numReplicas(captured.numReplicas())
                .deliverSubject(captured.isPull() ? "" : "deliver." + captured.name())
                .filterSubject(captured.filterSubject())
                .filterSubjects(captured.filterSubjects())
                .ackWaitNanos(
                        captured.ackWaitNanos() == DEFAULT_ACK_WAIT_NANOS
                                        || !captured.backoffNanos().isEmpty()
                                ? 0
                                : captured.ackWaitNanos())
                .backoffNanos(captured.backoffNanos())
                .maxDeliver(Math.max(0, captured.maxDeliver()))
                .maxAckPending(captured.maxAckPending() == DEFAULT_MAX_ACK_PENDING ? 0 : captured.maxAckPending());
        this.config = builder.build();
    }

    ConsumerConfig config() {
        return config;
    }

    /** Returns the JSON names of the real consumer's settings that the scenario omits. */
    List<String> omittedSettings() {
        ConsumerConfigBuilder withDefaults = config.toBuilder()
                .ackWaitNanos(captured.ackWaitNanos())
                .maxDeliver(captured.maxDeliver())
                .maxAckPending(captured.maxAckPending())
                .maxWaiting(captured.isPull() ? DEFAULT_MAX_WAITING : 0)
                .pauseUntil(ApiTime.ZERO);
        return ConfigDiff.differingSettings(captured, withDefaults.build()).stream()
                .filter(setting -> !IRRELEVANT_SETTINGS.contains(setting))
                .toList();
    }
}
