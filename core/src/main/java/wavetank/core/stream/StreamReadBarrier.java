package wavetank.core.stream;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftMember;

/**
 * The leadership check before a read from a stream replica. nats-server has none and serves reads immediately. In the
 * {@code textbook} profile, only the leader serves them, after a committed log entry confirms its leadership (Raft §8).
 */
final class StreamReadBarrier {
    /** Pending reads by the id in their {@link StreamOp.ReadBarrier}; never iterated. */
    private final Long2ObjectOpenHashMap<Runnable> pendingReads = new Long2ObjectOpenHashMap<>(1);

    /** The term in which the pending reads were proposed. */
    private long term;

    private long lastReadId;

    /**
     * Runs the read immediately, unless the profile requires a leadership check. In that case, a leader runs the read
     * once its leadership is confirmed, and a follower drops it. {@code raft} is null for an unreplicated stream.
     */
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

    /** Runs the read for a committed barrier. Every entry committed before the read arrived has now been applied. */
    void onConfirmed(StreamOp.ReadBarrier barrier) {
        @Nullable Runnable callback = barrier.term() == term ? pendingReads.remove(barrier.readId()) : null;
        if (callback != null) {
            callback.run();
        }
    }
}
