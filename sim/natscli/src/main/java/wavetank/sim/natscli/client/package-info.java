/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.client;

import org.jspecify.annotations.NullMarked;
