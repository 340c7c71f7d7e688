package wavetank.core.raft.node;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.Membership;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;

/**
 * The compact, immutable form of a quiesced node and its {@link RaftStorage}.
 *
 * <p>It holds the state that cannot be derived from the {@link QuiescedGroup} or from the current time. Every node or
 * storage field that can vary in an idle group must be saved in one of these two classes.
 */
final class QuiescedNode {
    /**
     * State that has its default value on most members.
     *
     * @param voters the peers that voted for a follower in its last campaign
     * @param members the membership, or null if it can be derived from the group and the skipped heartbeats
     * @param restoreStorage the storage, or null if it has no faults and matches the group
     */
    record ExtraState(
            boolean observer,
            boolean scaleUp,
            long voters,
            RareState rare,
            @Nullable Membership members,
            @Nullable RaftStorage restoreStorage) {
        static final ExtraState NONE = new ExtraState(false, false, 0, RareState.NONE, null, null);

        static ExtraState of(RaftNode node, QuiescedGroup group, long contacts) {
            long voters = node.role == Role.LEADER ? 0 : node.voters();
            boolean defaultMembers = node.members.hasProgressOnlyFor(contacts, node.role == Role.LEADER);
            boolean defaultStorage = node.storage.isFaultFree()
                    && node.isVotePersisted()
                    && node.arePeersPersisted()
                    && node.storage.syncTimer.interval() == group.syncInterval;
            if (!node.observer
                    && !node.scaleUp
                    && voters == 0
                    && node.rare == RareState.NONE
                    && defaultMembers
                    && defaultStorage) {
                return NONE;
            }
            return new ExtraState(
                    node.observer,
                    node.scaleUp,
                    voters,
                    node.rare,
                    defaultMembers ? null : node.members,
                    defaultStorage ? null : node.storage);
        }
    }

    final QuiescedGroup group;
    final byte self;
    final RaftProfile profile;
    final long created;
    final byte vote;
    final long appliedAt;
    final ExtraState extra;
    private final boolean initializing;

    // ---- storage

    /** The member's own log, or the group's log if the two are identical. */
    final RaftLog log;

    final @Nullable RaftSnapshot snapshot;
    private final int unsynced;
    private final long nextSync;
    private final int storeNumber;
    private final boolean isFile;
    private final boolean foundingMember;

    /**
     * Captures the state of a node, which must not be used afterwards.
     *
     * @param running the set of running members
     */
    QuiescedNode(RaftNode node, QuiescedGroup group, long running) {
        this.group = group;
        this.self = node.self;
        this.profile = node.profile;
        this.created = node.created;
        this.vote = node.vote;
        this.appliedAt = node.appliedAt;
        this.extra = ExtraState.of(node, group, isLeader() ? running : Membership.bit(group.leader));
        this.initializing = node.initializing;
        this.log = isLeader() || node.log.isSmallAndEqualTo(group.log) ? group.log : node.log;
        this.snapshot = node.storage.snapshot;
        this.unsynced = (int) node.log.unsyncedCount();
        this.nextSync = node.storage.syncTimer.next();
        this.storeNumber = node.storage.number();
        this.isFile = node.storage.isFile();
        this.foundingMember = node.storage.foundingMember;
    }

    boolean isLeader() {
        return self == group.leader;
    }

    Role role() {
        return isLeader() ? Role.LEADER : Role.FOLLOWER;
    }

    long voters() {
        return isLeader() ? group.voters : extra.voters;
    }

    long snapshotIndex() {
        return snapshot == null ? 0 : snapshot.index();
    }

    /**
     * Returns the last contact with {@code peer}: a skipped heartbeat or response, or a message from before quiescence.
     */
    long lastContact(int peer, SkippedHeartbeats heartbeats) {
        if (heartbeats.receivesFrom(peer)) {
            return heartbeats.lastReceivedFrom(peer);
        }
        if (extra.members != null) {
            return extra.members.lastContact(peer);
        }
        return isLeader() && peer == self ? group.campaignedAt : Membership.NO_CONTACT;
    }

    long replicated(int peer, SkippedHeartbeats heartbeats) {
        if (extra.members != null) {
            return extra.members.replicated(peer);
        }
        return isLeader() && heartbeats.receivesFrom(peer) ? group.index : 0;
    }

    long deadline(SkippedHeartbeats heartbeats) {
        return isLeader()
                ? heartbeats.lastHeartbeatAt() + group.timings.heartbeat()
                : ElectionHandler.electionDeadline(
                        heartbeats.lastReceivedFrom(group.leader), group.timings, group.random, group.group, self);
    }

    // ---- waking

    /** Rebuilds the node in the state it would have if no heartbeat had been skipped. */
    RaftNode wake(SkippedHeartbeats heartbeats) {
        RaftOptions options =
                new RaftOptions(group.group, self, profile, group.timings, !initializing, false, extra.observer);
        RaftNode node = new RaftNode(
                options, extra.restoreStorage == null ? restoreStorage() : extra.restoreStorage, group.random);
        node.created = created;
        node.scaleUp = extra.scaleUp;
        node.rare = extra.rare;
        node.term = group.term;
        node.vote = vote;
        restoreIndexes(node);
        restoreMembers(node.members, heartbeats);
        restoreRole(node, heartbeats);
        return node;
    }

    private RaftStorage restoreStorage() {
        RaftStorage storage = new RaftStorage(log == group.log && !isLeader() ? log.copy(unsynced) : log);
        storage.writeVote(group.term, vote);
        storage.writePeers(group.peers, group.clusterSize);
        storage.snapshot = snapshot;
        storage.foundingMember = foundingMember;
        storage.assignToDisk(storeNumber, isFile);
        storage.syncTimer.restore(nextSync, group.syncInterval);
        return storage;
    }

    private void restoreIndexes(RaftNode node) {
        node.lastTerm = group.term;
        node.lastIndex = group.index;
        node.commit = group.index;
        node.processed = group.index;
        node.applied = group.index;
        node.appliedAt = appliedAt;
        node.snapshotIndex = snapshotIndex();
    }

    private void restoreMembers(Membership members, SkippedHeartbeats heartbeats) {
        members.replace(group.peers, group.clusterSize);
        for (long remaining = group.peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            members.restoreProgress(peer, lastContact(peer, heartbeats), replicated(peer, heartbeats));
        }
    }

    private void restoreRole(RaftNode node, SkippedHeartbeats heartbeats) {
        node.leader = group.leader;
        node.hadLeader = true;
        if (voters() != 0) {
            node.ownLeaderState().votes = voters();
        }
        if (isLeader()) {
            node.role = Role.LEADER;
            node.announced = true;
            group.restoreLeader(node.ownLeaderState(), heartbeats.lastHeartbeatAt());
        } else {
            node.resetElectionTimer(node.members.lastContact(group.leader));
        }
    }
}
