/**
 * Access to the process environment for the commands: standard streams, the terminal, files, subprocesses and exit
 * statuses.
 */
@NullMarked
package wavetank.sim.cli.support;

import org.jspecify.annotations.NullMarked;
