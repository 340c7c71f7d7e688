/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.server;

import org.jspecify.annotations.NullMarked;
