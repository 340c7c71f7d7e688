package wavetank.core.stream;

import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.raft.log.Operation;
import wavetank.core.stream.store.StoredMessage;

/** An operation of a stream group's log; sizes as the real server encodes them. */
public sealed interface StreamOp extends Operation {
    /**
     * A message.
     *
     * @param message under the sequence that it gets if no operation before it fails
     * @param lseq last sequence before it, failed operations counted, as the leader sees it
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

        /** The leader's wall time, µs since the epoch of the run. */
        public long timeMicros() {
            return message.timeMicros();
        }

        /** What a replica stores under that sequence: mostly one object for all of them. */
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

    /** Messages that are stored together. */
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

    /** {@code upTo}: last sequence of the leader when it was asked; {@code seq}, {@code keep}: as asked, 0 = not. */
    record Purge(long upTo, String filter, long seq, long keep, Inbox reply) implements StreamOp {
        @Override
        public int size() {
            return 60 + filter.length();
        }
    }

    record DeleteMessage(long seq, boolean noErase, Inbox reply) implements StreamOp {
        @Override
        public int size() {
            return 60;
        }
    }

    /** A leader asks whether it leads still, before it looks something up for others: yes, if it is committed. It changes nothing. */
    record ReadBarrier(long term, long readId) implements StreamOp {
        @Override
        public int size() {
            return 20;
        }
    }

    /** A mirror goes on behind {@code to}: the stream that it mirrors has nothing more up to there. */
    record Skip(long to) implements StreamOp {
        @Override
        public int size() {
            return 40;
        }
    }
}
