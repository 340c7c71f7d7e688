/**
 * Replication for mirrors and sources. On the leader of the target stream, one
 * {@link wavetank.core.source.SourceReplicator} per origin requests a consumer. The origin's leader creates it in its
 * {@link wavetank.core.source.DirectConsumerManager}. The two sides exchange
 * {@link wavetank.core.source.SourceMessage}s over a transport that the server provides.
 */
@NullMarked
package wavetank.core.source;

import org.jspecify.annotations.NullMarked;
