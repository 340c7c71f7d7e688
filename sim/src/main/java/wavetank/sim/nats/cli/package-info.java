/**
 * A command line as the tool's own parser reads and explains it (choria-io/fisk, a descendant of kingpin): commands are data
 * ({@link wavetank.sim.nats.cli.CliCommand}, {@link wavetank.sim.nats.cli.CliFlag}, {@link wavetank.sim.nats.cli.PositionalArgument}),
 * {@link wavetank.sim.nats.cli.CommandLineParser} turns words into an {@link wavetank.sim.nats.cli.ParseResult}, and
 * {@link wavetank.sim.nats.cli.HelpRenderer} prints usage to the byte. Nothing here knows NATS.
 */
@NullMarked
package wavetank.sim.nats.cli;

import org.jspecify.annotations.NullMarked;
