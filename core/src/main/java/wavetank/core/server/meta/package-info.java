/**
 * One server's node of the meta group. {@link wavetank.core.server.meta.MetaGroup} holds its state,
 * {@link wavetank.core.server.meta.MetaController} applies committed entries to the assignments and the local replicas,
 * and {@link wavetank.core.server.meta.MetaMembership} handles servers that leave or join.
 */
@NullMarked
package wavetank.core.server.meta;

import org.jspecify.annotations.NullMarked;
