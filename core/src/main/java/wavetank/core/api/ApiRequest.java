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

/** The body of a request, read. Which call it belongs to says its subject. */
public sealed interface ApiRequest {
    /** No body at all. */
    record Empty() implements ApiRequest {}

    /** A body that is not what the call takes; {@code error} completes {@code invalid JSON: …}. */
    record Malformed(String error) implements ApiRequest {}

    /** A body where the call takes none. */
    record Unexpected() implements ApiRequest {}

    record StreamCreate(StreamConfig config, boolean pedantic) implements ApiRequest {}

    record StreamUpdate(StreamConfig config, boolean pedantic) implements ApiRequest {}

    record StreamDetails(int offset, boolean deletedDetails, String subjectsFilter) implements ApiRequest {}

    /** Names or a list of streams; {@code subject} empty: all. */
    record StreamPage(int offset, String subject) implements ApiRequest {}

    record StreamPurge(long seq, String filter, long keep) implements ApiRequest {}

    /**
     * Asks for a message, by its sequence or time, the last one or the next one of a subject.
     *
     * @param startTime the first one stored then or later; null = any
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
     * Several messages at once: so many, so many bytes (0 = what the server allows), or the last ones of subjects up to a sequence or time.
     */
    record MultiGet(int batch, int maxBytes, List<String> lastForSubjects, long upToSeq, @Nullable Instant upToTime) {
        public static final MultiGet NONE = new MultiGet(0, 0, List.of(), 0, null);
    }

    record MessageDelete(long seq, boolean noErase) implements ApiRequest {}

    /** A stream's backup shall go to a subject, in chunks of so many bytes, so many at once; 0: as the server likes. */
    record StreamBackup(String deliverSubject, boolean withoutConsumers, int chunkSize, int windowSize)
            implements ApiRequest {}

    /** A stream shall come back from a backup. */
    record StreamRestore(StreamConfig config) implements ApiRequest {}

    record PeerRemove(String peer) implements ApiRequest {}

    /** Step-down of a leader; {@code placement} empty: any. */
    record StepDown(Placement placement) implements ApiRequest {}

    /** A stream shall leave {@code server}, or go to a cluster or to servers with tags; each may be empty. */
    record StreamMove(String server, String cluster, String domain, List<String> tags) implements ApiRequest {}

    record ServerRemove(String peer, String peerId) implements ApiRequest {}

    /** {@code action}: empty, {@code create} or {@code update}. */
    record ConsumerCreate(String stream, ConsumerConfig config, String action, boolean pedantic)
            implements ApiRequest {}

    record ConsumerPage(int offset) implements ApiRequest {}

    /** A pull: {@code batch} messages at most, within {@code expiresNanos} (0 = for ever). */
    record Next(int batch, long expiresNanos, boolean noWait, int maxBytes, long idleHeartbeatNanos, Priority priority)
            implements ApiRequest {
        /** One message, whenever it comes. */
        public static final Next ONE = new Next(1, 0, false, 0, 0);

        public Next(int batch, long expiresNanos, boolean noWait, int maxBytes, long idleHeartbeatNanos) {
            this(batch, expiresNanos, noWait, maxBytes, idleHeartbeatNanos, Priority.NONE);
        }
    }

    /**
     * When a pull of a priority group has its turn.
     *
     * @param isSpecified whether the request could have said so: it was an object
     * @param minPending only when so many messages are still to come; 0 = always
     * @param minAckPending only when so many are open; 0 = always
     * @param id by which the only client is known that gets messages
     * @param priority 0 comes first
     */
    record Priority(boolean isSpecified, String group, long minPending, long minAckPending, String id, int priority) {
        public static final Priority NONE = new Priority(false, "", 0, 0, "", 0);
    }

    /** A consumer shall rest until then; {@link wavetank.core.api.common.ApiTime#ZERO}: go on. */
    record Pause(Instant until) implements ApiRequest {}

    /** The client that has a consumer for itself shall have it no more. */
    record Unpin(String group) implements ApiRequest {}

    /** A consumer shall begin again, at {@code seq} or, if that is 0, with the first message that is not acknowledged. */
    record Reset(long seq) implements ApiRequest {}

    record Jsz(JszOptions options, EventFilter filter) implements ApiRequest {}

    record Statsz(EventFilter filter) implements ApiRequest {}

    /** Any other monitoring service of the system account. */
    record Monitor(MonitorOptions options, EventFilter filter) implements ApiRequest {}
}
