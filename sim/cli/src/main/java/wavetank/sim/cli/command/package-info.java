/**
 * The subcommands of {@code wavetank}, one picocli class each, and the options that they share. Their annotations are
 * the source of the help pages and of {@code docs/reference/command-line.md}.
 */
@NullMarked
package wavetank.sim.cli.command;

import org.jspecify.annotations.NullMarked;
