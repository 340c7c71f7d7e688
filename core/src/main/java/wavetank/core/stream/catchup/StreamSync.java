package wavetank.core.stream.catchup;

import java.util.List;
import wavetank.core.stream.store.StoredMessage;

/**
 * The stream catch-up protocol between replicas ({@code $JSC.SYNC…}). The follower chooses a new {@code requestId} for
 * each request, and all related messages carry it.
 */
public sealed interface StreamSync {
    /** Returns the approximate wire size in bytes. */
    int size();

    /**
     * A follower's request for a range of messages.
     *
     * @param minApplied the log index that the leader must have applied before it responds
     */
    record Request(long requestId, long firstSeq, long lastSeq, long minApplied) implements StreamSync {
        @Override
        public int size() {
            return 120;
        }
    }

    /** Messages in sequence order. Gaps between them are deleted messages. */
    record Batch(long requestId, List<StoredMessage> messages, int size) implements StreamSync {}

    /** The end of a catch-up. Sequences up to {@code lastSeq} that were not sent are deleted messages. */
    record End(long requestId, long lastSeq) implements StreamSync {
        @Override
        public int size() {
            return 40;
        }
    }

    /** A follower's acknowledgment of the bytes and messages that it stored. */
    record Ack(long requestId, int bytes, int messages) implements StreamSync {
        @Override
        public int size() {
            return 40;
        }
    }
}
