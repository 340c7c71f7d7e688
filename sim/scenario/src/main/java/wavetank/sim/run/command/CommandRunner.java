package wavetank.sim.run.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.natscli.NatsCli;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.client.ProgramRunner;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.natscli.prompt.ScriptedPrompter;
import wavetank.sim.run.output.RunOutput;

/** Runs {@code nats} CLI commands inside a scenario. Virtual time advances while a command waits. */
public final class CommandRunner {
    private static final long API_TIMEOUT_MICROS = 5_000_000;

    private final RunContext context;
    private final CliStyle style;
    private final RunOutput output;
    private CommandResult lastResult = new CommandResult(0, "", "", "");

    /** Creates the prompter for commands without scripted answers. Its argument is the command's standard output. */
    private Function<Consumer<String>, Prompter> prompterFactory = stdout -> Prompter.none();

    private ProgramRunner programs = ProgramRunner.none();

    /**
     * The connection factories of commands that have returned but still have subscriptions. Closing one closes its
     * connections.
     */
    private final List<SimDialer> backgroundDialers = new ArrayList<>();

    public CommandRunner(RunContext context, CliStyle style, RunOutput output) {
        this.context = context;
        this.style = style;
        this.output = output;
    }

    /**
     * Sets the factory that creates the prompter for commands without scripted answers. The factory receives the
     * command's standard output.
     */
    public void setPrompterFactory(Function<Consumer<String>, Prompter> factory) {
        prompterFactory = factory;
    }

    /** Sets the external programs through which commands can pipe messages. */
    public void setPrograms(ProgramRunner newPrograms) {
        programs = newPrograms;
    }

    /** Returns the result of the most recent command or API request. */
    public CommandResult lastResult() {
        return lastResult;
    }

    /**
     * Runs a command.
     *
     * @param line the command line as it is shown in the output
     * @param via the server to connect to, or empty for the first reachable one
     * @param answers scripted answers to its prompts, or empty to use the configured prompter
     */
    public CommandResult run(String line, List<String> args, Optional<SimServer> via, Optional<List<String>> answers) {
        StringBuilder combined = new StringBuilder();
        StringBuilder out = new StringBuilder();
        StringBuilder err = new StringBuilder();
        boolean[] finished = {false};
        Consumer<String> combinedSink = text -> {
            if (finished[0]) {
                output.onBackgroundOutput(context.time(), line, text);
            } else {
                combined.append(text);
                output.onCommandOutput(text);
            }
        };
        Consumer<String> stdout = combinedSink.andThen(out::append);
        Consumer<String> stderr = combinedSink.andThen(err::append);
        Prompter prompter =
                answers.isPresent() ? new ScriptedPrompter(answers.get(), stdout) : prompterFactory.apply(stdout);
        CommandIo io = CommandIo.piped(stdout, stderr).withPrompter(prompter);
        SimDialer dialer = new SimDialer(
                context.cluster(),
                () -> via.isPresent()
                        ? via.filter(context.cluster()::isReachable)
                        : context.cluster().firstReachable());
        SortedMap<String, String> variables = new TreeMap<>();
        AccountSpec.User defaultUser = context.scenario().defaultCredentials();
        CliEnvironment environment = CliEnvironment.of(style, context.scenario().zone(), variables, dialer)
                .withDefaultUser(defaultUser.user(), defaultUser.password())
                .withContext(context.scenario().title())
                .withPrograms(programs);
        int exit = NatsCli.run(args, io, environment);
        finished[0] = true;
        if (dialer.finishCommand()) {
            backgroundDialers.add(dialer);
        }
        lastResult = new CommandResult(exit, out.toString(), err.toString(), combined.toString());
        output.onCommandFinished(context.time(), line, exit, lastResult.stdout(), lastResult.stderr());
        return lastResult;
    }

    /** Makes the outcome of a client action the result that expectations on the last command examine. */
    public void setLastResult(boolean failed, String line) {
        String text = line + "\n";
        lastResult = new CommandResult(failed ? 1 : 0, failed ? "" : text, failed ? text : "", text);
    }

    /** Interrupts all commands that are still running in the background. */
    public void stopBackgroundCommands() {
        backgroundDialers.forEach(SimDialer::close);
        backgroundDialers.clear();
    }

    /** Sends a raw API request and prints the first response that arrives within 5 s. */
    public CommandResult sendApiRequest(String subject, String body, String user) {
        SimServer server = context.cluster().firstReachable().orElse(null);
        String account = user.equals("admin") ? "$SYS" : accountOf(user);
        List<String> lines = new ArrayList<>();
        int exit = 1;
        if (server == null) {
            lines.add("no server is reachable");
        } else {
            SimConnection connection =
                    new SimConnection(context.cluster(), context.cluster().connect(server, account, user));
            CliConnection.RequestResult response =
                    connection.request(subject, Headers.NONE, Payload.of(body), API_TIMEOUT_MICROS);
            connection.close();
            exit = response instanceof CliConnection.RequestResult.Success ? 0 : 1;
            lines.add(formatResponse(response));
        }
        String text = String.join("\n", lines) + "\n";
        output.onCommandOutput(text);
        lastResult = new CommandResult(exit, exit == 0 ? text : "", exit == 0 ? "" : text, text);
        output.onCommandFinished(context.time(), "api " + subject, exit, lastResult.stdout(), lastResult.stderr());
        return lastResult;
    }

    private String accountOf(String user) {
        for (AccountSpec account : context.scenario().accounts()) {
            if (account.users().stream().anyMatch(u -> u.user().equals(user))) {
                return account.name();
            }
        }
        return context.scenario().accounts().get(0).name();
    }

    private static String formatResponse(CliConnection.RequestResult response) {
        if (response instanceof CliConnection.RequestResult.Success received) {
            return received.message().payload().text();
        }
        return response instanceof CliConnection.RequestResult.NoResponders
                ? "no responders"
                : "no response within 5 s";
    }
}
