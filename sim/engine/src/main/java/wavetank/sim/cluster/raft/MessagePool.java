package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;

/** The cells of RAFT messages that are not under way. */
final class MessagePool {
    /** How many come into being at once. */
    private static final int BATCH_SIZE = 64;

    private @Nullable InFlightMessage free;

    /** A clean cell. */
    InFlightMessage acquire() {
        InFlightMessage message = free == null ? allocateBatch() : free;
        free = message.nextFree;
        return message;
    }

    /** New ones, linked. */
    private static InFlightMessage allocateBatch() {
        InFlightMessage first = new InFlightMessage();
        for (int i = 1; i < BATCH_SIZE; i++) {
            InFlightMessage message = new InFlightMessage();
            message.nextFree = first;
            first = message;
        }
        return first;
    }

    /** Takes a cell back. */
    void release(InFlightMessage message) {
        message.clear();
        message.nextFree = free;
        free = message;
    }
}
