/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.kv;

import org.jspecify.annotations.NullMarked;
