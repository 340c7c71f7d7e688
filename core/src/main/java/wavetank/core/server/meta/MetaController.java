package wavetank.core.server.meta;

import static wavetank.core.kernel.Micros.SECOND;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.InflightTracker;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaSnapshot;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.PeerRemover;
import wavetank.core.meta.ReplicaHandoff;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftHost;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.replica.StreamManager;

/**
 * State machine of this server's meta group node (NATS {@code monitorCluster}). It applies committed assignments and,
 * on the leader, proposes new ones.
 */
public final class MetaController implements StateMachine {
    public static final String GROUP = "_meta_";

    /** A stream older than this is not removed when one member fails to create it. */
    private static final long REJECTION_WINDOW_MILLIS = 5_000;

    private static final long ORPHAN_CHECK_AFTER = 30 * SECOND;

    /** Time that a new meta node has to find a leader before it is reported as leaderless. */
    private static final long LEADERLESS_GRACE = 10 * SECOND;

    /** Time that a meta leader waits for the leadership transfer before it disables JetStream. */
    private static final long TRANSFER_TIME = 2 * SECOND;

    private final ServerContext env;
    private final ServerRuntime runtime;
    private final ServerSpec spec;
    private final ServerDirectory directory;
    private final NodeRegistry nodes;
    private final StreamManager streamManager;
    private final StreamManager.ReplicaHost server;
    private final MetaState state;
    private final InflightTracker inflight;
    private final ServerDrainer drainer;
    private final MetaReadBarrier readBarrier;
    private final MetaSnapshotter snapshots;
    private final AssignmentReconciler reconciler;
    private final AssignmentApplier applier;

    private @Nullable RaftMember member;
    private @Nullable PeerRemover remover;
    private boolean leader;
    private long term;
    private boolean recovering = true;
    private boolean stopped;
    private Inbox pendingRemoval = Inbox.NONE;
    private int removalPeer = RaftView.NO_PEER;

    public MetaController(
            StreamManager.ReplicaHost server,
            ServerSpec spec,
            ServerDirectory directory,
            NodeRegistry nodes,
            MetaState state,
            StreamManager streamManager) {
        this.server = server;
        this.env = server.env();
        this.runtime = server.world();
        this.spec = spec;
        this.directory = directory;
        this.nodes = nodes;
        this.state = state;
        this.streamManager = streamManager;
        this.inflight = new InflightTracker(state);
        this.drainer = new ServerDrainer(env, this);
        this.readBarrier = new MetaReadBarrier(env, this);
        this.snapshots = new MetaSnapshotter(env, spec, this);
        this.reconciler = new AssignmentReconciler(server, state, streamManager);
        this.applier = new AssignmentApplier(server, this, streamManager);
    }

    /** Joins the meta group, recovering its state from disk or bootstrapping a new group. */
    public void start(PeerRemover newRemover) {
        remover = newRemover;
        boolean bootstrap = !runtime.hasStorage(GROUP);
        runtime.log(
                LogLevel.INFO, bootstrap ? "JetStream cluster bootstrapping" : "JetStream cluster recovering state");
        RaftHost.MemberConfig start =
                new RaftHost.MemberConfig(GROUP, 1L << spec.index(), spec.expectedMetaSize(), true, true, false, false);
        RaftMember started = runtime.startMember(start, this);
        member = started;
        if (!spec.isClustered()) {
            started.campaignImmediately(); // a real standalone server has no meta group and serves immediately
        } else if (bootstrap) {
            started.campaign();
        }
        snapshots.start();
    }

    // ---- state

    /** Returns the Raft node, or null once JetStream is disabled on this server. */
    public @Nullable RaftMember memberOrNull() {
        return member;
    }

    public RaftMember member() {
        assert member != null : spec.name() + " is out of the meta group";
        return member;
    }

    public String cluster() {
        return spec.cluster();
    }

    public boolean isLeader() {
        return leader;
    }

    public MetaState state() {
        return state;
    }

    public InflightTracker inflight() {
        return inflight;
    }

    public boolean isRecovering() {
        return recovering;
    }

    /** Returns whether JetStream is disabled or the server is stopping. */
    boolean hasStopped() {
        return stopped;
    }

    public MetaSnapshotter snapshots() {
        return snapshots;
    }

    /** Returns whether the node knows no leader although it has had time to find one (NATS {@code isLeaderless}). */
    public boolean isLeaderless() {
        RaftMember meta = member;
        return meta != null
                && meta.view().leader() == RaftView.NO_PEER
                && env.now() - meta.view().startedAt() > LEADERLESS_GRACE;
    }

    // ---- proposing

    /** Proposes entries in the current leader term and tracks them as in flight. */
    public void propose(List<MetaEntry> entries) {
        for (MetaEntry entry : entries) {
            if (member().propose(term, entry)) {
                inflight.onProposed(entry);
            }
        }
    }

    /** Forwards an entry to the current meta leader. It may be lost. */
    public void forward(MetaEntry entry) {
        RaftMember meta = member;
        if (meta != null) {
            meta.forward(entry);
        }
    }

    /** Starts removing a server from the cluster. The response is sent when the removal commits. */
    public MembershipResult removePeer(int peer, Inbox reply) {
        if (member().view().profile().changesPeersOnlyThroughLog() && drainer.hasReplicas(peer)) {
            drainer.begin(peer, reply);
            return MembershipResult.PROPOSED;
        }
        return removeMember(peer, reply);
    }

    /** Proposes the removal of a server from the meta group, whether or not it has replicas. */
    MembershipResult removeMember(int peer, Inbox reply) {
        MembershipResult result = member().proposeRemovePeer(peer, nodes.online());
        if (result == MembershipResult.PROPOSED) {
            pendingRemoval = reply;
            removalPeer = peer;
        }
        return result;
    }

    public MetaReadBarrier readBarrier() {
        return readBarrier;
    }

    ServerDrainer drainer() {
        return drainer;
    }

    public boolean isRemovalPending() {
        return removalPeer != RaftView.NO_PEER;
    }

    // ---- applying

    @Override
    public void apply(long now, long index, EntryBatch entries) {
        boolean membershipChanged = false;
        snapshots.onBatchCommitted(entries);
        for (int i = 0; i < entries.entryCount() && !stopped; i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Operation operation) {
                inflight.onApplied((MetaEntry) operation);
                applier.apply(resolve((MetaEntry) operation));
            } else if (entry instanceof Entry.AddPeer add) {
                membershipChanged = true;
                onPeerAdded(add.peer());
            } else if (entry instanceof Entry.RemovePeer remove) {
                membershipChanged = true;
                onPeerRemoved(remove.peer());
            }
        }
        if (!stopped) {
            snapshots.onBatchApplied(now, membershipChanged);
        }
    }

    private MetaEntry resolve(MetaEntry entry) {
        return member().view().profile().changesPeersOnlyThroughLog() ? ReplicaHandoff.resolve(state, entry) : entry;
    }

    public boolean isOffline(long peers) {
        return (peers & nodes.online()) == 0;
    }

    /**
     * Handles a member's failure to create an asset. A new stream is removed again; a consumer stays assigned.
     *
     * @return whether the client should get an error response, which is false if the stream has already been
     *     removed
     */
    public boolean onAssignmentRejected(SystemMessage.AssignmentFailed failed) {
        if (!failed.consumer().isEmpty()) {
            runtime.log(
                    LogLevel.WARN,
                    "Consumer assignment for '" + failed.account() + " > " + failed.stream() + " > " + failed.consumer()
                            + "' rejected by assigned member: " + failed.error());
            return true;
        }
        StreamAssignment stream = inflight.stream(failed.account(), failed.stream());
        if (stream == null) {
            return false;
        }
        long age = Duration.between(stream.created(), env.clock().at(env.now())).toMillis();
        if (!failed.update() && age < REJECTION_WINDOW_MILLIS) {
            runtime.log(
                    LogLevel.WARN,
                    "Stream assignment for '" + failed.account() + " > " + failed.stream()
                            + "' rejected by assigned member: " + failed.error().description());
            propose(List.of(new MetaEntry.RemoveStream(stream.client(), failed.stream(), Inbox.NONE)));
        }
        return true;
    }

    // ---- membership

    /**
     * Adds a new server to under-replicated streams that were requested from its cluster (NATS {@code processAddPeer}).
     */
    private void onPeerAdded(int peer) {
        NodeInfo node = nodes.get(peer);
        if (!leader || recovering || node == null) {
            return;
        }
        for (StreamAssignment stream : state.streams()) {
            boolean underReplicated =
                    stream.group().peers().size() < stream.config().numReplicas();
            if (underReplicated
                    && stream.client().cluster().equals(node.cluster())
                    && !stream.group().isMember(peer)) {
                propose(withAddedPeer(stream, peer));
            }
        }
    }

    private List<MetaEntry> withAddedPeer(StreamAssignment stream, int peer) {
        List<Integer> peers = new ArrayList<>(stream.group().peers());
        peers.add(peer);
        List<MetaEntry> entries = new ArrayList<>();
        entries.add(new MetaEntry.AssignStream(
                stream.withGroup(stream.group().withPeers(peers)).withRequest(stream.client(), Inbox.NONE)));
        for (ConsumerAssignment consumer : state.consumers(stream.account(), stream.name())) {
            if (consumer.config().isDurable() || consumer.group().isReplicated()) {
                entries.add(new MetaEntry.AssignConsumer(
                        consumer.withGroup(consumer.group().withPeers(peers))
                                .withRequest(consumer.client(), Inbox.NONE)));
            }
        }
        return entries;
    }

    /** Applies a committed removal: the removed server disables JetStream, and the leader reassigns its streams. */
    private void onPeerRemoved(int peer) {
        if (recovering) {
            return;
        }
        if (peer == removalPeer) {
            server.respond("$SYS", pendingRemoval, new ApiResponse.Success("meta_server_remove_response"));
            pendingRemoval = Inbox.NONE;
            removalPeer = RaftView.NO_PEER;
        }
        if (peer == spec.index()) {
            disable();
        } else if (leader) {
            remapStreamsOf(peer);
        }
    }

    PeerRemover remover() {
        PeerRemover existing = remover;
        assert existing != null : spec.name();
        return existing;
    }

    private void remapStreamsOf(int peer) {
        for (StreamAssignment stream : inflight.streamsOn(peer)) {
            remap(remover().remove(stream, peer), stream);
        }
    }

    /** Proposes a stream's new assignment after a peer removal, and returns whether a replacement peer was found. */
    public boolean remap(PeerRemover.Remap remap, StreamAssignment stream) {
        if (!remap.replaced()) {
            runtime.log(
                    LogLevel.WARN,
                    "JetStream cluster could not replace peer for stream '" + stream.account() + " > " + stream.name()
                            + "'");
        }
        propose(remap.entries());
        return remap.replaced();
    }

    /**
     * Disables JetStream because this server was removed. The meta state is deleted and stream data is kept (NATS
     * {@code disableJetStream}).
     */
    private void disable() {
        runtime.log(LogLevel.ERROR, "JetStream being DISABLED, our server was removed from the cluster");
        server.advisories().serverRemoved();
        shutDownJetStream(member(), RaftMember::delete);
    }

    /**
     * Disables JetStream until the next restart because the disk is full. All state is kept (NATS
     * {@code handleOutOfSpace}).
     */
    public void outOfSpace(String stream) {
        RaftMember meta = member;
        if (meta != null) {
            String resourceKind = stream.isEmpty() ? "" : "File ";
            runtime.log(LogLevel.ERROR, "JetStream out of " + resourceKind + "resources, will be DISABLED");
            server.advisories().outOfStorage(stream);
            shutDownJetStream(meta, RaftMember::stop);
        }
    }

    @Override
    public void onClosed(long now) {
        streamManager.onMemberClosed("");
    }

    private void shutDownJetStream(RaftMember meta, Consumer<RaftMember> closeAction) {
        stopped = true;
        member = null;
        boolean wasLeader = leader;
        leader = false;
        if (wasLeader) {
            runtime.log(LogLevel.WARN, "JetStream initiating meta leader transfer");
            meta.stepDown(RaftView.NO_PEER, nodes.online());
        }
        env.scheduler().schedule(wasLeader ? TRANSFER_TIME : 0, () -> {
            streamManager.shutdown().disable();
            closeAction.accept(meta);
        });
    }

    // ---- recovery

    @Override
    public void applySnapshot(long now, RaftSnapshot snapshot) {
        MetaSnapshot received = (MetaSnapshot) snapshot.state();
        MetaState next = new MetaState();
        received.streams().forEach(next::put);
        received.consumers().forEach(next::put);
        for (StreamAssignment old : state.streams()) {
            if (next.stream(old.account(), old.name()) == null) {
                state.removeStream(old.account(), old.name());
            } else {
                removeMissingConsumers(old, next);
            }
        }
        received.streams().forEach(state::put);
        received.consumers().forEach(state::put);
        if (!recovering) {
            reconciler.reconcile();
            snapshots.snapshot(true);
        }
    }

    private void removeMissingConsumers(StreamAssignment stream, MetaState next) {
        for (ConsumerAssignment old : List.copyOf(state.consumers(stream.account(), stream.name()))) {
            if (next.consumer(old.account(), old.stream(), old.name()) == null) {
                state.removeConsumer(old.account(), old.stream(), old.name());
            }
        }
    }

    @Override
    public void onRecovered(long now) {
        finishRecovery();
        snapshots.snapshot(true);
        env.scheduler().schedule(ORPHAN_CHECK_AFTER, this::checkOrphans);
    }

    @Override
    public void onCatchupChange(long now, boolean active) {
        if (active) {
            recovering = true;
        } else if (recovering) {
            finishRecovery();
        }
    }

    private void finishRecovery() {
        recovering = false;
        if (!stopped) {
            reconciler.reconcile();
        }
    }

    /** Removes orphaned files if the meta node is healthy, and therefore knows all assignments. */
    private void checkOrphans() {
        RaftMember meta = member;
        if (!stopped && meta != null && !isLeaderless() && meta.view().isHealthy(env.now())) {
            reconciler.removeOrphans();
        }
    }

    // ---- leadership

    @Override
    public void onLeadershipChange(long now, boolean isLeader, long newTerm) {
        pendingRemoval = Inbox.NONE;
        removalPeer = RaftView.NO_PEER;
        drainer.clear();
        inflight.clear();
        leader = isLeader;
        term = newTerm;
        if (isLeader) {
            runtime.log(LogLevel.INFO, "Self is new JetStream cluster metadata leader");
            RaftView view = member().view();
            server.advisories().domainLeaderElected(directory.id(spec.index()), () -> server.infos()
                    .clusters()
                    .members(view));
            runtime.broadcast(new SystemMessage.StatszPing());
            snapshots.snapshot(false);
        } else {
            logNewLeader();
        }
    }

    private void logNewLeader() {
        RaftMember meta = member;
        int known = meta == null ? RaftView.NO_PEER : meta.view().leader();
        if (known == RaftView.NO_PEER) {
            runtime.log(LogLevel.INFO, "JetStream cluster no metadata leader");
            return;
        }
        NodeInfo node = nodes.get(known);
        runtime.log(
                LogLevel.INFO,
                node == null
                        ? "JetStream cluster new remote metadata leader"
                        : "JetStream cluster new metadata leader: " + directory.name(known) + "/" + node.cluster());
    }

    /** Steps down if this server is the meta leader. */
    public void yieldLeadership() {
        RaftMember meta = member;
        if (meta != null && leader) {
            meta.stepDown(RaftView.NO_PEER, nodes.online());
        }
    }

    /**
     * Transfers leadership, preferably to {@code successor}, and makes the node an observer. Returns whether it was the
     * leader.
     */
    public boolean transferLeadership(int successor) {
        RaftMember meta = member;
        if (meta == null) {
            return false;
        }
        boolean wasLeader = meta.view().isLeader();
        meta.stepDown(successor, nodes.online());
        meta.setObserver(true);
        return wasLeader;
    }

    public void stop() {
        stopped = true;
        RaftMember meta = member;
        if (meta != null) {
            meta.stop();
        }
        member = null;
    }
}
