package wavetank.testkit.scenario;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.model.Action;
import wavetank.sim.model.NatsCommandLine;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.CommandRunner;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.scenario.phrase.TemplateParser;
import wavetank.testkit.Cluster;
import wavetank.testkit.StreamHandle;

/**
 * Runs commands of the built-in {@code nats} CLI on a {@link Cluster} and returns what they print.
 *
 * <pre>{@code
 * NatsCommands nats = NatsCommands.on(cluster);
 * System.out.println(nats.reports());
 * assertThat(nats.run("nats stream info ORDERS").stdout()).contains("Replicas: 3");
 * }</pre>
 *
 * <p>Like the real CLI, a command connects to the first reachable server and sends requests. Unlike the views of a
 * cluster, it therefore takes virtual time and changes the digest. The cluster records it, so
 * {@link Cluster#toScenario()} still replays exactly. A command cannot run inside a condition or listener, or after an
 * invariant violation; it throws {@link IllegalStateException} there.
 */
public final class NatsCommands {
    /**
     * The result of a command.
     *
     * @param exitStatus 0 if the command succeeded
     * @param stdout the standard output
     * @param stderr the standard error
     * @param text both, interleaved as on a terminal
     */
    public record Output(int exitStatus, String stdout, String stderr, String text) {
        /** Returns {@link #text}. */
        @Override
        public String toString() {
            return text;
        }
    }

    private final Cluster cluster;

    private NatsCommands(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the CLI for a cluster. */
    public static NatsCommands on(Cluster cluster) {
        return new NatsCommands(requireNonNull(cluster, "cluster"));
    }

    /** Returns the output of {@code nats server report jetstream}: the servers and the meta group. */
    public String serverReport() {
        return run("nats server report jetstream").text();
    }

    /** Returns the output of {@code nats stream report}: the streams of the default account, with their replicas. */
    public String streamReport() {
        return run("nats stream report").text();
    }

    /**
     * Returns the output of {@code nats consumer report}: the consumers of a stream in the default account.
     *
     * @throws IllegalArgumentException if there is no such stream; the message names the existing ones
     */
    public String consumerReport(String stream) {
        return run("nats consumer report "
                        + ShellWords.quote(cluster.stream(stream).name()))
                .text();
    }

    /**
     * Returns the server report, the stream report, and the consumer report of each stream that has consumers. A report
     * that fails, for example without a meta leader, contributes its error message.
     */
    public String reports() {
        StringBuilder text = new StringBuilder(serverReport()).append(streamReport());
        List<String> streams = cluster.streams().stream()
                .filter(stream -> !stream.consumers().isEmpty())
                .map(StreamHandle::name)
                .toList();
        streams.forEach(stream -> text.append(
                run("nats consumer report " + ShellWords.quote(stream)).text()));
        return text.toString();
    }

    /**
     * Runs a command and waits for it to finish. A failing command does not throw; check {@link Output#exitStatus()}.
     *
     * <p>The command uses the first account unless it has {@code --user} and {@code --password}. For an account that
     * {@link wavetank.testkit.ClusterBuilder} created, both are the account name in lower case. Nobody answers
     * prompts, so pass {@code --force} or {@code --defaults} where the CLI would ask.
     *
     * @param commandLine the command, quoted as in a POSIX shell; the leading {@code nats} is optional
     * @throws IllegalArgumentException if the line is empty, has an unterminated quote, or contains <code>${</code>,
     *     which scenario files reserve for placeholders
     */
    public Output run(String commandLine) {
        NatsCommandLine command =
                parse(requireNonNull(commandLine, "commandLine").strip());
        CommandRunner runner = new CommandRunner(cluster.harness().context(), CliStyle.MODERN, new NoOpOutput());
        cluster.changeHarness(harness -> {
            try {
                harness.perform(new Action.Run(command), OptionalLong.empty(), () -> execute(runner, command));
            } catch (FaultInjector.NotApplicableException e) {
                throw new AssertionError("a command without placeholders always applies", e);
            }
        });
        CommandResult result = runner.lastResult();
        return new Output(result.exit(), result.stdout(), result.stderr(), result.text());
    }

    private static ActionOutcome execute(CommandRunner runner, NatsCommandLine command) {
        List<String> arguments =
                command.arguments().stream().map(TextTemplate::text).toList();
        CommandResult result = runner.run(command.text(), arguments, Optional.empty(), Optional.empty());
        return result.exit() == 0
                ? ActionOutcome.DONE
                : new ActionOutcome.CommandFailed(result.stderr().strip());
    }

    private static NatsCommandLine parse(String line) {
        try {
            if (line.contains("${") || ShellWords.split(line).stream().anyMatch(word -> word.contains("${"))) {
                throw new IllegalArgumentException("commandLine must not contain '${', but is: " + line);
            }
            return new TemplateParser(label -> false)
                    .parseCommand(line.matches("(?s)nats(\\s.*)?") ? line : "nats " + line);
        } catch (SyntaxException e) {
            throw new IllegalArgumentException("invalid command '" + line + "': " + e.getMessage(), e);
        }
    }
}
