package wavetank.core.raft.state;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.Entry;

/**
 * One node's view of the group: the peer set, the quorum size, and each peer's last contact and last acknowledged
 * index.
 *
 * <p>A membership change takes effect when its entry is appended. Until it is committed, this class keeps what is
 * needed to revert it (NATS {@code membChange}).
 */
public final class Membership {
    /** The result of {@link #lastGrowthTime()} if the cluster size has never increased. */
    public static final long NEVER_GROWN = -1;

    private static final long NO_CONTACT = RaftView.NO_CONTACT;
    private static final int FIELDS_PER_PEER = 2;
    private static final long[] EMPTY = {};

    /** The peer set, one bit per peer. */
    private long peers;

    /**
     * The size from which the quorum is computed. It exceeds the number of known peers while a meta group bootstraps.
     */
    private short clusterSize;

    private long lastGrowthTime = NEVER_GROWN;

    /**
     * Last contact time and last acknowledged index of each peer, in ascending peer order. Not allocated for a node
     * that has only been a follower, which tracks just its leader.
     */
    private long[] progress = EMPTY;

    /** The only tracked peer and its last contact time, used until the progress table is allocated. */
    private byte onlyTrackedPeer = NO_PEER;

    private long onlyTrackedPeerLastContact;

    /** The appended but uncommitted addition or removal, or null. */
    private @Nullable PendingChange pendingChange;

    /** An uncommitted addition or removal at {@code index}, with the peer's progress before the change. */
    private record PendingChange(long index, int peer, boolean removal, long lastContact, long replicated) {}

    public long peers() {
        return peers;
    }

    public int clusterSize() {
        return clusterSize;
    }

    /** Returns whether all members are known. While a meta group bootstraps, the cluster size exceeds the peer set. */
    public boolean isComplete() {
        return size() >= clusterSize;
    }

    public boolean contains(int peer) {
        return PeerSets.contains(peers, peer);
    }

    public int size() {
        return Long.bitCount(peers);
    }

    /** Replaces the peer set. Peers that remain keep their progress. */
    public void replace(long newPeers, int newClusterSize) {
        setClusterSize(newClusterSize);
        if (newPeers == peers) {
            return;
        }
        long oldPeers = peers;
        peers = newPeers;
        if (progress != EMPTY) {
            moveProgress(oldPeers);
        } else if (!contains(onlyTrackedPeer)) {
            onlyTrackedPeer = NO_PEER;
        }
    }

    private void moveProgress(long oldPeers) {
        long[] oldProgress = progress;
        progress = new long[size() * FIELDS_PER_PEER];
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            boolean wasMember = PeerSets.contains(oldPeers, peer);
            int from = rank(oldPeers, peer) * FIELDS_PER_PEER;
            progress[slot(peer)] = wasMember ? oldProgress[from] : NO_CONTACT;
            progress[slot(peer) + 1] = wasMember ? oldProgress[from + 1] : 0;
        }
    }

    /** Returns whether the entry has the current peer set and cluster size. */
    boolean matches(Entry.PeerState entry) {
        return entry.peers() == peers && entry.clusterSize() == clusterSize;
    }

    public void setClusterSize(int size) {
        clusterSize = (short) size;
    }

    /** Returns the number of peers that form a quorum. */
    public int quorum() {
        return PeerSets.quorumOf(clusterSize);
    }

    /** Adds a peer without progress, unless it is already a member. */
    public void add(int peer) {
        if (!contains(peer)) {
            replace(peers | PeerSets.of(peer), clusterSize);
        }
    }

    public void remove(int peer) {
        if (contains(peer)) {
            replace(peers & ~PeerSets.of(peer), clusterSize);
        }
    }

    /** Returns the virtual time (µs) at which the cluster size last increased (NATS {@code lsut}). */
    public long lastGrowthTime() {
        return lastGrowthTime;
    }

    public void recordGrowth(long time) {
        lastGrowthTime = time;
    }

    public boolean hasGrownWithin(long now, long period) {
        return lastGrowthTime != NEVER_GROWN && now - lastGrowthTime < period;
    }

    // ---- peer progress

    private static int rank(long set, int peer) {
        return Long.bitCount(set & (PeerSets.of(peer) - 1));
    }

    private int slot(int peer) {
        return rank(peers, peer) * FIELDS_PER_PEER;
    }

    public long lastContact(int peer) {
        if (progress == EMPTY) {
            return peer == onlyTrackedPeer && peer != NO_PEER ? onlyTrackedPeerLastContact : NO_CONTACT;
        }
        return contains(peer) ? progress[slot(peer)] : NO_CONTACT;
    }

    public void recordContact(int peer, long now) {
        if (!contains(peer)) {
            return;
        }
        if (progress == EMPTY && (peer == onlyTrackedPeer || onlyTrackedPeer == NO_PEER)) {
            onlyTrackedPeer = (byte) peer;
            onlyTrackedPeerLastContact = now;
        } else {
            progress()[slot(peer)] = now;
        }
    }

    /** Returns the progress table, allocating it on first use. */
    private long[] progress() {
        return progress == EMPTY ? createProgressTable() : progress;
    }

    private long[] createProgressTable() {
        long[] table = new long[size() * FIELDS_PER_PEER];
        for (int i = 0; i < table.length; i += FIELDS_PER_PEER) {
            table[i] = NO_CONTACT;
        }
        if (onlyTrackedPeer != NO_PEER) {
            table[slot(onlyTrackedPeer)] = onlyTrackedPeerLastContact;
        }
        progress = table;
        return table;
    }

    public long replicated(int peer) {
        return progress != EMPTY && contains(peer) ? progress[slot(peer) + 1] : 0;
    }

    public void acknowledge(int peer, long index) {
        long[] table = progress();
        int ackSlot = slot(peer) + 1;
        table[ackSlot] = Math.max(table[ackSlot], index);
    }

    /**
     * Resets all acknowledged indexes, and the contact times of all peers except the leader (NATS
     * {@code updateLeader}).
     */
    public void resetProgressExcept(int leader) {
        if (progress == EMPTY) {
            onlyTrackedPeer = onlyTrackedPeer == leader ? onlyTrackedPeer : NO_PEER;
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

    /**
     * Returns whether no peer outside {@code contactedPeers} has a contact time or an acknowledged index. On a
     * follower, the result is also false if any peer has an acknowledged index.
     */
    public boolean hasProgressOnlyFor(long contactedPeers, boolean isLeader) {
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            boolean isContacted = PeerSets.contains(contactedPeers, peer);
            if ((!isContacted && lastContact(peer) != NO_CONTACT)
                    || (!(isContacted && isLeader) && replicated(peer) != 0)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Restores the progress of a peer when an idle node, whose state was stored in compact form, becomes active again.
     */
    public void restoreProgress(int peer, long lastContact, long replicated) {
        if (lastContact != NO_CONTACT) {
            recordContact(peer, lastContact);
        }
        if (replicated != 0) {
            acknowledge(peer, replicated);
        }
    }

    /** Returns the members among {@code candidates} that were in contact within the last {@code period} µs. */
    public long peersInContact(long candidates, long now, long period) {
        long contactedPeers = 0;
        for (long remaining = peers & candidates; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            long lastContact = lastContact(peer);
            if (lastContact != NO_CONTACT && now - lastContact < period) {
                contactedPeers |= PeerSets.of(peer);
            }
        }
        return contactedPeers;
    }

    /**
     * Returns the other peer with the highest acknowledged index, or {@link RaftView#NO_PEER} (NATS
     * {@code selectNextLeader}).
     */
    public int mostUpToDatePeer(int self) {
        int best = NO_PEER;
        long highest = 0;
        for (long remaining = peers & ~PeerSets.of(self); remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            if (replicated(peer) > highest) {
                highest = replicated(peer);
                best = peer;
            }
        }
        return best;
    }

    // ---- pending change

    public boolean hasPendingChange() {
        return pendingChange != null;
    }

    public boolean hasPendingChange(int peer) {
        PendingChange pending = pendingChange;
        return pending != null && pending.peer == peer;
    }

    /** Returns the index of the pending change, or 0 if there is none. */
    public long pendingChangeIndex() {
        PendingChange pending = pendingChange;
        return pending == null ? 0 : pending.index;
    }

    /** Records a pending addition or removal at {@code index}. Must be called before the peer set is updated. */
    public void beginChange(long index, int peer, boolean removal) {
        pendingChange = new PendingChange(index, peer, removal, lastContact(peer), replicated(peer));
    }

    public void endChange() {
        pendingChange = null;
    }

    /**
     * Reverts the pending change after its entry was removed by a log truncation.
     *
     * @return the peer that is a member again, or {@link RaftView#NO_PEER} if an addition was reverted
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
        return undone.removal ? undone.peer : NO_PEER;
    }

    /** Returns the peer set as of {@code index}, excluding a later pending change (NATS {@code committedPeerState}). */
    public long committedPeers(long index) {
        PendingChange pending = pendingChange;
        if (pending == null || pending.index <= index) {
            return peers;
        }
        return pending.removal ? peers | PeerSets.of(pending.peer) : peers & ~PeerSets.of(pending.peer);
    }

    /** Returns the cluster size that corresponds to {@link #committedPeers}. */
    public int committedClusterSize(long index) {
        return pendingChangeIndex() <= index ? clusterSize : Long.bitCount(committedPeers(index));
    }
}
