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
import wavetank.sim.cluster.raft.RaftEffectHandler;
import wavetank.sim.cluster.raft.SimGroup;

/** A group of a {@link RaftSimulation}. What is committed is counted and forgotten. */
public final class RaftSimulationGroup {
    private final RaftSimulation simulation;
    private final SimGroup group;
    private final long peers;

    /** What those that joined later took for the peer set, by server, 0 for the first members; null = nobody has joined. */
    private long @Nullable [] joinPeerSets;

    private int leader = RaftView.NO_PEER;

    /** Its term: one of an earlier term may be announced later. */
    private long leaderTerm;

    private int elections;
    private long applied;

    RaftSimulationGroup(RaftSimulation simulation, SimGroup group, long peers) {
        this.simulation = simulation;
        this.group = group;
        this.peers = peers;
    }

    // ---- what there is

    /** The server whose member was announced as leader last and has neither stepped down nor died; or {@link RaftView#NO_PEER}. */
    public int leader() {
        return leader;
    }

    /** How often a leader was announced. */
    public long elections() {
        return elections;
    }

    /** Indices applied, each counted once a member. */
    public long applied() {
        return applied;
    }

    /** The last index that the member on that server has applied. */
    public long applied(int server) {
        return member(server).view().applied();
    }

    /** The node on that server, which must run. */
    public RaftView node(int server) {
        return member(server).view();
    }

    /** Whether there is an announced leader that all running members follow. */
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

    /** Over what has changed in this group. */
    public long digest() {
        return group.digest;
    }

    // ---- what may be done

    /** Proposes at the announced leader; false if there is none, or it refuses. Sent when {@link #flush} is called or an event has passed. */
    public boolean propose(Operation operation) {
        if (leader == RaftView.NO_PEER) {
            return false;
        }
        GroupMember member = member(leader);
        return member.propose(member.view().term(), operation);
    }

    /** Appends these entries as one at the announced leader and sends them; false if there is none, or it refuses. */
    public boolean proposeBatch(EntryBatch entries) {
        if (leader == RaftView.NO_PEER) {
            return false;
        }
        GroupMember member = member(leader);
        return member.proposeBatch(member.view().term(), entries);
    }

    /** Sends what has been proposed. */
    public void flush() {
        simulation.runtime().afterTask();
    }

    /** Does something that touches no other group every {@code period} µs from {@code first} on, as an event of this group. */
    public void every(long first, long period, Runnable action) {
        simulation.loop().every(first, period, group.id, action);
    }

    /** Proposes at the member on that server, which must run; one that does not lead passes it on, without any promise. */
    public void propose(int server, Operation operation) {
        member(server).forward(operation);
    }

    /** The announced leader hands over; false if there is none. */
    public boolean stepDown() {
        return stepDown(RaftView.NO_PEER);
    }

    /** The announced leader hands over, to that peer if it can; false if there is none. */
    public boolean stepDown(int preferred) {
        return leader != RaftView.NO_PEER && member(leader).stepDown(preferred, -1L);
    }

    /** Whether the group has a running member on that server. */
    public boolean runsOn(int server) {
        return group.member(server) != null;
    }

    /**
     * A server that has no member gets one that takes itself and the leader's peers for the peer set, and does not stand before it has data; it
     * belongs once it is added.
     */
    public void join(int server) {
        assert !runsOn(server) && leader != RaftView.NO_PEER : server;
        long[] sets = joinPeerSets == null ? new long[simulation.spec().servers()] : joinPeerSets;
        joinPeerSets = sets;
        sets[server] = node(leader).peers() | 1L << server;
        simulation.startMember(this, server);
    }

    /** The announced leader, if there is one, adds a peer. */
    public MembershipResult addPeer(int peer) {
        return leader == RaftView.NO_PEER
                ? MembershipResult.NOT_LEADER
                : member(leader).proposeAddPeer(peer);
    }

    /** The announced leader, if there is one, removes a peer. */
    public MembershipResult removePeer(int peer) {
        return leader == RaftView.NO_PEER
                ? MembershipResult.NOT_LEADER
                : member(leader).proposeRemovePeer(peer, -1L);
    }

    /** The member on that server applies nothing until it is told to go on. */
    public void pauseApply(int server) {
        member(server).pauseApply();
    }

    public void resumeApply(int server) {
        member(server).resumeApply();
    }

    /** The member on that server takes a snapshot. */
    public void snapshot(int server) {
        member(server).snapshot(CountingStateMachine.SNAPSHOT, true);
    }

    /** What lies on the disk of that server, or null; of one that runs, it is not to be kept while time passes. */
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
        long[] peerSets = joinPeerSets;
        long joinedPeers = peerSets == null ? 0 : peerSets[index];
        boolean joined = joinedPeers != 0;
        long initialPeers = joined ? joinedPeers : peers;
        if ((initialPeers >>> index & 1) == 0) {
            return;
        }
        boolean restarted = group.hasSlot(index); // a second start over an empty disk is a loss
        RaftStorage storage = server.storage(group.name);
        boolean fresh = storage == null;
        if (storage == null) {
            storage = RaftStorage.bootstrap(initialPeers, Long.bitCount(initialPeers));
            server.putStorage(simulation.now(), group.name, storage, true);
        } else {
            storage.rewriteUnreadablePeers(initialPeers, Long.bitCount(initialPeers));
        }
        boolean recovering = restarted && (fresh || !joined);
        RaftOptions options = new RaftOptions(
                group.id,
                index,
                server.profile(),
                simulation.spec().timings(),
                recovering,
                joined && !recovering,
                false);
        CountingStateMachine stateMachine = new CountingStateMachine(index);
        GroupMember member =
                new GroupMember(group, server, new RaftNode(options, storage, simulation.random()), stateMachine);
        stateMachine.member = member;
        simulation.runtime().add(member);
        RaftEffectHandler sink = simulation.runtime().sink();
        sink.setMember(member);
        member.node().start(simulation.now(), sink);
        member.startRunning();
        simulation.runtime().afterTask();
    }

    void stop(int server) {
        GroupMember member = group.member(server);
        if (member != null) {
            member.stop();
        }
        if (leader == server) {
            leader = RaftView.NO_PEER;
        }
    }

    /** The layer above one member: counts, and takes a snapshot now and then. */
    private final class CountingStateMachine implements StateMachine {
        private static final StateSnapshot SNAPSHOT = () -> Long.BYTES;

        private final int server;

        /** Whom it is above; set before anything happens to it. */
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
            return node.applied() - compactedIndex >= simulation.spec().snapshotEvery();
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
            // nothing waits for it
        }
    }
}
