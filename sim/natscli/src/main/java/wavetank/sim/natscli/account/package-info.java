/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.account;

import org.jspecify.annotations.NullMarked;
