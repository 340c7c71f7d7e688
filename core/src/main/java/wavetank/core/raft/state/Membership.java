package wavetank.core.raft.state;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.Entry;

/**
 * Who belongs to the group as this node sees it, how many make a quorum, and what is known of each peer: when it was heard, what it has
 * acknowledged. Membership changes take effect when their entry is appended; until that is committed, it is kept how to
 * undo it (NATS {@code membChange}).
 */
public final class Membership {
    public static final long NO_CONTACT = -1;
    private static final int STRIDE = 2;
    private static final long[] EMPTY = {};

    /** The peer set. */
    public long peers;

    /** What quorums are counted with; more than the peers that are known while a meta group comes into being. */
    public short clusterSize;

    /**
     * For each peer in ascending order: last heard, last index acknowledged. A node that has never done but follow knows of one peer alone, its leader;
     * it has no such table.
     */
    private long[] progress = EMPTY;

    /** Of whom something is known while there is no table, and when it was last heard. */
    private byte solePeer = RaftView.NO_PEER;

    private long solePeerContact;

    /** The add or remove that is appended and not committed, if there is one. */
    private @Nullable PendingChange pendingChange;

    /** An add or remove at that index; {@code lastContact}, {@code replicated}: what was known of the peer before it. */
    private record PendingChange(long index, int peer, boolean removal, long lastContact, long replicated) {}

    public static long bit(int peer) {
        return 1L << peer;
    }

    public boolean contains(int peer) {
        return (peers >>> peer & 1) != 0;
    }

    public int size() {
        return Long.bitCount(peers);
    }

    /** Replaces the set; retained peers keep their progress. */
    public void replace(long newPeers, int newClusterSize) {
        setClusterSize(newClusterSize);
        if (newPeers == peers) {
            return;
        }
        long oldPeers = peers;
        peers = newPeers;
        if (progress != EMPTY) {
            moveProgress(oldPeers);
        } else if (!contains(solePeer)) {
            solePeer = RaftView.NO_PEER;
        }
    }

    private void moveProgress(long oldPeers) {
        long[] old = progress;
        progress = new long[size() * STRIDE];
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            boolean known = (oldPeers >>> peer & 1) != 0;
            int from = rank(oldPeers, peer) * STRIDE;
            progress[slot(peer)] = known ? old[from] : NO_CONTACT;
            progress[slot(peer) + 1] = known ? old[from + 1] : 0;
        }
    }

    /** Whether that entry says what they are. */
    boolean matches(Entry.PeerState entry) {
        return entry.peers() == peers && entry.clusterSize() == clusterSize;
    }

    public void setClusterSize(int size) {
        clusterSize = (short) size;
    }

    /** How many make a quorum. */
    public int quorum() {
        return quorumOf(clusterSize);
    }

    public static int quorumOf(int clusterSize) {
        return clusterSize / 2 + 1;
    }

    /** Adds a peer of which nothing is known, if it is not there. */
    public void add(int peer) {
        if (!contains(peer)) {
            replace(peers | bit(peer), clusterSize);
        }
    }

    public void remove(int peer) {
        if (contains(peer)) {
            replace(peers & ~bit(peer), clusterSize);
        }
    }

    // ---- progress of peers

    private static int rank(long set, int peer) {
        return Long.bitCount(set & (bit(peer) - 1));
    }

    private int slot(int peer) {
        return rank(peers, peer) * STRIDE;
    }

    public long lastContact(int peer) {
        if (progress == EMPTY) {
            return peer == solePeer && peer != RaftView.NO_PEER ? solePeerContact : NO_CONTACT;
        }
        return contains(peer) ? progress[slot(peer)] : NO_CONTACT;
    }

    public void recordContact(int peer, long now) {
        if (!contains(peer)) {
            return;
        }
        if (progress == EMPTY && (peer == solePeer || solePeer == RaftView.NO_PEER)) {
            solePeer = (byte) peer;
            solePeerContact = now;
        } else {
            progress()[slot(peer)] = now;
        }
    }

    /** The table, which comes into being with the second peer that is heard, or the first that acknowledges something. */
    private long[] progress() {
        return progress == EMPTY ? createProgressTable() : progress;
    }

    private long[] createProgressTable() {
        long[] table = new long[size() * STRIDE];
        for (int i = 0; i < table.length; i += STRIDE) {
            table[i] = NO_CONTACT;
        }
        if (solePeer != RaftView.NO_PEER) {
            table[slot(solePeer)] = solePeerContact;
        }
        progress = table;
        return table;
    }

    boolean contactedWithin(int peer, long now, long period) {
        return isWithin(lastContact(peer), now, period);
    }

    /** Whether what was heard then, if ever, is less than {@code period} old. */
    public static boolean isWithin(long lastContact, long now, long period) {
        return lastContact != NO_CONTACT && now - lastContact < period;
    }

    public long replicated(int peer) {
        return progress != EMPTY && contains(peer) ? progress[slot(peer) + 1] : 0;
    }

    public void acknowledge(int peer, long index) {
        long[] table = progress();
        int at = slot(peer) + 1;
        table[at] = Math.max(table[at], index);
    }

    /** NATS {@code updateLeader}: a node that follows knows only its leader, and not since when others hold what. */
    public void resetProgressExcept(int leader) {
        if (progress == EMPTY) {
            solePeer = solePeer == leader ? solePeer : RaftView.NO_PEER;
            return;
        }
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            progress[slot(peer) + 1] = 0;
            if (peer != leader) {
                progress[slot(peer)] = NO_CONTACT;
            }
        }
    }

    /** Whether no other peers than those have been heard or have acknowledged something; {@code isLeader}: else those have not acknowledged anything either. */
    public boolean hasProgressOnlyFor(long known, boolean isLeader) {
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            boolean isKnown = (known & bit(peer)) != 0;
            if ((!isKnown && lastContact(peer) != NO_CONTACT) || (!(isKnown && isLeader) && replicated(peer) != 0)) {
                return false;
            }
        }
        return true;
    }

    /** Of a peer of which nothing is known, that was known before. */
    public void restoreProgress(int peer, long lastContact, long replicated) {
        if (lastContact != NO_CONTACT) {
            recordContact(peer, lastContact);
        }
        if (replicated != 0) {
            acknowledge(peer, replicated);
        }
    }

    /** Those among {@code candidates} that have been heard within {@code period}. */
    public long contactedWithin(long candidates, long now, long period) {
        long set = 0;
        for (long remaining = peers & candidates; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            if (contactedWithin(peer, now, period)) {
                set |= bit(peer);
            }
        }
        return set;
    }

    /** NATS {@code selectNextLeader}: the other peer that has acknowledged most, or nobody. */
    public int mostAdvanced(int self) {
        int best = RaftView.NO_PEER;
        long highest = 0;
        for (long remaining = peers & ~bit(self); remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            if (replicated(peer) > highest) {
                highest = replicated(peer);
                best = peer;
            }
        }
        return best;
    }

    // ---- the change in flight

    public boolean isChanging() {
        return pendingChange != null;
    }

    public boolean isChanging(int peer) {
        PendingChange pending = pendingChange;
        return pending != null && pending.peer == peer;
    }

    /** Index of the change in flight, 0 = none. */
    public long changeIndex() {
        PendingChange pending = pendingChange;
        return pending == null ? 0 : pending.index;
    }

    /** An add or remove of {@code peer} is appended at {@code index}; call before the set changes. */
    public void beginChange(long index, int peer, boolean removal) {
        pendingChange = new PendingChange(index, peer, removal, lastContact(peer), replicated(peer));
    }

    public void endChange() {
        pendingChange = null;
    }

    /**
     * The entry of the change has been cut off: the set is as it was.
     *
     * @return the peer that belongs again, or {@link RaftView#NO_PEER}
     */
    public int undoChange() {
        PendingChange undone = pendingChange;
        assert undone != null;
        if (undone.removal) {
            add(undone.peer);
            progress()[slot(undone.peer)] = undone.lastContact;
            progress()[slot(undone.peer) + 1] = undone.replicated;
        } else {
            remove(undone.peer);
        }
        endChange();
        return undone.removal ? undone.peer : RaftView.NO_PEER;
    }

    /** NATS {@code committedPeerState}: the set without a change that {@code index} does not cover. */
    public long committedPeers(long index) {
        PendingChange pending = pendingChange;
        if (pending == null || pending.index <= index) {
            return peers;
        }
        return pending.removal ? peers | bit(pending.peer) : peers & ~bit(pending.peer);
    }

    /** The cluster size that goes with {@link #committedPeers}. */
    public int committedClusterSize(long index) {
        return changeIndex() <= index ? clusterSize : Long.bitCount(committedPeers(index));
    }
}
