/** The nemesis: random faults whose kinds, times and targets are determined by the seed. */
@NullMarked
package wavetank.sim.run.nemesis;

import org.jspecify.annotations.NullMarked;
