package wavetank.sim.check;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.Operation;
import wavetank.core.raft.RaftDriver;
import wavetank.core.raft.RaftView;

/** What a replica is applying at the moment. What its server says meanwhile of an operation may only be of one of these: they are committed. */
final class Applying {
    private int server = RaftView.NOBODY;
    private @Nullable RaftDriver driver;
    private @Nullable EntryBatch entries;

    /** Operations are spoken of in their order. */
    private int next;

    void begin(RaftView view, long index, EntryBatch batch, RaftDriver replica) {
        assert index <= view.commit() : index + " > " + view.commit();
        server = view.self();
        driver = replica;
        entries = batch;
        next = 0;
    }

    /** The replica has applied it; which one that was, or null: it was none on that server. */
    @Nullable
    RaftDriver end(int where) {
        RaftDriver replica = where == server ? driver : null;
        driver = null;
        return replica;
    }

    /** Whether that server is applying an operation that is meant. */
    boolean has(int speaker, Predicate<Operation> meant) {
        EntryBatch batch = entries;
        if (batch == null || speaker != server) {
            return false;
        }
        for (int i = 0; i < batch.entryCount(); i++) {
            int at = (next + i) % batch.entryCount();
            if (batch.entry(at) instanceof Operation command && meant.test(command)) {
                next = at;
                return true;
            }
        }
        return false;
    }
}
