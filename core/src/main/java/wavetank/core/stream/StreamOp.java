package wavetank.core.stream;

import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.raft.log.Operation;
import wavetank.core.stream.store.StoredMessage;

/** An operation in a stream's Raft log. Sizes are the byte counts of the nats-server encoding. */
public sealed interface StreamOp extends Operation {
    /**
     * A message to store.
     *
     * @param message the message, with the sequence that it receives if no earlier operation fails
     * @param lseq the leader's last sequence before this message, counting messages that were committed but not
     *     stored (NATS {@code lseq})
     */
    record Message(StoredMessage message, Inbox reply, long lseq) implements StreamOp {
        private static final int FIXED_BYTES = 28;
        private static final int INBOX_BYTES = 22;

        public String subject() {
            return message.subject();
        }

        public Headers headers() {
            return message.headers();
        }

        public Payload payload() {
            return message.payload();
        }

        /** Returns the leader's wall-clock time in µs since the start of the run. */
        public long timeMicros() {
            return message.timeMicros();
        }

        /** Returns the message with the given sequence. Usually this is the same instance on all replicas. */
        StoredMessage withSequence(long seq) {
            return message.seq() == seq
                    ? message
                    : new StoredMessage(seq, subject(), headers(), payload(), timeMicros());
        }

        @Override
        public int size() {
            return FIXED_BYTES
                    + subject().length()
                    + (reply.isNone() ? 0 : INBOX_BYTES)
                    + headers().size()
                    + payload().size();
        }
    }

    /** Messages that are stored atomically. */
    record Batch(List<Message> messages) implements StreamOp {
        public Batch {
            messages = List.copyOf(messages);
        }

        @Override
        public int size() {
            int size = 0;
            for (Message message : messages) {
                size += message.size();
            }
            return size;
        }
    }

    /**
     * A purge. {@code upTo} is the leader's last sequence when the request arrived. {@code seq} and {@code keep} come
     * from the request and are 0 if unset.
     */
    record Purge(long upTo, String filter, long seq, long keep, Inbox reply) implements StreamOp {
        @Override
        public int size() {
            return 60 + filter.length();
        }
    }

    /**
     * The deletion of one message.
     *
     * @param isPremature whether no message had this sequence when the deletion was proposed; not part of the encoding
     */
    record DeleteMessage(long seq, boolean noErase, Inbox reply, boolean isPremature) implements StreamOp {
        @Override
        public int size() {
            return 60;
        }
    }

    /** A no-op whose commit confirms that the proposer is still the leader, so that it can serve a read. */
    record ReadBarrier(long term, long readId) implements StreamOp {
        @Override
        public int size() {
            return 20;
        }
    }

    /**
     * An operation that advances a mirror's last sequence to {@code to}, past messages that were deleted from the
     * origin stream or that the mirror's subject filter excludes.
     */
    record Skip(long to) implements StreamOp {
        @Override
        public int size() {
            return 40;
        }
    }
}
