/**
 * Text utilities shared by scenario files and run output: durations, sizes, numbers, shell quoting and spelling
 * suggestions.
 */
@NullMarked
package wavetank.sim.model.text;

import org.jspecify.annotations.NullMarked;
