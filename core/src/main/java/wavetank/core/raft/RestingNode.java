package wavetank.core.raft;

import org.jspecify.annotations.Nullable;

/**
 * What is left of a {@link RaftNode} and its {@link RaftStorage} while their group is at {@link Rest}: whatever follows neither from the {@link
 * RestingGroup} nor from the time. Immutable. A field of theirs that may have more than one value at rest belongs here, or there.
 */
final class RestingNode {
    /**
     * What few members have.
     *
     * @param voters who voted for a follower when it last stood
     * @param members null: it knows what the group says, and of nobody but those whom it hears
     * @param disk null: nothing is wrong with it, and it says what the group says
     */
    record Peculiar(
            boolean observer,
            boolean scaleUp,
            long voters,
            RareState rare,
            @Nullable Membership members,
            @Nullable RaftStorage disk) {
        static final Peculiar NOTHING = new Peculiar(false, false, 0, RareState.NONE, null, null);

        static Peculiar of(RaftNode n, RestingGroup group, long heard) {
            long voters = n.role == Role.LEADER ? 0 : n.voters();
            boolean plainMembers = n.members.knowsOnly(heard, n.role == Role.LEADER);
            boolean plainDisk = n.disk.isPlain()
                    && n.isVotePersisted()
                    && n.arePeersPersisted()
                    && n.disk.syncs.interval() == group.syncInterval;
            if (!n.observer && !n.scaleUp && voters == 0 && n.rare == RareState.NONE && plainMembers && plainDisk) {
                return NOTHING;
            }
            return new Peculiar(
                    n.observer, n.scaleUp, voters, n.rare, plainMembers ? null : n.members, plainDisk ? null : n.disk);
        }
    }

    final RestingGroup group;
    final byte self;
    final RaftProfile profile;
    final long created;
    final byte vote;
    final long appliedAt;
    final Peculiar peculiar;
    private final boolean initializing;

    // ---- on its disk

    /** Its own, or the group's, which says the same. */
    final RaftLog log;

    final @Nullable RaftSnapshot snapshot;
    private final int unsynced;
    private final long nextSync;
    private final int store;
    private final boolean isFile;
    private final boolean begun;

    /** {@code running}: the members that run. The node is of no use afterwards. */
    RestingNode(RaftNode n, RestingGroup group, long running) {
        this.group = group;
        this.self = n.self;
        this.profile = n.profile;
        this.created = n.created;
        this.vote = n.vote;
        this.appliedAt = n.appliedAt;
        this.peculiar = Peculiar.of(n, group, leads() ? running : Membership.bit(group.leader));
        this.initializing = n.initializing;
        this.log = leads() || n.log.isShortAndSameAs(group.log) ? group.log : n.log;
        this.snapshot = n.disk.snapshot;
        this.unsynced = (int) n.log.unsynced();
        this.nextSync = n.disk.syncs.next();
        this.store = n.disk.number();
        this.isFile = n.disk.isFile();
        this.begun = n.disk.begun;
    }

    boolean leads() {
        return self == group.leader;
    }

    Role role() {
        return leads() ? Role.LEADER : Role.FOLLOWER;
    }

    long voters() {
        return leads() ? group.voters : peculiar.voters;
    }

    long snapshotIndex() {
        return snapshot == null ? 0 : snapshot.index();
    }

    /** When it last heard that peer: by the pulse, or before the rest. */
    long lastHeard(int peer, Pulse pulse) {
        if (pulse.comesFrom(peer)) {
            return pulse.lastFrom(peer);
        }
        if (peculiar.members != null) {
            return peculiar.members.heard(peer);
        }
        return leads() && peer == self ? group.stoodAt : Membership.NEVER_HEARD;
    }

    long replicated(int peer, Pulse pulse) {
        if (peculiar.members != null) {
            return peculiar.members.replicated(peer);
        }
        return leads() && pulse.comesFrom(peer) ? group.index : 0;
    }

    long deadline(Pulse pulse) {
        return leads()
                ? pulse.lastBeat() + group.timings.heartbeat()
                : Elections.runsOutAt(pulse.lastFrom(group.leader), group.timings, group.random, group.group, self);
    }

    // ---- waking

    /** The node as it would be if it had never rested. */
    RaftNode wake(Pulse pulse) {
        RaftOptions options =
                new RaftOptions(group.group, self, profile, group.timings, !initializing, false, peculiar.observer);
        RaftNode n = new RaftNode(options, peculiar.disk == null ? disk() : peculiar.disk, group.random);
        n.created = created;
        n.scaleUp = peculiar.scaleUp;
        n.rare = peculiar.rare;
        n.term = group.term;
        n.vote = vote;
        wakeIndices(n);
        wakeMembers(n.members, pulse);
        wakeRole(n, pulse);
        return n;
    }

    private RaftStorage disk() {
        RaftStorage disk = new RaftStorage(log == group.log && !leads() ? log.copy(unsynced) : log);
        disk.writeVote(group.term, vote);
        disk.writePeers(group.peers, group.clusterSize);
        disk.snapshot = snapshot;
        disk.begun = begun;
        disk.place(store, isFile);
        disk.syncs.resume(nextSync, group.syncInterval);
        return disk;
    }

    private void wakeIndices(RaftNode n) {
        n.lastTerm = group.term;
        n.lastIndex = group.index;
        n.commit = group.index;
        n.processed = group.index;
        n.applied = group.index;
        n.appliedAt = appliedAt;
        n.snapshotIndex = snapshotIndex();
    }

    private void wakeMembers(Membership members, Pulse pulse) {
        members.replace(group.peers, group.clusterSize);
        for (long left = group.peers; left != 0; left &= left - 1) {
            int peer = Long.numberOfTrailingZeros(left);
            members.recall(peer, lastHeard(peer, pulse), replicated(peer, pulse));
        }
    }

    private void wakeRole(RaftNode n, Pulse pulse) {
        n.leader = group.leader;
        n.hadLeader = true;
        if (voters() != 0) {
            n.ownOffice().votes = voters();
        }
        if (leads()) {
            n.role = Role.LEADER;
            n.announced = true;
            group.resume(n.ownOffice(), pulse.lastBeat());
        } else {
            n.armElection(n.members.heard(group.leader));
        }
    }
}
