package wavetank.sim.cluster;

import org.jspecify.annotations.Nullable;

/** The cells of RAFT messages that are not under way. */
final class MessagePool {
    /** How many come into being at once. */
    private static final int MORE = 64;

    private @Nullable Flight free;

    /** A clean cell. */
    Flight take() {
        Flight cell = free == null ? more() : free;
        free = cell.nextFree;
        return cell;
    }

    /** New ones, linked. */
    private static Flight more() {
        Flight first = new Flight();
        for (int i = 1; i < MORE; i++) {
            Flight cell = new Flight();
            cell.nextFree = first;
            first = cell;
        }
        return first;
    }

    /** Takes a cell back. */
    void give(Flight cell) {
        cell.clear();
        cell.nextFree = free;
        free = cell;
    }
}
