/**
 * A member's persistent state ({@link wavetank.core.raft.storage.RaftStorage}) and the model of the disk below it: sync
 * timing, power failures, write errors and file corruption. The stream and consumer stores use the same disk model.
 */
@NullMarked
package wavetank.core.raft.storage;

import org.jspecify.annotations.NullMarked;
