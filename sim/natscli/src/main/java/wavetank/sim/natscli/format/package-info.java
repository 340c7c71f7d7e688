/**
 * The texts of the {@code nats} tool: reports, lists and information blocks as pure functions from the records of
 * {@code wavetank.core.api} to text, byte for byte as the real tool prints them.
 *
 * <p>One class per command output: {@link wavetank.sim.natscli.stream.StreamInfoReport}, {@link wavetank.sim.natscli.stream.StreamReport},
 * {@link wavetank.sim.natscli.stream.StreamListReport}, {@link wavetank.sim.natscli.consumer.ConsumerInfoReport},
 * {@link wavetank.sim.natscli.consumer.ConsumerReport}, {@link wavetank.sim.natscli.consumer.ConsumerListReport},
 * {@link wavetank.sim.natscli.server.JetStreamReport}, {@link wavetank.sim.natscli.server.ServerListReport},
 * {@link wavetank.sim.natscli.server.ServerPingReport}, {@link wavetank.sim.natscli.account.AccountInfoReport},
 * {@link wavetank.sim.natscli.format.MessageFormatter}. Each takes records, its own options and
 * a {@link wavetank.sim.natscli.format.ReportContext}, and returns what belongs on stdout, trailing line ends included.
 *
 * <p>Below them are the engines: {@link wavetank.sim.natscli.format.TextTable} drawn by {@link wavetank.sim.natscli.format.ModernTableRenderer} or
 * {@link wavetank.sim.natscli.format.ClassicTableRenderer}, {@link wavetank.sim.natscli.format.ColumnBlock} for blocks of label and value,
 * {@link wavetank.sim.natscli.format.Humanize} for numbers, bytes, durations and times.
 *
 * <p>Nothing here reads a clock, knows the simulator or how JSON is read: ages come from the {@code ts} of the answers, so a
 * captured answer of a real server prints as the real tool printed it.
 */
@NullMarked
package wavetank.sim.natscli.format;

import org.jspecify.annotations.NullMarked;
