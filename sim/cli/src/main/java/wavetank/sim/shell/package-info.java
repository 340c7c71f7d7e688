/**
 * The interactive shell. {@link wavetank.sim.shell.ShellSession} executes input lines,
 * {@link wavetank.sim.shell.HistoryItem} records each one, and {@link wavetank.sim.shell.SessionWriter} writes the
 * history as a scenario file.
 */
@NullMarked
package wavetank.sim.shell;

import org.jspecify.annotations.NullMarked;
