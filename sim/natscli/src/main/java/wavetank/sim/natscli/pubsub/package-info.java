/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.pubsub;

import org.jspecify.annotations.NullMarked;
