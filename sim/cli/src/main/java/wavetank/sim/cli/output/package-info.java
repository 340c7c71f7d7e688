/**
 * The reports and files that the command line produces from runs: JSON events, JUnit XML, GitHub annotations,
 * summaries over many seeds, recordings and result directories.
 */
@NullMarked
package wavetank.sim.cli.output;

import org.jspecify.annotations.NullMarked;
