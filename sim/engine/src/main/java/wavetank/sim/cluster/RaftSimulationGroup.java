package wavetank.sim.cluster;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.log.StateSnapshot;
import wavetank.core.raft.node.RaftNode;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.sim.cluster.raft.GroupMember;
import wavetank.sim.cluster.raft.SimGroup;

/** One Raft group of a {@link RaftSimulation}. Its state machine only counts the committed entries. */
public final class RaftSimulationGroup {
    private final RaftSimulation simulation;
    private final SimGroup group;
    private final long peers;

    /**
     * Initial peer set of each member that joined later, by server; 0 for founding members. Null until the first join.
     */
    private long @Nullable [] initialPeersOfJoinedMembers;

    private int leader = RaftView.NO_PEER;

    /** Term of {@link #leader}, used to ignore a late notification from the leader of an earlier term. */
    private long leaderTerm;

    private int elections;
    private long applied;

    RaftSimulationGroup(RaftSimulation simulation, SimGroup group, long peers) {
        this.simulation = simulation;
        this.group = group;
        this.peers = peers;
    }

    // ---- state

    /**
     * Returns the server that most recently became leader and has neither stepped down nor stopped, or
     * {@link RaftView#NO_PEER}.
     */
    public int leader() {
        return leader;
    }

    /** Returns how many times a member has become leader. */
    public long electionCount() {
        return elections;
    }

    /** Returns the number of applied log indexes, summed over all members. */
    public long applied() {
        return applied;
    }

    /** Returns the last index applied by the member on the server. */
    public long applied(int server) {
        return member(server).view().applied();
    }

    /** Returns a view of the Raft node on the server, which must be running. */
    public RaftView node(int server) {
        return member(server).view();
    }

    /** Returns whether the group has a leader that all running members follow. */
    public boolean hasStableLeader() {
        if (leader == RaftView.NO_PEER) {
            return false;
        }
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member != null && member.view().leader() != leader) {
                return false;
            }
        }
        return true;
    }

    /** Returns a digest of the group's state changes. */
    public long digest() {
        return group.digest;
    }

    // ---- operations

    /**
     * Proposes an operation at the leader. It is sent on {@link #flush} or after the next event.
     *
     * @return false if there is no leader or it rejects the proposal
     */
    public boolean propose(Operation operation) {
        if (leader == RaftView.NO_PEER) {
            return false;
        }
        GroupMember member = member(leader);
        return member.propose(member.view().term(), operation);
    }

    /**
     * Appends the entries as one batch at the leader and sends them.
     *
     * @return false if there is no leader or it rejects the proposal
     */
    public boolean proposeBatch(EntryBatch entries) {
        if (leader == RaftView.NO_PEER) {
            return false;
        }
        GroupMember member = member(leader);
        return member.proposeBatch(member.view().term(), entries);
    }

    /** Sends the pending proposals. */
    public void flush() {
        simulation.runtime().afterTask();
    }

    /** Runs {@code action} as an event of this group every {@code period} µs, starting at {@code first}. */
    public void every(long first, long period, Runnable action) {
        simulation.loop().every(first, period, group.id, action);
    }

    /** Proposes an operation at a running member. A follower forwards it to the leader on a best-effort basis. */
    public void propose(int server, Operation operation) {
        member(server).forward(operation);
    }

    /** Makes the leader transfer its leadership. Returns false if there is no leader. */
    public boolean stepDown() {
        return stepDown(RaftView.NO_PEER);
    }

    /**
     * Makes the leader transfer its leadership, to {@code preferred} if possible. Returns false if there is no leader.
     */
    public boolean stepDown(int preferred) {
        return leader != RaftView.NO_PEER && member(leader).stepDown(preferred, -1L);
    }

    /** Returns whether the group has a running member on the server. */
    public boolean runsOn(int server) {
        return group.member(server) != null;
    }

    /**
     * Starts a new member on the server, with a peer set that consists of itself and the leader's peers. It does not
     * campaign until it has data, and the group accepts it as a peer only after {@link #addPeer}.
     */
    public void join(int server) {
        assert !runsOn(server) && leader != RaftView.NO_PEER : server;
        long[] peerSets = initialPeersOfJoinedMembers == null
                ? new long[simulation.spec().servers()]
                : initialPeersOfJoinedMembers;
        initialPeersOfJoinedMembers = peerSets;
        peerSets[server] = node(leader).peers() | 1L << server;
        simulation.startMember(this, server);
    }

    /** Makes the leader propose adding a peer. */
    public MembershipResult addPeer(int peer) {
        return leader == RaftView.NO_PEER
                ? MembershipResult.NOT_LEADER
                : member(leader).proposeAddPeer(peer);
    }

    /** Makes the leader propose removing a peer. */
    public MembershipResult removePeer(int peer) {
        return leader == RaftView.NO_PEER
                ? MembershipResult.NOT_LEADER
                : member(leader).proposeRemovePeer(peer, -1L);
    }

    /** Stops the member on the server from applying entries until {@link #resumeApply}. */
    public void pauseApply(int server) {
        member(server).pauseApply();
    }

    public void resumeApply(int server) {
        member(server).resumeApply();
    }

    /** Makes the member on the server take a snapshot. */
    public void snapshot(int server) {
        member(server).snapshot(CountingStateMachine.SNAPSHOT, true);
    }

    /**
     * Returns the group's storage on the server, or null. If the member is running, the reference is valid only until
     * virtual time advances.
     */
    public @Nullable RaftStorage storage(int server) {
        return simulation.storage(group.name, server);
    }

    private GroupMember member(int server) {
        GroupMember member = group.member(server);
        assert member != null : group.name + " has no running member on server " + server;
        return member;
    }

    // ---- processes

    void start(SimServer server) {
        int index = server.index();
        long[] peerSets = initialPeersOfJoinedMembers;
        long joinedPeers = peerSets == null ? 0 : peerSets[index];
        boolean joined = joinedPeers != 0;
        long initialPeers = joined ? joinedPeers : peers;
        if ((initialPeers >>> index & 1) == 0) {
            return;
        }
        boolean restarted = group.hasSlot(index); // A member that restarts without storage has lost its data.
        RaftStorage storage = server.storage(group.name);
        boolean isStorageNew = storage == null;
        if (storage == null) {
            storage = RaftStorage.bootstrap(initialPeers, Long.bitCount(initialPeers));
            server.putStorage(simulation.now(), group.name, storage, true);
        } else {
            storage.rewriteUnreadablePeers(initialPeers, Long.bitCount(initialPeers));
        }
        boolean recovering = restarted && (isStorageNew || !joined);
        RaftOptions options = new RaftOptions(
                group.id,
                index,
                server.profile(),
                simulation.spec().timings(),
                recovering,
                joined && !recovering,
                false);
        CountingStateMachine stateMachine = new CountingStateMachine(index);
        GroupMember member = simulation.runtime().startMember(group, server, options, storage, stateMachine);
        stateMachine.member = member;

        member.startRunning();
        simulation.runtime().afterTask();
    }

    void onServerStopped(int server) {
        if (leader == server) {
            leader = RaftView.NO_PEER;
        }
    }

    /** State machine that counts entries and takes periodic snapshots. */
    private final class CountingStateMachine implements StateMachine {
        private static final StateSnapshot SNAPSHOT = () -> Long.BYTES;

        private final int server;

        /** Set before the first callback. */
        private @Nullable GroupMember member;

        CountingStateMachine(int server) {
            this.server = server;
        }

        @Override
        public void apply(long now, long index, EntryBatch entries) {
            applied++;
            GroupMember raftMember = member;
            if (raftMember != null && isSnapshotDue(raftMember.node())) {
                raftMember.snapshot(SNAPSHOT, false);
            }
        }

        private boolean isSnapshotDue(RaftNode node) {
            long compactedIndex = Math.max(node.snapshotIndex(), node.firstIndex() - 1);
            return node.applied() - compactedIndex >= simulation.spec().snapshotInterval();
        }

        @Override
        public void applySnapshot(long now, RaftSnapshot snapshot) {
            applied++;
        }

        @Override
        public void onLeadershipChange(long now, boolean isLeader, long term) {
            if (isLeader) {
                elections++;
                if (term > leaderTerm) {
                    leader = server;
                    leaderTerm = term;
                }
            } else if (leader == server) {
                leader = RaftView.NO_PEER;
            }
        }

        @Override
        public void onRecovered(long now) {
            // Nothing depends on recovery.
        }
    }
}
