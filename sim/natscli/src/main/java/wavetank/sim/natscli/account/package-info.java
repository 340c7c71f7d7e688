/**
 * The {@code nats account} commands. Their backup and report subcommands are implemented in the {@code backup} and
 * {@code server} packages.
 */
@NullMarked
package wavetank.sim.natscli.account;

import org.jspecify.annotations.NullMarked;
