package wavetank.core.raft.storage;

import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import it.unimi.dsi.fastutil.longs.LongSortedSet;
import org.jspecify.annotations.Nullable;

/** Corruption in one member's files that is still undetected because the files have not been read since. */
final class LatentCorruption {
    /** Indexes of the unreadable log entries. */
    private final LongSortedSet unreadable = new LongRBTreeSet();

    /** What the next read of the term and vote file returns, or null if the file is intact. */
    @Nullable
    TermVoteFile corruptTermVote;

    /** What the next read of the peer file returns, or null if the file is intact. */
    @Nullable
    PeerFile corruptPeers;

    /**
     * Whether entries at the end of the log were lost. Such a loss cannot be detected from the contents of the file.
     */
    boolean logShortened;

    /**
     * The number of upcoming writes of the term and vote file whose sync reports success without making the data
     * durable.
     */
    int lostVoteSyncs;

    /** The term and vote to which the file would revert on a power failure because a sync had no effect, or null. */
    private @Nullable TermVoteFile durableTermVote;

    void markUnreadable(long index) {
        unreadable.add(index);
    }

    /** Clears the corruption of the entries after {@code index}, which will be rewritten. */
    void truncateAfter(long index) {
        unreadable.tailSet(index + 1).clear();
    }

    /** Returns the first unreadable index at or after {@code index}, or 0 if there is none. */
    long firstUnreadableFrom(long index) {
        LongSortedSet remaining = unreadable.tailSet(index);
        return remaining.isEmpty() ? 0 : remaining.firstLong();
    }

    /**
     * Records that the term and vote file was overwritten.
     *
     * @param previous the contents before the write
     */
    void onTermVoteWritten(TermVoteFile previous) {
        corruptTermVote = null;
        if (lostVoteSyncs > 0) {
            lostVoteSyncs--;
            durableTermVote = durableTermVote == null ? previous : durableTermVote;
        } else {
            durableTermVote = null;
        }
    }

    /** Drops the disk's write cache, which loses the writes whose sync reported success but had no effect. */
    void powerOff() {
        corruptTermVote = durableTermVote == null ? corruptTermVote : durableTermVote;
        durableTermVote = null;
    }

    /**
     * Returns whether the term, vote and peer files are intact, the log was not shortened, and no past or upcoming
     * write of the term and vote is at risk from a sync that has no effect.
     */
    boolean isLimitedToUnreadableEntries() {
        return corruptTermVote == null
                && corruptPeers == null
                && durableTermVote == null
                && lostVoteSyncs == 0
                && !logShortened;
    }

    LatentCorruption copy() {
        LatentCorruption copy = new LatentCorruption();
        copy.unreadable.addAll(unreadable);
        copy.corruptTermVote = corruptTermVote;
        copy.corruptPeers = corruptPeers;
        copy.logShortened = logShortened;
        copy.lostVoteSyncs = lostVoteSyncs;
        copy.durableTermVote = durableTermVote;
        return copy;
    }
}
