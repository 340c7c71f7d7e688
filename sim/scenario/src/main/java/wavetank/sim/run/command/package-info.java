/** Connects the {@code nats} CLI implementation to the simulated cluster and runs its commands in virtual time. */
@NullMarked
package wavetank.sim.run.command;

import org.jspecify.annotations.NullMarked;
