package wavetank.core.consumer;

/**
 * The flow control window of a push consumer (NATS {@code needFlowControl}, {@code processFlowControl}). The window
 * limits how many bytes can be sent before the client responds to a flow control request. Its size doubles with each
 * response, up to a maximum.
 */
final class FlowControl {
    /** The maximum window size in bytes (NATS {@code JsFlowControlMaxPending}). */
    private static final int MAX_WINDOW = 32 << 20;

    private static final int INITIAL_WINDOW_DIVISOR = 16;

    private int window = MAX_WINDOW / INITIAL_WINDOW_DIVISOR;
    private int outstandingBytes;

    /**
     * The number of sent bytes that count as received once the client responds to the outstanding flow control request.
     */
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
     * Accounts for a sent message and returns whether a flow control request is due.
     *
     * @param isAtMaxAckPending whether delivery is blocked by {@code max_ack_pending} until a flow control response
     *     acknowledges messages
     */
    boolean onSent(int size, boolean isAtMaxAckPending) {
        outstandingBytes += size;
        if (pendingReply.isEmpty()) {
            return isAtMaxAckPending || outstandingBytes > window / 2;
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
