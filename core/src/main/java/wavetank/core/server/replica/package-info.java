/**
 * The stream and consumer replicas on one server. {@link wavetank.core.server.replica.ReplicaRegistry} holds them, and
 * {@link wavetank.core.server.replica.StreamManager} and {@link wavetank.core.server.replica.ConsumerManager} create,
 * update and remove them. The package reaches the meta group only through
 * {@link wavetank.core.server.replica.MetaProposer} and {@link wavetank.core.server.replica.AssignmentFailureListener}.
 */
@NullMarked
package wavetank.core.server.replica;

import org.jspecify.annotations.NullMarked;
