/**
 * A command line as the tool's own parser reads and explains it (choria-io/fisk, a descendant of kingpin): commands are data
 * ({@link wavetank.sim.natscli.args.CliCommand}, {@link wavetank.sim.natscli.args.CliFlag}, {@link wavetank.sim.natscli.args.PositionalArgument}),
 * {@link wavetank.sim.natscli.args.CommandLineParser} turns words into an {@link wavetank.sim.natscli.args.ParseResult}, and
 * {@link wavetank.sim.natscli.args.HelpRenderer} prints usage to the byte. Nothing here knows NATS.
 */
@NullMarked
package wavetank.sim.natscli.args;

import org.jspecify.annotations.NullMarked;
