package wavetank.core.consumer;

/**
 * How much a push consumer sends ahead of its client's answers: the window grows with each answer (NATS {@code needFlowControl}, {@code
 * processFlowControl}).
 */
final class FlowControl {
    /** NATS {@code JsFlowControlMaxPending}. */
    private static final int MAX_WINDOW = 32 << 20;

    private static final int INITIAL_WINDOW_DIVISOR = 16;

    private int window = MAX_WINDOW / INITIAL_WINDOW_DIVISOR;
    private int outstandingBytes;

    /** Bytes that the answer to the open request stands for. */
    private int requestedBytes;

    private String pendingReply = "";

    /** Whether nothing may be sent until the client has answered. */
    boolean isStalled() {
        return outstandingBytes > window;
    }

    /** The subject at which the client has been asked to answer, or empty. */
    String pendingReply() {
        return pendingReply;
    }

    /** Something has been sent; whether the client must be asked now. {@code isFull}: nothing more may be sent before it has acknowledged something by its answer. */
    boolean onSent(int size, boolean isFull) {
        outstandingBytes += size;
        if (pendingReply.isEmpty()) {
            return isFull || outstandingBytes > window / 2;
        }
        if (outstandingBytes - requestedBytes >= window) {
            requestedBytes += size;
        }
        return false;
    }

    /** The client has been asked to answer there. */
    void onRequestSent(String reply) {
        pendingReply = reply;
        requestedBytes = outstandingBytes;
    }

    /** The client has answered; false if that was not the last request. */
    boolean onResponse(String reply) {
        if (!reply.equals(pendingReply) || reply.isEmpty()) {
            return false;
        }
        window = Math.min(2 * window, MAX_WINDOW);
        outstandingBytes = Math.max(0, outstandingBytes - requestedBytes);
        pendingReply = "";
        requestedBytes = 0;
        return true;
    }
}
