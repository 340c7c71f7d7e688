package wavetank.sim.importer;

import java.util.List;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.sim.json.capture.ConfigDiff;

/** Reduces a real consumer configuration to the settings that a scenario supports. */
final class ConsumerConverter {
    /** The server's defaults (NATS {@code setConsumerConfigDefaults}). */
    private static final long ACK_WAIT_NANOS = 30_000_000_000L;

    private static final int MAX_ACK_PENDING = 1_000;
    private static final int MAX_WAITING = 512;

    private static final List<String> IRRELEVANT_SETTINGS =
            List.of("description", "metadata", "deliver_subject", "name");

    private final ConsumerConfig real;
    private final ConsumerConfig config;

    ConsumerConverter(ConsumerConfig real) {
        this.real = real;
        ConsumerConfigBuilder builder = ConsumerConfig.builder()
                .name(real.name())
                .durableName(real.name())
                .ackPolicy(real.ackPolicy())
                .numReplicas(real.numReplicas())
                .deliverSubject(real.isPull() ? "" : "deliver." + real.name())
                .filterSubject(real.filterSubject())
                .filterSubjects(real.filterSubjects())
                .ackWaitNanos(
                        real.ackWaitNanos() == ACK_WAIT_NANOS
                                        || !real.backoffNanos().isEmpty()
                                ? 0
                                : real.ackWaitNanos())
                .backoffNanos(real.backoffNanos())
                .maxDeliver(real.maxDeliver())
                .maxAckPending(real.maxAckPending() == MAX_ACK_PENDING ? 0 : real.maxAckPending());
        this.config = builder.build();
    }

    ConsumerConfig config() {
        return config;
    }

    /** Returns the JSON names of the real consumer's settings that the scenario omits. */
    List<String> omittedSettings() {
        ConsumerConfigBuilder withDefaults = config.toBuilder()
                .ackWaitNanos(real.ackWaitNanos())
                .maxAckPending(real.maxAckPending())
                .maxWaiting(real.isPull() ? MAX_WAITING : 0)
                .pauseUntil(ApiTime.ZERO);
        return ConfigDiff.differingSettings(real, withDefaults.build()).stream()
                .filter(setting -> !IRRELEVANT_SETTINGS.contains(setting))
                .toList();
    }
}
