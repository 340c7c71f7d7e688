package wavetank.core.raft;

import org.jspecify.annotations.Nullable;

/**
 * Who belongs to the group as this node sees it, how many make a quorum, and what is known of each peer: when it was heard, what it has
 * acknowledged. Membership changes take effect when their entry is appended; until that is committed, it is kept how to
 * undo it (NATS {@code membChange}).
 */
final class Membership {
    static final long NEVER_HEARD = -1;
    private static final int PAIR = 2;
    private static final long[] NONE = {};

    /** The peer set. */
    long peers;

    /** What quorums are counted with; more than the peers that are known while a meta group comes into being. */
    short clusterSize;

    /**
     * For each peer in ascending order: last heard, last index acknowledged. A node that has never done but follow knows of one peer alone, its leader;
     * it has no such table.
     */
    private long[] progress = NONE;

    /** Of whom something is known while there is no table, and when it was last heard. */
    private byte onlyKnown = RaftView.NOBODY;

    private long onlyHeard;

    /** The add or remove that is appended and not committed, if there is one. */
    private @Nullable Change change;

    /** An add or remove at that index; {@code heard}, {@code replicated}: what was known of the peer before it. */
    private record Change(long index, int peer, boolean removes, long heard, long replicated) {}

    static long bit(int peer) {
        return 1L << peer;
    }

    boolean contains(int peer) {
        return (peers >>> peer & 1) != 0;
    }

    int size() {
        return Long.bitCount(peers);
    }

    /** Replaces the set; retained peers keep their progress. */
    void replace(long newPeers, int newClusterSize) {
        setClusterSize(newClusterSize);
        if (newPeers == peers) {
            return;
        }
        long oldPeers = peers;
        peers = newPeers;
        if (progress != NONE) {
            moveProgress(oldPeers);
        } else if (!contains(onlyKnown)) {
            onlyKnown = RaftView.NOBODY;
        }
    }

    private void moveProgress(long oldPeers) {
        long[] old = progress;
        progress = new long[size() * PAIR];
        for (long rest = peers; rest != 0; rest &= rest - 1) {
            int peer = Long.numberOfTrailingZeros(rest);
            boolean known = (oldPeers >>> peer & 1) != 0;
            int from = rank(oldPeers, peer) * PAIR;
            progress[slot(peer)] = known ? old[from] : NEVER_HEARD;
            progress[slot(peer) + 1] = known ? old[from + 1] : 0;
        }
    }

    /** Whether that entry says what they are. */
    boolean are(Entry.PeerState entry) {
        return entry.peers() == peers && entry.clusterSize() == clusterSize;
    }

    void setClusterSize(int size) {
        clusterSize = (short) size;
    }

    /** How many make a quorum. */
    int quorum() {
        return quorumOf(clusterSize);
    }

    static int quorumOf(int clusterSize) {
        return clusterSize / 2 + 1;
    }

    /** Adds a peer of which nothing is known, if it is not there. */
    void add(int peer) {
        if (!contains(peer)) {
            replace(peers | bit(peer), clusterSize);
        }
    }

    void remove(int peer) {
        if (contains(peer)) {
            replace(peers & ~bit(peer), clusterSize);
        }
    }

    // ---- progress of peers

    private static int rank(long set, int peer) {
        return Long.bitCount(set & (bit(peer) - 1));
    }

    private int slot(int peer) {
        return rank(peers, peer) * PAIR;
    }

    long heard(int peer) {
        if (progress == NONE) {
            return peer == onlyKnown && peer != RaftView.NOBODY ? onlyHeard : NEVER_HEARD;
        }
        return contains(peer) ? progress[slot(peer)] : NEVER_HEARD;
    }

    void hear(int peer, long now) {
        if (!contains(peer)) {
            return;
        }
        if (progress == NONE && (peer == onlyKnown || onlyKnown == RaftView.NOBODY)) {
            onlyKnown = (byte) peer;
            onlyHeard = now;
        } else {
            progress()[slot(peer)] = now;
        }
    }

    /** The table, which comes into being with the second peer that is heard, or the first that acknowledges something. */
    private long[] progress() {
        return progress == NONE ? begin() : progress;
    }

    private long[] begin() {
        long[] begun = new long[size() * PAIR];
        for (int i = 0; i < begun.length; i += PAIR) {
            begun[i] = NEVER_HEARD;
        }
        if (onlyKnown != RaftView.NOBODY) {
            begun[slot(onlyKnown)] = onlyHeard;
        }
        progress = begun;
        return begun;
    }

    boolean heardWithin(int peer, long now, long period) {
        return isWithin(heard(peer), now, period);
    }

    /** Whether what was heard then, if ever, is less than {@code period} old. */
    static boolean isWithin(long heard, long now, long period) {
        return heard != NEVER_HEARD && now - heard < period;
    }

    long replicated(int peer) {
        return progress != NONE && contains(peer) ? progress[slot(peer) + 1] : 0;
    }

    void acknowledge(int peer, long index) {
        long[] table = progress();
        int at = slot(peer) + 1;
        table[at] = Math.max(table[at], index);
    }

    /** NATS {@code updateLeader}: a node that follows knows only its leader, and not since when others hold what. */
    void forgetAllBut(int leader) {
        if (progress == NONE) {
            onlyKnown = onlyKnown == leader ? onlyKnown : RaftView.NOBODY;
            return;
        }
        for (long rest = peers; rest != 0; rest &= rest - 1) {
            int peer = Long.numberOfTrailingZeros(rest);
            progress[slot(peer) + 1] = 0;
            if (peer != leader) {
                progress[slot(peer)] = NEVER_HEARD;
            }
        }
    }

    /** Whether no other peers than those have been heard or have acknowledged something; {@code leads}: else those have not acknowledged anything either. */
    boolean knowsOnly(long known, boolean leads) {
        for (long rest = peers; rest != 0; rest &= rest - 1) {
            int peer = Long.numberOfTrailingZeros(rest);
            boolean isKnown = (known & bit(peer)) != 0;
            if ((!isKnown && heard(peer) != NEVER_HEARD) || (!(isKnown && leads) && replicated(peer) != 0)) {
                return false;
            }
        }
        return true;
    }

    /** Of a peer of which nothing is known, that was known before. */
    void recall(int peer, long heard, long replicated) {
        if (heard != NEVER_HEARD) {
            hear(peer, heard);
        }
        if (replicated != 0) {
            acknowledge(peer, replicated);
        }
    }

    /** Those among {@code candidates} that have been heard within {@code period}. */
    long heardWithin(long candidates, long now, long period) {
        long set = 0;
        for (long rest = peers & candidates; rest != 0; rest &= rest - 1) {
            int peer = Long.numberOfTrailingZeros(rest);
            if (heardWithin(peer, now, period)) {
                set |= bit(peer);
            }
        }
        return set;
    }

    /** NATS {@code selectNextLeader}: the other peer that has acknowledged most, or nobody. */
    int mostAdvanced(int self) {
        int best = RaftView.NOBODY;
        long most = 0;
        for (long rest = peers & ~bit(self); rest != 0; rest &= rest - 1) {
            int peer = Long.numberOfTrailingZeros(rest);
            if (replicated(peer) > most) {
                most = replicated(peer);
                best = peer;
            }
        }
        return best;
    }

    // ---- the change in flight

    boolean isChanging() {
        return change != null;
    }

    boolean isChanging(int peer) {
        Change running = change;
        return running != null && running.peer == peer;
    }

    /** Index of the change in flight, 0 = none. */
    long changeIndex() {
        Change running = change;
        return running == null ? 0 : running.index;
    }

    /** An add or remove of {@code peer} is appended at {@code index}; call before the set changes. */
    void beginChange(long index, int peer, boolean removes) {
        change = new Change(index, peer, removes, heard(peer), replicated(peer));
    }

    void endChange() {
        change = null;
    }

    /**
     * The entry of the change has been cut off: the set is as it was.
     *
     * @return the peer that belongs again, or {@link RaftView#NOBODY}
     */
    int undoChange() {
        Change undone = change;
        assert undone != null;
        if (undone.removes) {
            add(undone.peer);
            progress()[slot(undone.peer)] = undone.heard;
            progress()[slot(undone.peer) + 1] = undone.replicated;
        } else {
            remove(undone.peer);
        }
        endChange();
        return undone.removes ? undone.peer : RaftView.NOBODY;
    }

    /** NATS {@code committedPeerState}: the set without a change that {@code index} does not cover. */
    long committedPeers(long index) {
        Change running = change;
        if (running == null || running.index <= index) {
            return peers;
        }
        return running.removes ? peers | bit(running.peer) : peers & ~bit(running.peer);
    }

    /** The cluster size that goes with {@link #committedPeers}. */
    int committedClusterSize(long index) {
        return changeIndex() <= index ? clusterSize : Long.bitCount(committedPeers(index));
    }
}
