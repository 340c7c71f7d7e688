/**
 * A command line parser that is compatible with choria-io/fisk, the kingpin fork that the real CLI uses. Commands are
 * declared as data ({@link CliCommand}, {@link CliFlag}, {@link PositionalArgument}), and {@link CommandLineParser}
 * turns arguments into a {@link ParseResult}. Help pages and errors match fisk byte for byte. This package is
 * independent of NATS.
 */
@NullMarked
package wavetank.sim.natscli.args;

import org.jspecify.annotations.NullMarked;
