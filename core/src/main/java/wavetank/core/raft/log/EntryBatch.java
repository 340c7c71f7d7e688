package wavetank.core.raft.log;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The entries carried by one Raft append message (an "append entry" in NATS), at most 65,535. A batch occupies one log
 * index, is immutable and is shared by all logs that contain it. A single {@link Operation} is its own batch, which
 * avoids an allocation.
 */
public sealed interface EntryBatch permits Operation, EntryArray {
    /** The empty batch of a heartbeat. */
    EntryBatch EMPTY = new EntryArray(new Entry[0]);

    static EntryBatch of(Entry entry) {
        return entry instanceof Operation operation ? operation : new EntryArray(new Entry[] {entry});
    }

    static EntryBatch of(List<? extends Entry> entries) {
        return entries.size() == 1 ? of(entries.get(0)) : new EntryArray(entries.toArray(new Entry[0]));
    }

    /** Returns a batch with a copy of the entries from {@code from} (inclusive) to {@code to} (exclusive). */
    static EntryBatch copyOf(Entry[] buffer, int from, int to) {
        return to - from == 1 ? of(buffer[from]) : new EntryArray(Arrays.copyOfRange(buffer, from, to));
    }

    int entryCount();

    Entry entry(int i);

    /** Returns the encoded size in bytes of the append entry that carries this batch. */
    int encodedSize();

    /** Returns the size in bytes of the entries' data, without any framing. */
    int dataSize();

    /** Returns whether the batch contains no Raft control entries. */
    boolean operationsOnly();

    /** Passes each state machine operation to {@code action}, in order. */
    void forEachOperation(Consumer<Operation> action);

    /** Returns whether the batch contains an {@link Entry.AddPeer}. */
    boolean addsPeers();

    /** Returns the peer set that results from applying the batch's additions and removals to {@code peers}. */
    long applyMembershipChanges(long peers);

    /** Returns the number of entries that add or remove a peer. */
    int membershipChangeCount();
}
