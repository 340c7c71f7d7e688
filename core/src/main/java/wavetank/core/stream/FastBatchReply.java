package wavetank.core.stream;

import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.DigitParser;

/**
 * The parsed reply subject of a fast batch message: {@code <prefix>.<id>.<flow>.<gap mode>.<sequence>.<operation>.$FI}.
 *
 * @param maxAckInterval the largest number of messages that the client allows between acknowledgments
 * @param allowsGaps whether the batch continues after a gap
 * @param seq the message's sequence within the batch, starting at 1
 */
record FastBatchReply(String id, int maxAckInterval, boolean allowsGaps, long seq, BatchOp op) {
    /** The operations, in the order of their wire codes. */
    enum BatchOp {
        START,
        APPEND,
        /** Stores the message and ends the batch. */
        COMMIT,
        /** Ends the batch without storing a message. */
        END,
        /** Requests the batch's progress. */
        PING
    }

    /** The result of parsing a malformed reply subject that has the fast batch suffix. */
    static final FastBatchReply INVALID = new FastBatchReply("", 0, false, 0, BatchOp.PING);

    private static final String SUFFIX = ".$FI";
    private static final int MIN_TOKENS = 7;
    private static final int DEFAULT_FLOW = 10;
    private static final int MAX_FLOW = 0xFFFF;

    /** Returns whether the reply subject belongs to a fast batch. */
    static boolean isFastBatch(Inbox reply) {
        return reply.subject().endsWith(SUFFIX);
    }

    /** Parses a reply subject, or returns {@link #INVALID} if it is malformed. */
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
        long maxAckInterval = DigitParser.parse(tokens.get(size - 5), DigitParser.MAX_LONG_DIGITS, -1);
        FastBatchReply parsed = new FastBatchReply(
                tokens.get(size - 6),
                maxAckInterval <= 0 ? DEFAULT_FLOW : (int) Math.min(maxAckInterval, MAX_FLOW),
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
