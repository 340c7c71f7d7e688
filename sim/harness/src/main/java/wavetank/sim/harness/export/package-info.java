/** Turns what a program did to a cluster, and what it checked, into a scenario file that replays it. */
@NullMarked
package wavetank.sim.harness.export;

import org.jspecify.annotations.NullMarked;
