/**
 * The lowest layer of a server: its configuration ({@link wavetank.core.server.env.ServerSpec}), its store directory
 * ({@link wavetank.core.server.env.ServerDisk}), the services that the simulator provides
 * ({@link wavetank.core.server.env.ServerRuntime}) and its table of other servers. The higher layers receive these as
 * one {@link wavetank.core.server.env.ServerServices}.
 */
@NullMarked
package wavetank.core.server.env;

import org.jspecify.annotations.NullMarked;
