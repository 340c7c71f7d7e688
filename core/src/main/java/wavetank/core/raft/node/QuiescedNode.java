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
 * What is left of a {@link RaftNode} and its {@link RaftStorage} while their group is at {@link Quiescence}: whatever follows neither from the {@link
 * QuiescedGroup} nor from the time. Immutable. A field of theirs that may have more than one value at rest belongs here, or there.
 */
final class QuiescedNode {
    /**
     * What few members have.
     *
     * @param voters who voted for a follower when it last stood
     * @param members null: it knows what the group says, and of nobody but those whom it hears
     * @param restoreStorage null: nothing is wrong with it, and it says what the group says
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

    // ---- on its disk

    /** Its own, or the group's, which says the same. */
    final RaftLog log;

    final @Nullable RaftSnapshot snapshot;
    private final int unsynced;
    private final long nextSync;
    private final int storeNumber;
    private final boolean isFile;
    private final boolean foundingMember;

    /** {@code running}: the members that run. The node is of no use afterwards. */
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

    /** When it last heard that peer: by the pulse, or before the rest. */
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

    /** The node as it would be if it had never rested. */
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
