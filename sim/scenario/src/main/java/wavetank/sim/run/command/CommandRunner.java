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
import wavetank.sim.natscli.NatsCli;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.client.ProgramRunner;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.natscli.prompt.ScriptedPrompter;
import wavetank.sim.run.context.RunContext;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.scenario.topology.AccountSpec;

/** Runs commands of the {@code nats} tool inside a scenario; they take virtual time. */
public final class CommandRunner {
    private static final long API_TIMEOUT = 5_000_000;

    private final RunContext context;
    private final CliStyle style;
    private final RunOutput output;
    private CommandResult lastResult = new CommandResult(0, "", "", "");

    /** Who is asked where no answers are given, by where a question's line goes. */
    private Function<Consumer<String>, Prompter> prompterFactory = stdout -> Prompter.none();

    private ProgramRunner programs = ProgramRunner.none();

    /** Of commands that are over and listen on. */
    private final List<SimDialer> backgroundDialers = new ArrayList<>();

    public CommandRunner(RunContext context, CliStyle style, RunOutput output) {
        this.context = context;
        this.style = style;
        this.output = output;
    }

    /** Who is asked from now on where no answers are given. */
    public void setPrompterFactory(Function<Consumer<String>, Prompter> factory) {
        prompterFactory = factory;
    }

    /** What commands may run messages through from now on. */
    public void setPrograms(ProgramRunner newPrograms) {
        programs = newPrograms;
    }

    /** The command that ran last. */
    public CommandResult lastResult() {
        return lastResult;
    }

    /**
     * Runs a command.
     *
     * @param via the server to connect to, or empty for the first that is up
     * @param answers to its prompts; null = nobody is there to ask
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
                        : SimDialer.firstReachable(context.cluster()));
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

    /** Commands that listen on end, as if somebody interrupted them. */
    public void stopBackgroundCommands() {
        backgroundDialers.forEach(SimDialer::close);
        backgroundDialers.clear();
    }

    /** A raw request: prints the first answer within 5 s. */
    public CommandResult sendApiRequest(String subject, String body, String user) {
        SimServer server = SimDialer.firstReachable(context.cluster()).orElse(null);
        String account = user.equals("admin") ? "$SYS" : accountOf(user);
        List<String> lines = new ArrayList<>();
        int exit = 1;
        if (server == null) {
            lines.add("no server is up");
        } else {
            SimConnection connection =
                    new SimConnection(context.cluster(), context.cluster().connect(server, account, user));
            CliConnection.RequestResult response =
                    connection.request(subject, Headers.NONE, Payload.of(body), API_TIMEOUT);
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
        return response instanceof CliConnection.RequestResult.NoResponders ? "no responders" : "no answer within 5 s";
    }
}
