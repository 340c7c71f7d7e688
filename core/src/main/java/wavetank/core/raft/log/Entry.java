package wavetank.core.raft.log;

/**
 * One immutable entry within an append entry (NATS {@code Entry}): a state machine {@link Operation} or a Raft control
 * entry.
 */
public sealed interface Entry
        permits Operation, Entry.PeerState, Entry.AddPeer, Entry.RemovePeer, Entry.LeaderTransfer, Entry.Snapshot {
    /** Returns the encoded size of the data in bytes, excluding the length and type prefix. */
    int size();

    /** The complete peer set and the cluster size. A new leader appends one as its first entry. */
    record PeerState(long peers, int clusterSize) implements Entry {
        @Override
        public int size() {
            return 10 + 8 * Long.bitCount(peers);
        }
    }

    /** Adds {@code peer} to the group. */
    record AddPeer(int peer) implements Entry {
        @Override
        public int size() {
            return 8;
        }
    }

    /** Removes {@code peer} from the group. */
    record RemovePeer(int peer) implements Entry {
        @Override
        public int size() {
            return 8;
        }
    }

    /** Instructs {@code peer} to start an election immediately. */
    record LeaderTransfer(int peer) implements Entry {
        @Override
        public int size() {
            return 8;
        }
    }

    /** A state machine snapshot sent as an entry. */
    record Snapshot(StateSnapshot state) implements Entry {
        @Override
        public int size() {
            return state.size();
        }
    }
}
