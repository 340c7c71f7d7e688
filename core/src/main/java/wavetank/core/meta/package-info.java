/**
 * The meta group's data model: which streams and consumers exist and which servers hold them.
 * {@link wavetank.core.meta.MetaState} is the replicated state and {@link wavetank.core.meta.MetaEntry} a log
 * operation. {@link wavetank.core.meta.StreamPlanner}, {@link wavetank.core.meta.ConsumerPlanner} and
 * {@link wavetank.core.meta.PeerRemover} compute the entries that the leader proposes.
 * {@link wavetank.core.meta.ReassignmentPolicy} defines how an asset changes its servers.
 */
@NullMarked
package wavetank.core.meta;

import org.jspecify.annotations.NullMarked;
