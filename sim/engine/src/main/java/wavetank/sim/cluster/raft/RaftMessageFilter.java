package wavetank.sim.cluster.raft;

import wavetank.core.raft.Message;

/** Decides which Raft messages are dropped, for protocol tests and lossy network models. */
@FunctionalInterface
public interface RaftMessageFilter {
    /** Returns whether to drop a message that is being sent. The message is pooled and valid only during this call. */
    boolean shouldDrop(long now, Message message);
}
