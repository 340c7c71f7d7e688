/**
 * The {@code nats} tool: a command line goes in, requests go out by subject, answers come back as bytes, the text of the real tool comes
 * out. It talks to a cluster only through {@link wavetank.sim.natscli.client.CliConnection}, so it cannot tell a simulated one from a
 * captured or a real one; it must not know any type of the simulator.
 *
 * <p>{@link wavetank.sim.natscli.NatsCli} runs one command. Around it stand {@link wavetank.sim.natscli.client.CommandIo} (where text goes, who answers
 * questions: {@link wavetank.sim.natscli.prompt.Prompter}) and {@link wavetank.sim.natscli.client.CliEnvironment} (style, zone, variables, who
 * connects). {@code NatsCommandTree} is the whole tool as data, read by {@link wavetank.sim.nats.cli}. A command is an {@code CliAction} on a
 * {@code CliSession}; {@code JsmClient} and {@code SystemClient} make its requests, {@code AssetSelector} finds the stream or consumer it
 * means, {@code KvBucket} and {@code ObjectBucket} are streams as key-value buckets and object stores, {@code LeaderBalancer} spreads leaders,
 * {@code CommandException} is its end by an error, {@code wavetank.sim.report} renders what it learned.
 *
 * <p>At a terminal {@code TerminalPrompter} asks, painted by a {@link wavetank.sim.natscli.prompt.PromptTheme}.
 *
 * <p>Flows, flags and requests are those of natscli v0.4.0 in every style; styles differ in texts, questions and a few
 * refusals.
 */
@NullMarked
package wavetank.sim.natscli;

import org.jspecify.annotations.NullMarked;
