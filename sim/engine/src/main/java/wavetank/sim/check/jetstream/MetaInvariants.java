package wavetank.sim.check.jetstream;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaSnapshot;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.server.ServerInspector;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.MetaGroupFaults;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.client.SimClient;

/**
 * Checks the invariants of the meta group's assignments: assignment agreement (M1), valid placement (M3), no
 * unrequested deletion (M5), and no resurrection of deleted streams (D4).
 */
final class MetaInvariants implements ClusterObserver {
    /** A server's assignments at one applied index. */
    private record ObservedState(int server, MetaSnapshot state) {}

    static final String META_GROUP = MetaGroupFaults.META;

    /** Number of states retained for comparison with other servers. */
    private static final int MAX_RETAINED_STATES = 64;

    /**
     * States are compared at every Nth index, where N is the number of streams divided by this constant, rounded down
     * to a power of two.
     */
    private static final int STREAMS_PER_SAMPLING_INTERVAL = 16;

    /**
     * Time after creation during which a stream is removed again if a member fails to create it (NATS
     * {@code processStreamAssignmentResults}).
     */
    private static final Duration ROLLBACK_WINDOW = Duration.ofSeconds(10);

    private final ReplicaLocator replicas;
    private final PlacementChecker placements;
    private final AssetViolationReporter reporter;
    private final TreeMap<Long, ObservedState> states = new TreeMap<>();

    /** The last applied index checked on each server. */
    private final long[] checkedIndexes;

    /** The assignments that result from applying each meta log entry observed so far exactly once. */
    private MetaState expectedState = new MetaState();

    private long lastIndex;

    private final DeletionRequests deletionRequests = new DeletionRequests();

    /** Deleted streams, by account, name and creation time. */
    private final Set<String> deletedStreams = new HashSet<>();

    MetaInvariants(ReplicaLocator replicas, PlacementChecker placements, AssetViolationReporter reporter) {
        this.replicas = replicas;
        this.placements = placements;
        this.reporter = reporter;
        this.checkedIndexes = new long[SimCluster.MAX_SERVERS];
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        deletionRequests.onRequest(client.account(), subject);
    }

    // ---- meta log

    @Override
    public void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {
        if (!group.equals(META_GROUP) || index <= lastIndex) {
            return;
        }
        boolean hasMissedEntries = index > lastIndex + 1;
        lastIndex = index;
        if (hasMissedEntries) {
            expectedState = copyAssignments(view.self());
        }
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof Operation operation) {
                applyEntry((MetaEntry) operation, view.self());
            } else if (entries.entry(i) instanceof Entry.RemovePeer remove) {
                placements.setRemoved(remove.peer(), true);
            } else if (entries.entry(i) instanceof Entry.AddPeer add) {
                placements.setRemoved(add.peer(), false);
            }
        }
    }

    private MetaState copyAssignments(int server) {
        MetaState copy = new MetaState();
        ServerInspector inspector = replicas.inspector(server);
        if (inspector != null) {
            inspector.assignments().streams().forEach(copy::put);
        }
        return copy;
    }

    private void applyEntry(MetaEntry entry, int server) {
        if (entry instanceof MetaEntry.AssignStream assign) {
            onAssigned(assign.assignment(), server);
        } else if (entry instanceof MetaEntry.UpdateStream update) {
            if (expectedState.stream(entry.account(), entry.stream()) != null) {
                onAssigned(update.assignment(), server);
            }
        } else if (entry instanceof MetaEntry.RemoveStream remove) {
            onRemoved(remove, server);
        }
    }

    /** Checks that the placement is valid (M3) and that a deleted stream does not reappear (D4). */
    private void onAssigned(StreamAssignment assignment, int server) {
        StreamAssignment before = expectedState.stream(assignment.account(), assignment.name());
        boolean isSameStream = before != null && before.created().equals(assignment.created());
        String placementError = placements.validate(isSameStream ? before : null, assignment);
        if (!placementError.isEmpty()) {
            reporter.report(
                    Invariant.M3,
                    META_GROUP,
                    List.of(),
                    server,
                    "a valid placement for stream " + assignment.name(),
                    placementError);
        }
        expectedState.put(assignment);
        if (deletedStreams.contains(identity(assignment))) {
            reporter.report(
                    Invariant.D4,
                    META_GROUP,
                    List.of(),
                    server,
                    "deleted stream " + assignment.name() + " stays deleted",
                    "the stream was assigned again");
        }
    }

    /** Checks that a client requested the deletion, or that it rolls back a recent failed creation (M5). */
    private void onRemoved(MetaEntry.RemoveStream remove, int server) {
        StreamAssignment deleted = expectedState.removeStream(remove.account(), remove.stream());
        if (deleted == null) {
            return;
        }
        deletedStreams.add(identity(deleted));
        if (!isDeletionRequested(deleted) && !isWithinRollbackWindow(deleted.created())) {
            reportUnrequestedDeletion(deleted, List.of(server), "the meta log deleted the stream");
        }
    }

    private boolean isDeletionRequested(StreamAssignment stream) {
        return deletionRequests.contains(stream.account(), stream.name());
    }

    private void reportUnrequestedDeletion(StreamAssignment stream, List<Integer> servers, String actual) {
        reporter.report(
                Invariant.M5,
                META_GROUP,
                List.of(),
                servers,
                1,
                "stream " + stream.name() + " exists, because no client requested its deletion",
                actual);
    }

    /**
     * Checks for unrequested deletions (M5) that have no log entry: streams that disappeared because the current meta
     * leader never received their assignment.
     */
    void checkFinalState() {
        MetaState actualState = replicas.assignments();
        for (StreamAssignment stream :
                replicas.hasMetaLeader() ? expectedState.streams() : List.<StreamAssignment>of()) {
            if (actualState.stream(stream.account(), stream.name()) == null && !isDeletionRequested(stream)) {
                reportUnrequestedDeletion(stream, List.of(), "the stream is missing from the assignments");
            }
        }
    }

    private boolean isWithinRollbackWindow(Instant created) {
        return created.plus(ROLLBACK_WINDOW).isAfter(placements.now());
    }

    private static String identity(StreamAssignment stream) {
        return stream.account() + " > " + stream.name() + " " + ApiTime.format(stream.created());
    }

    // ---- applied state

    /**
     * Checks that servers with the same applied index have the same assignments (M1). Removed servers are skipped,
     * because they stop partway through applying the entry that removes them.
     */
    @Override
    public void afterStep(long now, String group, RaftView view) {
        int server = view.self();
        boolean isRemoved = (view.peers() >>> server & 1) == 0;
        if (!group.equals(META_GROUP) || isRemoved || view.applied() == checkedIndexes[server]) {
            return;
        }
        checkedIndexes[server] = view.applied();
        ServerInspector inspector = replicas.inspector(server);
        if (inspector != null
                && reporter.isEnabled(Invariant.M1)
                && isComparisonDue(view.applied(), inspector.assignments())) {
            compare(view.applied(), server, inspector.assignments().snapshot());
        }
    }

    /**
     * Returns whether to compare states at this index. Large states are compared only at some indexes, which is
     * sufficient because a difference persists. The interval is a power of two so that all servers select the same
     * indexes.
     */
    private static boolean isComparisonDue(long index, MetaState state) {
        return index % Integer.highestOneBit(Math.max(1, state.size() / STREAMS_PER_SAMPLING_INTERVAL)) == 0;
    }

    private void compare(long index, int server, MetaSnapshot state) {
        @Nullable ObservedState observed = states.get(index);
        if (observed == null) {
            states.put(index, new ObservedState(server, state));
            if (states.size() > MAX_RETAINED_STATES) {
                states.pollFirstEntry();
            }
        } else if (!isSame(observed.state(), state)) {
            reporter.report(
                    Invariant.M1,
                    META_GROUP,
                    List.of(),
                    List.of(observed.server(), server),
                    1,
                    "equal assignments at index " + index + " of the meta log",
                    describeDifference(observed.state(), state));
        }
    }

    /**
     * Compares component by component, because the first call of a record's generated {@code equals} has a JVM linkage
     * cost that would slow down short runs.
     */
    private static boolean isSame(MetaSnapshot a, MetaSnapshot b) {
        return a.size() == b.size()
                && a.streams().equals(b.streams())
                && a.consumers().equals(b.consumers());
    }

    private static String describeDifference(MetaSnapshot a, MetaSnapshot b) {
        Map<String, Object> byName = new HashMap<>();
        a.streams().forEach(stream -> byName.put(identity(stream), stream));
        a.consumers().forEach(consumer -> byName.put(consumer.stream() + " > " + consumer.name(), consumer));
        for (StreamAssignment stream : b.streams()) {
            Object other = byName.get(identity(stream));
            if (!stream.equals(other)) {
                return other + " versus " + stream;
            }
        }
        for (var consumer : b.consumers()) {
            Object other = byName.get(consumer.stream() + " > " + consumer.name());
            if (!consumer.equals(other)) {
                return other + " versus " + consumer;
            }
        }
        return a.streams().size() + " streams, " + a.consumers().size() + " consumers versus "
                + b.streams().size() + " streams, " + b.consumers().size() + " consumers";
    }
}
