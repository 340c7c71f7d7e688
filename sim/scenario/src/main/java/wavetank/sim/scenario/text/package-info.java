/**
 * Text utilities shared by scenario files and run output: durations, sizes, numbers, shell quoting and spelling
 * suggestions.
 */
@NullMarked
package wavetank.sim.scenario.text;

import org.jspecify.annotations.NullMarked;
