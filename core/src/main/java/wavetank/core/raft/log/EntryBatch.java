package wavetank.core.raft.log;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** The entries of one append entry: at most 65,535. Immutable, shared by all logs that hold it. An operation that travels alone is its own batch, and costs no other object. */
public sealed interface EntryBatch permits Operation, EntryArray {
    /** A heartbeat's. */
    EntryBatch EMPTY = new EntryArray(new Entry[0]);

    static EntryBatch of(Entry entry) {
        return entry instanceof Operation operation ? operation : new EntryArray(new Entry[] {entry});
    }

    static EntryBatch of(List<? extends Entry> entries) {
        return entries.size() == 1 ? of(entries.get(0)) : new EntryArray(entries.toArray(new Entry[0]));
    }

    /** Those of a buffer from {@code from} to before {@code to}, copied. */
    static EntryBatch copyOf(Entry[] buffer, int from, int to) {
        return to - from == 1 ? of(buffer[from]) : new EntryArray(Arrays.copyOfRange(buffer, from, to));
    }

    int entryCount();

    Entry entry(int i);

    /** Bytes of the append entry that carries these entries. */
    int encodedSize();

    /** Whether all entries are operations, so that a commit has nothing to do with them. */
    boolean operationsOnly();

    /** Gives the operations of the layer above, in order. */
    void forEachOperation(Consumer<Operation> action);

    /** Whether one of them adds a peer. */
    boolean addsPeers();

    /** A peer set after those that add or remove a peer. */
    long applyMembershipChanges(long peers);

    /** How many of them add or remove a peer. */
    int membershipChangeCount();
}
