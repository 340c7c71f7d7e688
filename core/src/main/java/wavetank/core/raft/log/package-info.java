/**
 * The replicated log: entry types, entry batches and the in-memory {@link wavetank.core.raft.log.RaftLog}. This is the
 * lowest Raft package and depends only on the kernel.
 */
@NullMarked
package wavetank.core.raft.log;

import org.jspecify.annotations.NullMarked;
