package wavetank.core.raft.log;

import java.util.function.Consumer;

/**
 * An immutable state machine command that is replicated through the log (NATS {@code EntryNormal}). Raft reads only its
 * {@link #size}. An operation is also a batch that contains just itself.
 */
public non-sealed interface Operation extends Entry, EntryBatch {
    @Override
    default int entryCount() {
        return 1;
    }

    @Override
    default Entry entry(int i) {
        assert i == 0 : i;
        return this;
    }

    @Override
    default int encodedSize() {
        return EntryArray.framingSize(1) + size();
    }

    @Override
    default int dataSize() {
        return size();
    }

    @Override
    default boolean operationsOnly() {
        return true;
    }

    @Override
    default void forEachOperation(Consumer<Operation> action) {
        action.accept(this);
    }

    @Override
    default boolean addsPeers() {
        return false;
    }

    @Override
    default long applyMembershipChanges(long peers) {
        return peers;
    }

    @Override
    default int membershipChangeCount() {
        return 0;
    }
}
