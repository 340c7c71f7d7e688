package wavetank.sim.check.jetstream;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;

/** What a replica is applying at the moment. What its server says meanwhile of an operation may only be of one of these: they are committed. */
final class ApplyTracker {
    private int server = RaftView.NO_PEER;
    private @Nullable StateMachine stateMachine;
    private @Nullable EntryBatch entries;

    /** Operations are spoken of in their order. */
    private int next;

    void begin(RaftView view, long index, EntryBatch batch, StateMachine replica) {
        assert index <= view.commit() : index + " > " + view.commit();
        server = view.self();
        stateMachine = replica;
        entries = batch;
        next = 0;
    }

    /** The replica has applied it; which one that was, or null: it was none on that server. */
    @Nullable
    StateMachine end(int serverIndex) {
        StateMachine replica = serverIndex == server ? stateMachine : null;
        stateMachine = null;
        return replica;
    }

    /** Whether that server is applying an operation that is meant. */
    boolean isApplying(int serverIndex, Predicate<Operation> matcher) {
        EntryBatch batch = entries;
        if (batch == null || serverIndex != server) {
            return false;
        }
        for (int i = 0; i < batch.entryCount(); i++) {
            int index = (next + i) % batch.entryCount();
            if (batch.entry(index) instanceof Operation command && matcher.test(command)) {
                next = index;
                return true;
            }
        }
        return false;
    }
}
