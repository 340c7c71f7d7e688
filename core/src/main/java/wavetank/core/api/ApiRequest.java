package wavetank.core.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.stream.StreamConfig;

/** The parsed body of an API request. The request's subject determines the endpoint. */
public sealed interface ApiRequest {
    /** A request without a body. */
    record Empty() implements ApiRequest {}

    /**
     * A body that could not be decoded. {@code error} is the text that follows {@code invalid JSON:} in the error
     * response.
     */
    record Malformed(String error) implements ApiRequest {}

    /** A non-empty body sent to an endpoint that expects none. */
    record Unexpected() implements ApiRequest {}

    record StreamCreate(StreamConfig config, boolean pedantic) implements ApiRequest {}

    record StreamUpdate(StreamConfig config, boolean pedantic) implements ApiRequest {}

    /** The options of a stream info request. */
    record StreamDetails(int offset, boolean deletedDetails, String subjectsFilter) implements ApiRequest {}

    /** A request for a page of stream names or stream infos. An empty {@code subject} matches all streams. */
    record StreamPage(int offset, String subject) implements ApiRequest {}

    record StreamPurge(long seq, String filter, long keep) implements ApiRequest {}

    /**
     * A request for a stored message: by sequence, by time, or the last or next message on a subject.
     *
     * @param startTime selects the first message stored at or after this time; null if not set
     */
    record MessageGet(
            long seq,
            String lastBySubject,
            String nextBySubject,
            @Nullable Instant startTime,
            boolean withoutHeaders,
            MultiGet multi)
            implements ApiRequest {
        public MessageGet(long seq, String lastBySubject, String nextBySubject) {
            this(seq, lastBySubject, nextBySubject, null, false, MultiGet.NONE);
        }
    }

    /**
     * Options for getting several messages in one request: either a batch limited by count and size, or the last
     * message of each subject up to a sequence or time.
     *
     * @param maxBytes the size limit of the batch; 0 selects the server's default
     */
    record MultiGet(int batch, int maxBytes, List<String> lastForSubjects, long upToSeq, @Nullable Instant upToTime) {
        public static final MultiGet NONE = new MultiGet(0, 0, List.of(), 0, null);
    }

    record MessageDelete(long seq, boolean noErase) implements ApiRequest {}

    /**
     * A request to send a stream backup to a subject. Chunk and window sizes are in bytes; 0 selects the server
     * default.
     */
    record StreamBackup(String deliverSubject, boolean withoutConsumers, int chunkSize, int windowSize)
            implements ApiRequest {}

    /** A request to restore a stream from a backup. */
    record StreamRestore(StreamConfig config) implements ApiRequest {}

    record PeerRemove(String peer) implements ApiRequest {}

    /** A leader step-down request. An empty {@code placement} allows any successor. */
    record StepDown(Placement placement) implements ApiRequest {}

    /**
     * A request to move a stream off {@code server}, optionally to a cluster or to servers with given tags. Every
     * component may be empty.
     */
    record StreamMove(String server, String cluster, String domain, List<String> tags) implements ApiRequest {}

    record ServerRemove(String peer, String peerId) implements ApiRequest {}

    /**
     * A request to create or update a consumer. {@code action} is {@code create}, {@code update} or empty for either.
     */
    record ConsumerCreate(String stream, ConsumerConfig config, String action, boolean pedantic)
            implements ApiRequest {}

    /** A request for a page of consumer names or consumer infos. */
    record ConsumerPage(int offset) implements ApiRequest {}

    /** A pull request for at most {@code batch} messages. It expires after {@code expiresNanos}; 0 means never. */
    record Next(int batch, long expiresNanos, boolean noWait, int maxBytes, long idleHeartbeatNanos, Priority priority)
            implements ApiRequest {
        /** A pull request for one message, without expiry. */
        public static final Next ONE = new Next(1, 0, false, 0, 0);

        public Next(int batch, long expiresNanos, boolean noWait, int maxBytes, long idleHeartbeatNanos) {
            this(batch, expiresNanos, noWait, maxBytes, idleHeartbeatNanos, Priority.NONE);
        }
    }

    /**
     * The priority group options of a pull request.
     *
     * @param isSpecified whether the request body was a JSON object, the only form that can carry these options
     * @param minPending deliver only while at least this many messages are undelivered; 0 disables the threshold
     * @param minAckPending deliver only while at least this many messages are unacknowledged; 0 disables the
     *     threshold
     * @param id the {@code Nats-Pin-Id} that the client received when the group was pinned to it, or empty
     * @param priority the request's priority, where 0 is the highest
     */
    record Priority(boolean isSpecified, String group, long minPending, long minAckPending, String id, int priority) {
        public static final Priority NONE = new Priority(false, "", 0, 0, "", 0);
    }

    /** A request to pause a consumer until the given time. {@link wavetank.core.api.common.ApiTime#ZERO} resumes it. */
    record Pause(Instant until) implements ApiRequest {}

    /** A request to unpin the pinned client of a priority group. */
    record Unpin(String group) implements ApiRequest {}

    /** A request to reset a consumer to {@code seq}, or to its first unacknowledged message if {@code seq} is 0. */
    record Reset(long seq) implements ApiRequest {}

    record Jsz(JszOptions options, EventFilter filter) implements ApiRequest {}

    record Statsz(EventFilter filter) implements ApiRequest {}

    /** A request to a monitoring endpoint of the system account other than {@code JSZ} and {@code STATSZ}. */
    record Monitor(MonitorOptions options, EventFilter filter) implements ApiRequest {}
}
