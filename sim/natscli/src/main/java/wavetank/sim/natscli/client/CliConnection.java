package wavetank.sim.natscli.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * The CLI's client connection. Blocking calls wait on the connection's own clock, which is virtual in the simulator.
 */
public interface CliConnection {
    /**
     * A received message: a response or a subscription delivery.
     *
     * @param subject the subject it was published to, or stored under for a stream message; may be empty for a
     *     response
     * @param reply the reply subject, which is the ack subject for a consumer delivery; empty if there is none
     * @param elapsedMicros time since the request was sent (µs)
     */
    record Message(Headers headers, Payload payload, String subject, String reply, long elapsedMicros) {
        /** Creates a message that has only headers and a payload. */
        public Message(Headers headers, Payload payload) {
            this(headers, payload, "", "", 0);
        }
    }

    /**
     * Server and connection details from the handshake.
     *
     * @param url server URL as a client would specify it
     * @param maxPayload maximum payload size in bytes
     */
    record ConnectionInfo(
            String serverName,
            String serverId,
            String serverVersion,
            String cluster,
            String url,
            String address,
            String account,
            boolean systemAccount,
            long clientId,
            String clientIp,
            long maxPayload) {}

    /** The outcome of a request. */
    sealed interface RequestResult {
        record Success(Message message) implements RequestResult {}

        /** The subject has no subscribers (status 503). */
        record NoResponders() implements RequestResult {}

        record TimedOut() implements RequestResult {}

        /** The connection was lost before a response arrived. */
        record Disconnected() implements RequestResult {}
    }

    /**
     * Conditions for ending the collection of responses; the first one met applies.
     *
     * @param expected number of responses to wait for; 0 for no limit
     * @param timeoutMicros overall timeout (µs)
     * @param quietMicros maximum gap after the latest response (µs); 0 for no limit
     */
    record ResponseLimits(int expected, long timeoutMicros, long quietMicros) {
        public ResponseLimits(int expected, long timeoutMicros) {
            this(expected, timeoutMicros, 0);
        }
    }

    ConnectionInfo info();

    /** Measures the round-trip time to the connected server (µs). */
    long ping();

    /** Sends a request and waits for the first response. */
    RequestResult request(String subject, Headers headers, Payload body, long timeoutMicros);

    /**
     * Sends a request and collects the responses in arrival order. Returns an empty list immediately if there are no
     * responders.
     */
    List<Message> requestMany(String subject, Headers headers, Payload body, ResponseLimits limits);

    /**
     * Publishes a message.
     *
     * @param reply reply subject, or empty
     */
    void publish(String subject, String reply, Headers headers, Payload body);

    default void publish(String subject, Headers headers, Payload body) {
        publish(subject, "", headers, body);
    }

    /**
     * Subscribes to a subject, which may contain wildcards.
     *
     * @param queue queue group, or empty
     * @param listener called for each message
     * @return an action that unsubscribes
     */
    Runnable subscribe(String subject, String queue, Consumer<Message> listener);

    /**
     * Keeps the subscriptions active until the user interrupts the command. If the program that started the command
     * advances virtual time itself, this method returns immediately and the listeners keep running in the background.
     *
     * @param onDisconnect called when the connection is lost; the client then reconnects
     * @param onReconnect called after the client has reconnected and resubscribed
     */
    void runUntilInterrupted(Runnable onDisconnect, Runnable onReconnect);

    /** Blocks for the given time (µs). */
    void sleep(long micros);

    /** Delivers messages to listeners until {@code done} is true or the timeout (µs) expires. */
    void await(BooleanSupplier done, long micros);

    /**
     * Schedules a task after a delay (µs). The task must not block.
     *
     * @return an action that cancels the task
     */
    Runnable schedule(long micros, Runnable task);

    /** Returns the client's clock time. */
    Instant now();

    /** Returns the time (µs) that has elapsed on the client's clock since {@code start}. */
    default long microsSince(Instant start) {
        return Duration.between(start, now()).toNanos() / 1_000;
    }
}
