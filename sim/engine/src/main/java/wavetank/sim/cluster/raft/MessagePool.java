package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;

/** Free list of Raft message objects. */
final class MessagePool {
    /** Number of messages allocated when the pool is empty. */
    private static final int BATCH_SIZE = 64;

    private @Nullable InFlightMessage free;

    /** Returns a cleared message. */
    InFlightMessage acquire() {
        InFlightMessage message = free == null ? allocateBatch() : free;
        free = message.nextFree;
        return message;
    }

    /** Allocates a linked batch of messages. */
    private static InFlightMessage allocateBatch() {
        InFlightMessage first = new InFlightMessage();
        for (int i = 1; i < BATCH_SIZE; i++) {
            InFlightMessage message = new InFlightMessage();
            message.nextFree = first;
            first = message;
        }
        return first;
    }

    /** Clears the message and returns it to the pool. */
    void release(InFlightMessage message) {
        message.clear();
        message.nextFree = free;
        free = message;
    }
}
