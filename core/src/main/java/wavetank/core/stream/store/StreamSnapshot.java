package wavetank.core.stream.store;

import java.util.List;
import wavetank.core.raft.log.StateSnapshot;

/**
 * The Raft snapshot of a stream, which holds its state but not its messages.
 *
 * @param clfs number of committed messages that were rejected and consumed no sequence
 * @param deleted deleted sequences between the first and the last
 */
public record StreamSnapshot(long messages, long bytes, long firstSeq, long lastSeq, long clfs, List<Long> deleted)
        implements StateSnapshot {
    /** Returns the approximate encoded size in bytes. The 8 bytes of an empty stream were measured on nats-server. */
    @Override
    public int size() {
        return messages == 0 && lastSeq == 0 ? 8 : 30 + 2 * deleted.size();
    }
}
