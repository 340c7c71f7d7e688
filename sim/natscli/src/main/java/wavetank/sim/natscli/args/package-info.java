/**
 * A command line parser that is compatible with choria-io/fisk, the kingpin fork that the real CLI uses. Commands are
 * declared as data ({@link wavetank.sim.natscli.args.CliCommand}, {@link wavetank.sim.natscli.args.CliFlag},
 * {@link wavetank.sim.natscli.args.PositionalArgument}), and {@link wavetank.sim.natscli.args.CommandLineParser} turns arguments into a
 * {@link wavetank.sim.natscli.args.ParseResult}. Help pages and errors match fisk byte for byte. This package is independent of
 * NATS.
 */
@NullMarked
package wavetank.sim.natscli.args;

import org.jspecify.annotations.NullMarked;
