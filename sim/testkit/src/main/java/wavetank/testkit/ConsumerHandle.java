package wavetank.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;

/**
 * A live reference to a consumer, from {@link StreamHandle#addConsumer} or {@link StreamHandle#consumer}.
 *
 * <pre>{@code
 * ConsumerHandle worker = orders.addConsumer("WORKER");
 * for (ReceivedMessage message : worker.fetch(10)) {
 *     message.ack();
 * }
 * }</pre>
 *
 * <p>As with a {@link StreamHandle}, views take no virtual time, and every other method sends one request and throws a
 * {@link JetStreamException} if it fails.
 */
public final class ConsumerHandle extends GroupHandle {
    private final StreamHandle stream;
    private final String name;

    ConsumerHandle(StreamHandle stream, String name) {
        super(stream.driver(), new GroupRef.Consumer(stream.groupName(), name));
        this.stream = stream;
        this.name = name;
    }

    /** {@return the name of the consumer} */
    public String name() {
        return name;
    }

    /** {@return the stream that the consumer reads} */
    public StreamHandle stream() {
        return stream;
    }

    /** {@return whether the consumer exists} It does not after a deletion or after its inactive threshold. */
    public boolean exists() {
        return stream.consumerNames().contains(name);
    }

    /**
     * Returns what {@code CONSUMER.INFO} reports: {@code config()}, {@code delivered().streamSeq()},
     * {@code ackFloor().streamSeq()}, {@code numAckPending()}, {@code numRedelivered()}, {@code numPending()} and
     * {@code cluster()}. Without a leader, it comes from a running replica, which may be behind and reports 0 as
     * {@code numPending()}.
     *
     * @return the info
     * @throws ApiErrorException with error code 10014 if the consumer does not exist, or 10119 if no replica is running
     */
    public ConsumerInfo info() {
        return inspectReplica(server -> server.consumerInfo(stream.account(), stream.name(), name))
                .orElseThrow(this::unavailable);
    }

    /**
     * {@return the current configuration, with the server's defaults applied}
     *
     * @throws ApiErrorException if the consumer does not exist or no server is running
     */
    public ConsumerConfig config() {
        return assignedConfig().orElseThrow(this::unavailable);
    }

    private Optional<ConsumerConfig> assignedConfig() {
        return driver().inspector().consumer(stream.groupName(), name).map(ConsumerAssignment::config);
    }

    private ApiErrorException unavailable() {
        return unavailable(exists(), ApiErrors.CONSUMER_OFFLINE, ApiErrors.CONSUMER_NOT_FOUND);
    }

    /**
     * Like {@link #fetch(int, Duration)} with a wait of 1 s.
     *
     * @param batch the maximum number of messages
     * @return the messages in delivery order; empty if there are none
     */
    public List<ReceivedMessage> fetch(int batch) {
        return fetch(batch, Duration.ofSeconds(1));
    }

    /**
     * Sends one pull request, and returns when {@code batch} messages have arrived or {@code maxWait} has elapsed. If at
     * least one message has arrived, it returns the messages even if the request then fails.
     *
     * @param batch the maximum number of messages, at least 1
     * @param maxWait the virtual time to wait for a full batch; zero takes only the messages that are available at once
     * @return the messages in delivery order; empty if there are none
     * @throws NoRespondersException if the consumer has no leader or does not exist
     * @throws RequestTimeoutException if the server does not end the request within 1 s after {@code maxWait}, or within
     *     5 s if {@code maxWait} is zero
     * @throws ApiErrorException if the server rejects or ends the request, as with {@code 409 Leadership Change}
     */
    public List<ReceivedMessage> fetch(int batch, Duration maxWait) {
        Arguments.requireAtLeast(batch, 1, "batch");
        ActionOutcome outcome = driver().perform(
                        new ClientAction.Fetch(stream.groupName(), name, batch, Arguments.micros(maxWait, "maxWait")));
        List<Delivery> messages = outcome instanceof ActionOutcome.Fetched fetched ? fetched.messages() : List.of();
        return messages.stream()
                .map(message -> new ReceivedMessage(this, message))
                .toList();
    }

    void acknowledge(Delivery message, ClientAction.AckType type, long delayMicros) {
        if (assignedConfig()
                .filter(config -> config.ackPolicy() == AckPolicy.NONE)
                .isPresent()) {
            throw new IllegalStateException(this + " takes no acknowledgments because its ack policy is NONE;"
                    + " create it with ConsumerConfig.builder(name) or ackPolicy(AckPolicy.EXPLICIT)");
        }
        driver().perform(new ClientAction.Ack(
                stream.groupName(), name, message.streamSeq(), message.delivered(), type, delayMicros));
    }

    /**
     * Replaces the configuration. Start from the current one with {@code config().toBuilder()}.
     *
     * @param config the whole new configuration, with the consumer's name
     * @throws IllegalArgumentException if the name differs, or the consumer has more replicas than the stream
     */
    public void update(ConsumerConfig config) {
        stream.requireValid(config);
        if (!config.effectiveName().equals(name)) {
            throw new IllegalArgumentException(
                    "config must have the consumer's name '" + name + "', but has '" + config.effectiveName() + "'");
        }
        driver().perform(new ClientAction.UpdateConsumer(stream.groupName(), config));
    }

    /** Deletes the consumer. */
    public void delete() {
        driver().perform(new ClientAction.DeleteConsumer(stream.groupName(), name));
        driver().catalog().onConsumerDeleted(stream.account(), stream.name(), name);
    }
}
