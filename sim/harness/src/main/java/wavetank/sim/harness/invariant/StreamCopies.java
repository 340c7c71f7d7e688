package wavetank.sim.harness.invariant;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.log.Operation;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.ServerInspector;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.StreamOp;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.GroupRef;

/**
 * The places from which a stream can read or recover its messages at one instant.
 *
 * <p>If the stream has a leader that can commit, only that leader's store counts, because NATS never repairs a leader
 * from its followers. Otherwise any replica may become the leader, so the readable part of each replica's store counts,
 * whether its server is running or not, and so do the Raft log entries that the replica has yet to store. Files that a
 * server will delete because the stream is no longer assigned to it do not count.
 */
final class StreamCopies {
    /** The files of one replica. */
    private static final class Replica {
        private final SimServer server;
        private final ServerDisk.StreamFiles files;
        private final LongPredicate isUnreadable;

        /** The highest proposed sequence in the Raft log, by timestamp. It is built on demand and never iterated. */
        private @Nullable Long2LongMap loggedSeqs;

        Replica(SimServer server, ServerDisk.StreamFiles files) {
            this.server = server;
            this.files = files;
            this.isUnreadable = server.isRunning() ? seq -> false : files.unreadableSequences();
        }

        boolean has(long seq, long timestamp) {
            if (stores(files.store(), seq, timestamp) && !isUnreadable.test(seq)) {
                return true;
            }
            // A replay skips the sequences that the store has passed. A message's proposed sequence is higher than its
            // final one if an earlier message was rejected when it was applied.
            long lastSeq = files.store().lastSeq();
            boolean isReplayed = seq > lastSeq || (isUnreadable.test(seq) && isUnreadable.test(lastSeq));
            return isReplayed && loggedSeqs().get(timestamp) >= seq;
        }

        private Long2LongMap loggedSeqs() {
            if (loggedSeqs == null) {
                Long2LongMap seqs = new Long2LongOpenHashMap();
                server.forEachLoggedOperation(files.identity().group(), operation -> index(operation, seqs));
                loggedSeqs = seqs;
            }
            return loggedSeqs;
        }

        private static void index(Operation operation, Long2LongMap seqs) {
            if (operation instanceof StreamOp.Batch batch) {
                batch.messages().forEach(message -> index(message, seqs));
            } else if (operation instanceof StreamOp.Message op) {
                seqs.put(
                        op.timeMicros(),
                        Math.max(seqs.get(op.timeMicros()), op.message().seq()));
            }
        }
    }

    private final ClusterInspector inspector;
    private final String account;
    private final String stream;

    /** The assignments, or null if no meta leader can commit, in which case any server's view may be out of date. */
    private final @Nullable MetaState assignments;

    /** The replicas that lead the stream and can commit. There are several only if the group has split. */
    private final List<Replica> leaders = new ArrayList<>(1);

    private final List<Replica> replicas = new ArrayList<>();

    StreamCopies(RunContext context, String account, String stream) {
        this.inspector = context.inspector();
        this.account = account;
        this.stream = stream;
        this.assignments = inspector
                .committingLeader(new GroupRef.Meta())
                .map(SimServer::inspectorOrNull)
                .map(ServerInspector::assignments)
                .orElse(null);
        for (SimServer server : context.cluster().servers()) {
            ServerDisk.StreamFiles files = server.streamFiles(account, stream);
            if (files != null && (isAssigned(server, files) || isHosted(server))) {
                Replica replica = new Replica(server, files);
                replicas.add(replica);
                if (isWorkingLeader(server, files)) {
                    leaders.add(replica);
                }
            }
        }
    }

    /** Returns whether the stream has a leader that can commit, so that it serves all recoverable messages. */
    boolean hasLeader() {
        return !leaders.isEmpty();
    }

    /**
     * Returns whether the stream has the message or can get it back.
     *
     * @param isOverwritten whether another message has since been acknowledged with the same sequence
     */
    boolean isRecoverable(long seq, long timestamp, boolean isOverwritten) {
        for (Replica leader : leaders) {
            if (stores(leader.files.store(), seq, timestamp)) {
                return true;
            }
        }
        return !hasLeader() && !isOverwritten && replicas.stream().anyMatch(replica -> replica.has(seq, timestamp));
    }

    /** Returns a clause that says why messages are not recoverable. */
    String describeLoss() {
        if (hasLeader()) {
            return "missing or overwritten on the leader, "
                    + leaders.get(0).server.name();
        }
        return assignments != null && assignments.stream(account, stream) == null
                ? "the stream no longer exists"
                : "missing or overwritten on every replica";
    }

    private static boolean stores(StreamStore store, long seq, long timestamp) {
        StoredMessage message = store.get(seq);
        return message != null && message.timeMicros() == timestamp;
    }

    /** Returns whether the files belong to a current replica, or whether that cannot be ruled out. */
    private boolean isAssigned(SimServer server, ServerDisk.StreamFiles files) {
        if (assignments == null) {
            return true;
        }
        StreamAssignment assignment = assignments.stream(account, stream);
        return assignment != null
                && assignment.group().hasReplicaOn(server.index())
                && !assignment.identity().isDifferentAsset(files.identity());
    }

    /** Returns whether the server, even if it is paused, still runs a replica from which others can catch up. */
    private boolean isHosted(SimServer server) {
        JetStreamServer process = server.serverOrNull();
        return process != null && process.inspector().stream(account, stream) != null;
    }

    private boolean isWorkingLeader(SimServer server, ServerDisk.StreamFiles files) {
        ServerInspector process = server.inspectorOrNull();
        StreamNode node = process == null ? null : process.stream(account, stream);
        return node != null
                && !node.isCatchingUp()
                && !node.isHalted()
                && (node.memberOrNull() != null || isAssigned(server, files))
                && inspector.isCommittingLeader(server, new GroupRef.Stream(GroupRef.qualify(account, stream)));
    }
}
