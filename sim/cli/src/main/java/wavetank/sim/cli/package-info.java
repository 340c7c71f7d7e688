/**
 * The {@code wavetank} command line. {@link wavetank.sim.cli.Main} is the process entry point, and
 * {@link wavetank.sim.cli.WavetankCli} dispatches the arguments. Sub-package {@code command} has one class per command,
 * {@code output} writes reports and result files, and {@code support} has the console, file access and exit statuses.
 */
@NullMarked
package wavetank.sim.cli;

import org.jspecify.annotations.NullMarked;
