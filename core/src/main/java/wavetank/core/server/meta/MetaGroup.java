package wavetank.core.server.meta;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ServerContext;
import wavetank.core.meta.InflightTracker;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.replica.MetaProposer;

/**
 * This server's participation in the meta group: its Raft node, its leadership, and the applied and in-flight (proposed
 * but not yet applied) assignments. Request handlers and replicas use this class to read and propose assignments;
 * {@link MetaController} updates it.
 */
public final class MetaGroup implements MetaProposer {
    /** Name of the Raft group. */
    public static final String NAME = "_meta_";

    /** Time that a new meta node has to find a leader before it is reported as leaderless. */
    private static final long LEADERLESS_GRACE_PERIOD = 10 * SECOND;

    private static final long CATCHUP_POLL_INTERVAL = 100 * MILLISECOND;

    private final ServerContext env;
    private final NodeRegistry nodes;
    private final ReassignmentPolicy policy;
    private final MetaState state = new MetaState();
    private final InflightTracker inflight = new InflightTracker(state);

    private @Nullable RaftMember member;
    private boolean leader;
    private long term;
    private boolean recovering = true;
    private boolean stopped;

    public MetaGroup(ServerContext env, NodeRegistry nodes, ReassignmentPolicy policy) {
        this.env = env;
        this.nodes = nodes;
        this.policy = policy;
    }

    // ---- state

    /** Returns the Raft node, or null once JetStream is disabled on this server. */
    public @Nullable RaftMember memberOrNull() {
        return member;
    }

    /** Returns the Raft node. JetStream must be enabled. */
    public RaftMember member() {
        assert member != null : "JetStream is disabled on server " + env.server();
        return member;
    }

    public boolean isLeader() {
        return leader;
    }

    /**
     * Returns whether the node has no known leader although the grace period for finding one has passed (NATS
     * {@code isLeaderless}).
     */
    public boolean isLeaderless() {
        RaftMember node = member;
        return node != null
                && node.view().leader() == RaftView.NO_PEER
                && env.now() - node.view().startedAt() > LEADERLESS_GRACE_PERIOD;
    }

    @Override
    public MetaState state() {
        return state;
    }

    /** Returns the assignments including this leader's unapplied proposals. */
    public InflightTracker inflight() {
        return inflight;
    }

    @Override
    public boolean isRecovering() {
        return recovering;
    }

    /** Returns whether JetStream is disabled or the server has shut down. */
    boolean hasStopped() {
        return stopped;
    }

    /** Returns whether this server is the meta leader and must apply more of its log before it plans assignments. */
    public boolean mustDeferPlanning() {
        RaftMember node = member;
        return node != null && leader && policy.mustDeferPlanning(node.view());
    }

    @Override
    public void whenCurrent(Runnable action) {
        RaftMember node = member;
        if (node == null || policy.canTrustAssignments(node.view())) {
            action.run();
        } else {
            env.scheduler().schedule(CATCHUP_POLL_INTERVAL, () -> whenCurrent(action));
        }
    }

    // ---- proposing

    /** Proposes entries in the current leader term and tracks them as in flight. Does nothing on a follower. */
    public void propose(List<MetaEntry> entries) {
        for (MetaEntry entry : entries) {
            if (member().propose(term, entry)) {
                inflight.onProposed(entry);
            }
        }
    }

    @Override
    public void forward(MetaEntry entry) {
        RaftMember node = member;
        if (node != null) {
            node.forward(entry);
        }
    }

    // ---- giving up leadership

    @Override
    public void yieldLeadership() {
        RaftMember node = member;
        if (node != null && leader) {
            node.stepDown(RaftView.NO_PEER, nodes.online());
        }
    }

    /**
     * Transfers leadership, preferably to {@code successor}, and makes the node an observer. Returns whether it was the
     * leader.
     */
    public boolean transferLeadership(int successor) {
        RaftMember node = member;
        if (node == null) {
            return false;
        }
        boolean wasLeader = node.view().isLeader();
        node.stepDown(successor, nodes.online());
        node.setObserver(true);
        return wasLeader;
    }

    // // ---- state changes made by MetaController

    void attach(RaftMember startedMember) {
        member = startedMember;
    }

    void setRecovering(boolean isRecovering) {
        recovering = isRecovering;
    }

    void onLeadershipChange(boolean isLeader, long newTerm) {
        inflight.clear();
        leader = isLeader;
        term = newTerm;
    }

    /** Detaches the Raft node, which the caller must close. */
    void disable() {
        stopped = true;
        member = null;
        leader = false;
    }

    /** Stops and detaches the Raft node. */
    void stop() {
        stopped = true;
        RaftMember node = member;
        if (node != null) {
            node.stop();
        }
        member = null;
    }
}
