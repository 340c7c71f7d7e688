package wavetank.core.stream;

import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.DigitParser;

/**
 * What a message's reply subject says of the fast batch that it is part of: {@code <prefix>.<id>.<flow>.<gap mode>.<sequence>.<operation>.$FI}.
 *
 * @param flow after how many messages the client wants to hear something, at most
 * @param gapOk whether the batch goes on when messages are missing
 * @param seq the message's number in the batch, from 1
 */
record FastBatchReply(String id, int flow, boolean gapOk, long seq, BatchOp op) {
    /** In the order of their numbers. */
    enum BatchOp {
        START,
        APPEND,
        /** The last message. */
        COMMIT,
        /** The end, without a message. */
        END,
        /** Asks how far the batch has come. */
        PING
    }

    /** What a reply subject says that has the suffix of a fast batch, but another form. */
    static final FastBatchReply INVALID = new FastBatchReply("", 0, false, 0, BatchOp.PING);

    private static final String SUFFIX = ".$FI";
    private static final int MIN_TOKENS = 7;
    private static final int DEFAULT_FLOW = 10;
    private static final int MAX_FLOW = 0xFFFF;

    /** Whether a message with that reply subject is part of a fast batch. */
    static boolean isFastBatch(Inbox reply) {
        return reply.subject().endsWith(SUFFIX);
    }

    /** What such a reply subject says, or {@link #INVALID}. */
    static FastBatchReply parse(Inbox to) {
        String reply = to.subject();
        List<String> tokens = List.of(reply.split("\\.", -1));
        int size = tokens.size();
        if (size < MIN_TOKENS) {
            return INVALID;
        }
        long op = DigitParser.parse(tokens.get(size - 2), DigitParser.MAX_LONG_DIGITS, -1);
        long seq = DigitParser.parse(tokens.get(size - 3), DigitParser.MAX_LONG_DIGITS, -1);
        String gap = tokens.get(size - 4);
        if (op < 0 || op >= BatchOp.values().length || seq < 1 || !gap.equals("ok") && !gap.equals("fail")) {
            return INVALID;
        }
        long flow = DigitParser.parse(tokens.get(size - 5), DigitParser.MAX_LONG_DIGITS, -1);
        FastBatchReply parsed = new FastBatchReply(
                tokens.get(size - 6),
                flow <= 0 ? DEFAULT_FLOW : (int) Math.min(flow, MAX_FLOW),
                gap.equals("ok"),
                seq,
                BatchOp.values()[(int) op]);
        return parsed.isSequenceValid() ? parsed : INVALID;
    }

    private boolean isSequenceValid() {
        return switch (op) {
            case START -> seq == 1;
            case APPEND, END -> seq > 1;
            case COMMIT, PING -> true;
        };
    }

    boolean isLast() {
        return op == BatchOp.COMMIT || op == BatchOp.END;
    }
}
