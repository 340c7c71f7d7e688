package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * One client connection as the tool uses it. Its calls block, in the time of the world that the connection lives in; the
 * simulator's is virtual.
 */
public interface CliConnection {
    /**
     * A message that answers a request.
     *
     * @param subject where it was published; of a stream's message the subject it was stored under, else without meaning
     * @param reply where its receiver may answer: the acknowledgment subject of a stream's message, else empty
     * @param elapsedMicros time since the request was sent
     */
    record Message(Headers headers, Payload payload, String subject, String reply, long elapsedMicros) {
        /** An answer of which only the content matters. */
        public Message(Headers headers, Payload payload) {
            this(headers, payload, "", "", 0);
        }
    }

    /**
     * What the server says of itself and of the connection when it is made.
     *
     * @param url of the server, as a client would name it
     * @param maxPayload bytes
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

    /** How a request ended. */
    sealed interface RequestResult {
        record Success(Message message) implements RequestResult {}

        /** Nobody listens on the subject: status 503, at once. */
        record NoResponders() implements RequestResult {}

        record TimedOut() implements RequestResult {}

        /** The connection broke before an answer came. */
        record Disconnected() implements RequestResult {}
    }

    /**
     * When to stop collecting answers: after {@code expected} of them (0: do not count), after {@code timeoutMicros}, or
     * when {@code quietMicros} have passed since the last answer (0: do not mind).
     */
    record GatherLimits(int expected, long timeoutMicros, long quietMicros) {
        public GatherLimits(int expected, long timeoutMicros) {
            this(expected, timeoutMicros, 0);
        }
    }

    ConnectionInfo info();

    /** Time of a round trip to the connection's own server, µs. */
    long ping();

    /** Sends a request and waits for its first answer. */
    RequestResult request(String subject, Headers headers, Payload body, long timeoutMicros);

    /** Sends a request and collects answers in order of arrival; no responders give an empty list, at once. */
    List<Message> requestMany(String subject, Headers headers, Payload body, GatherLimits limits);

    /** Publishes a message; {@code reply}: where answers are wanted, or empty. */
    void publish(String subject, String reply, Headers headers, Payload body);

    default void publish(String subject, Headers headers, Payload body) {
        publish(subject, "", headers, body);
    }

    /**
     * Listens on a subject, which may have wildcards, from now on.
     *
     * @param queue the group that shares its messages, or empty
     * @param listener gets each message as it comes
     * @return what ends it
     */
    Runnable subscribe(String subject, String queue, Consumer<Message> listener);

    /**
     * The command does nothing but listen from now on, until somebody interrupts it. Where the world goes on by itself, this returns at once and the
     * listeners live on.
     *
     * @param onDisconnect is told when the connection breaks; another is made
     * @param onReconnect is told when it stands, and hears what was listened to
     */
    void runUntilInterrupted(Runnable onDisconnect, Runnable onReconnect);

    /** Waits. */
    void sleep(long micros);

    /** Waits while listeners hear, until it is so, for at most so many µs. */
    void await(BooleanSupplier done, long micros);

    /**
     * Does something in so many µs, whatever the command does then. It must not wait for anything.
     *
     * @return what calls it off
     */
    Runnable schedule(long micros, Runnable task);

    /** The time of the client's machine. */
    Instant now();
}
