package wavetank.core.raft.log;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.PeerSets;

/** Array-backed batch, used for everything except a single {@link Operation}. */
final class EntryArray implements EntryBatch {
    /** Bytes preceding each entry: length (4) and type (1). */
    private static final int ENTRY_OVERHEAD = 5;

    /** Header bytes (42: leader, term, commit, previous term, previous index and count) plus a 1-byte trailing term. */
    private static final int OVERHEAD = 43;

    private static final int MAX_ENTRIES = 65_535;

    private final Entry[] entries;

    /** Cached array length, so that reading the count does not have to load the array. */
    private final char count;

    private final int encodedSize;

    private final boolean operationsOnly;

    EntryArray(Entry[] entries) {
        this.entries = entries;
        assert entries.length <= MAX_ENTRIES : entries.length;
        this.count = (char) entries.length;
        int size = framingSize(count);
        boolean allOperations = true;
        for (Entry entry : entries) {
            size += entry.size();
            allOperations &= entry instanceof Operation;
        }
        this.encodedSize = size;
        this.operationsOnly = allOperations;
    }

    /** Returns the size in bytes of an append entry with that many entries, excluding their data. */
    static int framingSize(int entries) {
        return OVERHEAD + ENTRY_OVERHEAD * entries;
    }

    @Override
    public int entryCount() {
        return count;
    }

    @Override
    public Entry entry(int i) {
        return entries[i];
    }

    @Override
    public int dataSize() {
        return encodedSize - framingSize(count);
    }

    @Override
    public boolean operationsOnly() {
        return operationsOnly;
    }

    @Override
    public void forEachOperation(Consumer<Operation> action) {
        for (Entry entry : entries) {
            if (entry instanceof Operation operation) {
                action.accept(operation);
            }
        }
    }

    @Override
    public boolean addsPeers() {
        boolean adds = false;
        for (int i = 0; i < entries.length && !operationsOnly; i++) {
            adds |= entries[i] instanceof Entry.AddPeer;
        }
        return adds;
    }

    @Override
    public long applyMembershipChanges(long peers) {
        long changed = peers;
        for (int i = 0; i < entries.length && !operationsOnly; i++) {
            if (entries[i] instanceof Entry.AddPeer add) {
                changed |= PeerSets.of(add.peer());
            } else if (entries[i] instanceof Entry.RemovePeer remove) {
                changed &= ~PeerSets.of(remove.peer());
            }
        }
        return changed;
    }

    @Override
    public int membershipChangeCount() {
        int changes = 0;
        for (int i = 0; i < entries.length && !operationsOnly; i++) {
            changes += entries[i] instanceof Entry.AddPeer || entries[i] instanceof Entry.RemovePeer ? 1 : 0;
        }
        return changes;
    }

    @Override
    public int encodedSize() {
        return encodedSize;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EntryArray that && Arrays.equals(entries, that.entries);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(entries);
    }

    @Override
    public String toString() {
        return Arrays.toString(entries);
    }
}
