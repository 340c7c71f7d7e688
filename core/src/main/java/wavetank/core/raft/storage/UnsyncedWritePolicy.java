package wavetank.core.raft.storage;

import wavetank.core.kernel.RandomSource;

/** The fate of unsynced writes in a power failure. */
public enum UnsyncedWritePolicy {
    /** All are lost. */
    LOSE,
    /** All survive, because the operating system had already written them. */
    KEEP,
    /** A random prefix survives. */
    PREFIX,
    /** Like {@link #PREFIX}, but the last surviving write is unreadable. */
    TORN;

    /**
     * Returns how many of the {@code pending} writes, counted from the oldest, reached the disk. A torn write is
     * included.
     */
    public long survivingWrites(long pending, long randomBits) {
        return switch (this) {
            case LOSE -> 0;
            case KEEP -> pending;
            case PREFIX, TORN -> RandomSource.below(pending + 1, randomBits);
        };
    }
}
