package wavetank.core.raft.storage;

import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import it.unimi.dsi.fastutil.longs.LongSortedSet;
import org.jspecify.annotations.Nullable;

/** What has happened to the files of one member and nobody has noticed, since they have not been read after that. */
final class LatentCorruption {
    /** Entries of the log that cannot be read, by index. */
    private final LongSortedSet unreadable = new LongRBTreeSet();

    /** What the file with term and vote says, if not what was written. */
    @Nullable
    TermVoteFile corruptTermVote;

    /** What the file with the peer set says, if not what was written. */
    @Nullable
    PeerFile corruptPeers;

    /** The disk has lost the end of the log although it was synced, and nothing in the file tells. */
    boolean logShortened;

    /** How many more writes of term and vote stay in the disk's cache. */
    int lostVoteSyncs;

    /** What the disk has in its place, then. */
    private @Nullable TermVoteFile durableTermVote;

    void markUnreadable(long index) {
        unreadable.add(index);
    }

    /** The log has been cut there: what follows is written anew. */
    void truncateAfter(long index) {
        unreadable.tailSet(index + 1).clear();
    }

    /** The first entry from {@code index} on that cannot be read, or 0. */
    long firstUnreadableFrom(long index) {
        LongSortedSet remaining = unreadable.tailSet(index);
        return remaining.isEmpty() ? 0 : remaining.firstLong();
    }

    /** Term and vote are written anew over {@code previous}. */
    void onTermVoteWritten(TermVoteFile previous) {
        corruptTermVote = null;
        if (lostVoteSyncs > 0) {
            lostVoteSyncs--;
            durableTermVote = durableTermVote == null ? previous : durableTermVote;
        } else {
            durableTermVote = null;
        }
    }

    /** The disk's cache is empty: what it said it had written is not there. */
    void powerOff() {
        corruptTermVote = durableTermVote == null ? corruptTermVote : durableTermVote;
        durableTermVote = null;
    }

    /** Whether the files with term and vote and with the peer set say what they should, and the disk has, and will have, what it says it has. */
    boolean isClean() {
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
