package wavetank.core.consumer;

/**
 * The flow control window of a push consumer, which limits the bytes sent ahead of the client's responses and doubles
 * with each response (NATS {@code needFlowControl}, {@code processFlowControl}).
 */
final class FlowControl {
    /** NATS {@code JsFlowControlMaxPending}. */
    private static final int MAX_WINDOW = 32 << 20;

    private static final int INITIAL_WINDOW_DIVISOR = 16;

    private int window = MAX_WINDOW / INITIAL_WINDOW_DIVISOR;
    private int outstandingBytes;

    /** Bytes that a response to the outstanding request acknowledges. */
    private int bytesCoveredByRequest;

    private String pendingReply = "";

    /** Returns whether delivery must wait for the client's response. */
    boolean isStalled() {
        return outstandingBytes > window;
    }

    /** Returns the reply subject of the outstanding request, or an empty string. */
    String pendingReply() {
        return pendingReply;
    }

    /**
     * Accounts for a sent message and returns whether a flow control request is due. {@code isFull} is set if delivery
     * is blocked until a response acknowledges messages.
     */
    boolean onSent(int size, boolean isFull) {
        outstandingBytes += size;
        if (pendingReply.isEmpty()) {
            return isFull || outstandingBytes > window / 2;
        }
        if (outstandingBytes - bytesCoveredByRequest >= window) {
            bytesCoveredByRequest += size;
        }
        return false;
    }

    /** Records a request with the given reply subject. */
    void onRequestSent(String reply) {
        pendingReply = reply;
        bytesCoveredByRequest = outstandingBytes;
    }

    /** Handles a response. Returns false if it does not match the outstanding request. */
    boolean onResponse(String reply) {
        if (!reply.equals(pendingReply) || reply.isEmpty()) {
            return false;
        }
        window = Math.min(2 * window, MAX_WINDOW);
        outstandingBytes = Math.max(0, outstandingBytes - bytesCoveredByRequest);
        pendingReply = "";
        bytesCoveredByRequest = 0;
        return true;
    }
}
