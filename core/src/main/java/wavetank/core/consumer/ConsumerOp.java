package wavetank.core.consumer;

import wavetank.core.api.Inbox;
import wavetank.core.raft.log.Operation;

/** An operation of a consumer group's log; sizes as the real server encodes them (section 16.5 of the spec). */
public sealed interface ConsumerOp extends Operation {
    /**
     * A message has been given out, for the {@code count}-th time. One more than the consumer allows: it is given up.
     *
     * @param timeMicros from when on its acknowledgment is waited for, should another replica lead: when the message was stored, until a client has asked
     *     for more time
     */
    record Delivered(long consumerSeq, long streamSeq, int count, long timeMicros) implements ConsumerOp {
        private static final int TIMESTAMP_BYTES = 9;

        @Override
        public int size() {
            return 1 + varintSize(consumerSeq) + varintSize(streamSeq) + varintSize(count) + TIMESTAMP_BYTES;
        }
    }

    /** A message has been acknowledged. */
    record Ack(long consumerSeq, long streamSeq) implements ConsumerOp {
        @Override
        public int size() {
            return 1 + varintSize(consumerSeq) + varintSize(streamSeq);
        }
    }

    /** The next message to be looked at is {@code nextSeq}. */
    record Skip(long nextSeq) implements ConsumerOp {
        @Override
        public int size() {
            return 9;
        }
    }

    /** The consumer begins again at {@code nextSeq}; {@code reply}: who asked for it. */
    record Reset(long nextSeq, Inbox reply) implements ConsumerOp {
        @Override
        public int size() {
            return 9 + reply.subject().length();
        }
    }

    /** A client waits for messages, or does not any more: it hears of it if another replica leads. */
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
