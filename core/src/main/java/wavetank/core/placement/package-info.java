/**
 * Replica placement. {@link wavetank.core.placement.PeerSelector} is a pure function from a request and a view of the
 * servers to a peer list or a placement error (NATS {@code selectPeerGroup}).
 */
@NullMarked
package wavetank.core.placement;

import org.jspecify.annotations.NullMarked;
