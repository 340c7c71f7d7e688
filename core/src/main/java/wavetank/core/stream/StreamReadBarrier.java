package wavetank.core.stream;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftMember;

/**
 * What one replica looks up for others. Real servers do so at once; in the textbook only a leader does, when its log has confirmed that it leads still (Raft §8).
 */
final class StreamReadBarrier {
    /** By number of the {@link StreamOp.ReadBarrier} in the log; looked up only. */
    private final Long2ObjectOpenHashMap<Runnable> pendingReads = new Long2ObjectOpenHashMap<>(1);

    /** In which the numbers were given. */
    private long term;

    private long lastReadId;

    /** {@code raft}: null when the replica is alone; {@code leaderTerm}: in which it leads, if it does. */
    void read(@Nullable RaftMember raft, boolean isLeader, long leaderTerm, Runnable callback) {
        if (raft == null || !raft.view().profile().confirmsReads()) {
            callback.run();
        } else if (isLeader) {
            if (term != leaderTerm) {
                pendingReads.clear();
                term = leaderTerm;
            }
            pendingReads.put(++lastReadId, callback);
            raft.propose(term, new StreamOp.ReadBarrier(term, lastReadId));
        }
    }

    /** That is committed, and all that was committed before the question is applied. */
    void onConfirmed(StreamOp.ReadBarrier confirm) {
        @Nullable Runnable callback = confirm.term() == term ? pendingReads.remove(confirm.readId()) : null;
        if (callback != null) {
            callback.run();
        }
    }
}
