package wavetank.sim.check.jetstream;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;

/**
 * Tracks the entries that a replica is currently applying. If a response belongs to one of these entries, its operation
 * is known to be committed.
 */
final class ApplyTracker {
    private int server = RaftView.NO_PEER;
    private @Nullable StateMachine stateMachine;
    private @Nullable EntryBatch entries;

    /**
     * Position in the batch at which the next search starts. Responses are sent in entry order, so each search resumes
     * at the previous match.
     */
    private int searchStart;

    void begin(RaftView view, long index, EntryBatch batch, StateMachine replica) {
        assert index <= view.commit() : index + " > " + view.commit();
        server = view.self();
        stateMachine = replica;
        entries = batch;
        searchStart = 0;
    }

    /**
     * Marks the current batch as applied and returns its state machine, or null if the given server was not applying a
     * batch.
     */
    @Nullable
    StateMachine end(int serverIndex) {
        StateMachine replica = serverIndex == server ? stateMachine : null;
        stateMachine = null;
        return replica;
    }

    /** Returns whether the server is applying an operation that satisfies the predicate. */
    boolean isApplying(int serverIndex, Predicate<Operation> matcher) {
        EntryBatch batch = entries;
        if (batch == null || serverIndex != server) {
            return false;
        }
        for (int i = 0; i < batch.entryCount(); i++) {
            int index = (searchStart + i) % batch.entryCount();
            if (batch.entry(index) instanceof Operation command && matcher.test(command)) {
                searchStart = index;
                return true;
            }
        }
        return false;
    }
}
