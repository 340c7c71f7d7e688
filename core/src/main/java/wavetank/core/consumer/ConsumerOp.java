package wavetank.core.consumer;

import wavetank.core.api.Inbox;
import wavetank.core.raft.log.Operation;

/** An operation in a consumer's Raft log. Sizes are the byte counts of the nats-server encoding. */
public sealed interface ConsumerOp extends Operation {
    /**
     * The {@code count}-th delivery of a message. A count above the consumer's {@code max_deliver} stops redelivery.
     *
     * @param timeMicros the start of the ack wait for a future leader. This is the time at which the message was
     *     stored, unless the client has extended the wait.
     */
    record Delivered(long consumerSeq, long streamSeq, int count, long timeMicros) implements ConsumerOp {
        private static final int TIMESTAMP_BYTES = 9;

        @Override
        public int size() {
            return 1 + varintSize(consumerSeq) + varintSize(streamSeq) + varintSize(count) + TIMESTAMP_BYTES;
        }
    }

    /** The acknowledgment of a message. */
    record Ack(long consumerSeq, long streamSeq) implements ConsumerOp {
        @Override
        public int size() {
            return 1 + varintSize(consumerSeq) + varintSize(streamSeq);
        }
    }

    /** An operation that skips messages by advancing the next stream sequence to {@code nextSeq}. */
    record Skip(long nextSeq) implements ConsumerOp {
        @Override
        public int size() {
            return 9;
        }
    }

    /** A reset of the consumer to {@code nextSeq}. {@code reply} receives the response. */
    record Reset(long nextSeq, Inbox reply) implements ConsumerOp {
        @Override
        public int size() {
            return 9 + reply.subject().length();
        }
    }

    /** The addition or removal of a waiting pull request, replicated so that a new leader can notify the client. */
    record PullRequestChange(Inbox reply, boolean added) implements ConsumerOp {
        @Override
        public int size() {
            return 1 + reply.subject().length();
        }
    }

    private static int varintSize(long value) {
        return Math.max(1, (70 - Long.numberOfLeadingZeros(value)) / 7);
    }
}
