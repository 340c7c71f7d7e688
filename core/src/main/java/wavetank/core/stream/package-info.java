/**
 * Stream replicas. {@link wavetank.core.stream.StreamNode} is the state machine of a stream's Raft group: it validates
 * and proposes published messages while it is the leader, and applies committed entries to a
 * {@link wavetank.core.stream.store.StreamStore}. {@link wavetank.core.stream.DirectGetHandler} serves reads from a
 * single replica. Placement and API handling belong to higher packages.
 */
@NullMarked
package wavetank.core.stream;

import org.jspecify.annotations.NullMarked;
