package wavetank.core.raft.node;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.CatchupState;
import wavetank.core.raft.state.ElectionTimer;
import wavetank.core.raft.state.Membership;
import wavetank.core.raft.state.PeerAdmission;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;

/**
 * The compact, immutable form of a quiesced node (a member of an idle group whose heartbeats are not simulated) and its
 * {@link RaftStorage}.
 *
 * <p>It holds the state that cannot be derived from the {@link QuiescedGroup} or from the current time. Every node or
 * storage field that can vary in an idle group must be saved in one of these two classes.
 */
final class QuiescedNode {
    /**
     * State that rarely differs from its defaults. Members that have only default values share the instance
     * {@link #DEFAULTS}.
     *
     * @param voters the peers that voted for a follower in its last campaign
     * @param catchup null if the node has never requested a catch-up
     * @param admission null if it is empty
     * @param members null if it can be derived from the group and the skipped heartbeats
     * @param storage null if it has no faults and matches the group
     */
    private record ExtraState(
            boolean observer,
            boolean scaleUp,
            long voters,
            long onlinePeers,
            long grownAt,
            long lostQuorumSignalledAt,
            int overrunCount,
            @Nullable CatchupState catchup,
            @Nullable PeerAdmission admission,
            @Nullable Membership members,
            @Nullable RaftStorage storage) {
        static final ExtraState DEFAULTS =
                new ExtraState(false, false, 0, PeerSets.ALL, Membership.NEVER_GROWN, 0, 0, null, null, null, null);

        static ExtraState of(RaftState node, QuiescedGroup group, long contactedPeers) {
            boolean isLeader = node.role() == Role.LEADER;
            boolean defaultStorage = node.storage.isFaultFree()
                    && node.isVotePersisted()
                    && node.arePeersPersisted()
                    && node.storage.syncTimer().interval() == group.syncInterval;
            ExtraState extra = new ExtraState(
                    node.isObserver(),
                    node.isScalingUp(),
                    isLeader ? 0 : node.votesGranted(),
                    node.onlinePeers(),
                    node.members.lastGrowthTime(),
                    node.lostQuorumSignalledAt(),
                    node.overrunCount(),
                    node.catchup.inbox() == 0 ? null : node.catchup,
                    node.admission.isEmpty() ? null : node.admission,
                    node.members.hasProgressOnlyFor(contactedPeers, isLeader) ? null : node.members,
                    defaultStorage ? null : node.storage);
            return extra.isDefault() ? DEFAULTS : extra;
        }

        private boolean isDefault() {
            return !observer
                    && !scaleUp
                    && voters == 0
                    && onlinePeers == DEFAULTS.onlinePeers
                    && grownAt == DEFAULTS.grownAt
                    && lostQuorumSignalledAt == 0
                    && overrunCount == 0
                    && catchup == null
                    && admission == null
                    && members == null
                    && storage == null;
        }

        void restore(RaftState node) {
            node.setOnlinePeers(onlinePeers);
            node.members.recordGrowth(grownAt);
            node.recordLostQuorumSignal(lostQuorumSignalledAt);
            node.overrun.restore(overrunCount);
            if (catchup != null) {
                node.catchup.copyFrom(catchup);
            }
            if (admission != null) {
                node.admission.restore(admission);
            }
        }
    }

    final QuiescedGroup group;
    final byte self;
    final RaftProfile profile;
    final long startedAt;
    final byte vote;
    final long appliedAt;
    private final boolean initializing;
    private final ExtraState extra;

    // ---- storage

    /** The member's own log, or the group's log if the two are identical. */
    final RaftLog log;

    final @Nullable RaftSnapshot snapshot;
    private final int unsyncedCount;
    private final long encodedNextSyncTime;
    private final int storeNumber;
    private final boolean isFileBacked;
    private final boolean foundingMember;

    /**
     * Captures the state of a node, which must not be used afterwards.
     *
     * @param running the set of running members
     */
    QuiescedNode(RaftState node, QuiescedGroup group, long running) {
        this.group = group;
        this.self = (byte) node.self();
        this.profile = node.profile();
        this.startedAt = node.startedAt();
        this.vote = (byte) node.votedFor();
        this.appliedAt = node.appliedAt();
        this.initializing = node.isInitializing();
        this.extra = ExtraState.of(node, group, isLeader() ? running : PeerSets.of(group.leader));
        this.log = isLeader() || node.log.isSmallAndEqualTo(group.log) ? group.log : node.log;
        this.snapshot = node.storage.snapshot();
        this.unsyncedCount = (int) node.log.unsyncedCount();
        this.encodedNextSyncTime = node.storage.syncTimer().encodedNextSyncTime();
        this.storeNumber = node.storage.storeNumber();
        this.isFileBacked = node.storage.isFileBacked();
        this.foundingMember = node.storage.isFoundingMember();
    }

    boolean isLeader() {
        return self == group.leader;
    }

    Role role() {
        return isLeader() ? Role.LEADER : Role.FOLLOWER;
    }

    boolean isObserver() {
        return extra.observer;
    }

    long votesGranted() {
        return isLeader() ? group.voters : extra.voters;
    }

    long desiredPeers() {
        if (!profile.changesPeersOnlyThroughLog()) {
            return group.peers;
        }
        return extra.admission == null ? 0 : extra.admission.desiredPeers();
    }

    long snapshotIndex() {
        return snapshot == null ? 0 : snapshot.index();
    }

    /**
     * Returns the time of the last contact with {@code peer}: that of a skipped heartbeat or response, or of a message
     * received before the group was quiesced.
     */
    long lastContact(int peer, SkippedHeartbeats heartbeats) {
        if (heartbeats.receivesFrom(peer)) {
            return heartbeats.lastReceivedFrom(peer);
        }
        if (extra.members != null) {
            return extra.members.lastContact(peer);
        }
        return isLeader() && peer == self ? group.campaignedAt : RaftView.NO_CONTACT;
    }

    long replicated(int peer, SkippedHeartbeats heartbeats) {
        if (extra.members != null) {
            return extra.members.replicated(peer);
        }
        return isLeader() && heartbeats.receivesFrom(peer) ? group.lastIndex : 0;
    }

    long deadline(SkippedHeartbeats heartbeats) {
        if (isLeader()) {
            return heartbeats.lastHeartbeatAt() + group.timings.heartbeat();
        }
        long resetAt = heartbeats.lastReceivedFrom(group.leader);
        return ElectionTimer.deadlineIfResetAt(resetAt, group.timings, group.random, group.groupId, self);
    }

    // ---- waking

    /** Rebuilds the node in the state it would have if no heartbeat had been skipped. */
    RaftNode wake(SkippedHeartbeats heartbeats) {
        RaftOptions options =
                new RaftOptions(group.groupId, self, profile, group.timings, !initializing, false, extra.observer);
        RaftNode node = new RaftNode(options, extra.storage == null ? restoreStorage() : extra.storage, group.random);
        node.restoreTermAndVote(startedAt, group.term, vote);
        node.restoreRole(group.leader, extra.scaleUp);
        node.setLastEntry(group.term, group.lastIndex);
        node.progress.skipTo(group.lastIndex, appliedAt);
        node.progress.setSnapshotIndex(snapshotIndex());
        node.tally.restore(votesGranted());
        restoreMembers(node.members, heartbeats);
        extra.restore(node);
        if (isLeader()) {
            node.leaderState.restore(group.leaderSince, group.quorumCheckAt, heartbeats.lastHeartbeatAt());
        } else {
            node.electionTimer.reset(node.lastContact(group.leader));
        }
        return node;
    }

    private RaftStorage restoreStorage() {
        RaftStorage storage = new RaftStorage(log == group.log && !isLeader() ? log.copy(unsyncedCount) : log);
        storage.writeVote(group.term, vote);
        storage.writePeers(group.peers, group.clusterSize);
        if (snapshot != null) {
            storage.writeSnapshot(snapshot);
        }
        if (foundingMember) {
            storage.markFoundingMember();
        }
        storage.assignToDisk(storeNumber, isFileBacked);
        storage.syncTimer().restore(encodedNextSyncTime, group.syncInterval);
        return storage;
    }

    private void restoreMembers(Membership members, SkippedHeartbeats heartbeats) {
        members.replace(group.peers, group.clusterSize);
        for (long remaining = group.peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            members.restoreProgress(peer, lastContact(peer, heartbeats), replicated(peer, heartbeats));
        }
    }
}
