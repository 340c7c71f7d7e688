package wavetank.sim.natscli;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import wavetank.sim.gocompat.GoStrconv;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CommandLineParser;
import wavetank.sim.natscli.args.ParseResult;
import wavetank.sim.natscli.check.CheckCommands;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.format.CliStyle;

/**
 * Entry point of the simulated {@code nats} CLI. Commands, flags, control flow and requests follow natscli v0.4.0; the
 * environment's {@link CliStyle} selects which version's output is printed.
 */
public final class NatsCli {
    /** The output of {@code --version}. */
    public static final String VERSION = "v0.4.0";

    private static final int OK = 0;
    private static final int ERROR = 1;
    private static final int DEFAULT_WIDTH = 80;

    private final CommandIo io;
    private final CliEnvironment environment;

    private NatsCli(CommandIo io, CliEnvironment environment) {
        this.io = io;
        this.environment = environment;
    }

    /**
     * Runs one command.
     *
     * @param args the arguments after {@code nats}
     * @return the exit status: 0 on success and 1 on error; {@code server check} follows the Nagios convention
     */
    public static int run(List<String> args, CommandIo io, CliEnvironment environment) {
        return new NatsCli(io, environment).run(args);
    }

    private int run(List<String> args) {
        CliCommand<CliAction> root = NatsCommandTree.root();
        CommandLineParser<CliAction> parser = new CommandLineParser<>(
                root, environment::getenv, path -> environment.files().exists(path), helpWidth());
        ParseResult<CliAction> result = parser.parse(args);
        if (result instanceof ParseResult.Run<CliAction> run) {
            return execute(run, parser);
        }
        if (result instanceof ParseResult.Help<CliAction> help) {
            showHelp(help);
            return OK;
        }
        if (result instanceof ParseResult.Invalid<CliAction> invalid) {
            return reportUsageError(invalid);
        }
        io.out().accept(VERSION + "\n");
        return OK;
    }

    private int execute(ParseResult.Run<CliAction> run, CommandLineParser<CliAction> parser) {
        String context = run.args().string("context");
        if (!context.isEmpty() && !context.equals(environment.context())) {
            return reportUnknownContext();
        }
        boolean useSystemAccount = run.path().get(0).equals("server") && !CheckCommands.isAccountCheck(run.path());
        try {
            return run.action().run(new CliSession(io, environment, run.args(), useSystemAccount));
        } catch (CommandException e) {
            if (e.isUsageError()) {
                return reportUsageError(new ParseResult.Invalid<>(e.message(), parser.usage(run.path())));
            }
            return reportError(e.message(), !e.isFatal());
        }
    }

    /**
     * Reports an unknown {@code --context}. Like natscli v0.4.0, first prints a notice that the selected context, whose
     * name is empty, was not found.
     */
    private int reportUnknownContext() {
        if (environment.style() == CliStyle.MODERN) {
            io.out().accept("The selected context \"\" was not found, unselecting it\n\n");
        }
        return reportError("context not found", false);
    }

    /** Prints a help page. natscli 0.0.22 prints it to stderr. */
    private void showHelp(ParseResult.Help<CliAction> help) {
        String page = VersionedHelp.pageFor(help, environment.style());
        (environment.style() == CliStyle.CLASSIC ? io.err() : io.out()).accept(page);
    }

    /**
     * Returns the completion candidates after the given words: the subcommands, or {@code fallback} if there are none.
     */
    public static SortedSet<String> completions(List<String> precedingWords, SortedSet<String> fallback) {
        CliCommand<CliAction> command = NatsCommandTree.root();
        for (String word : precedingWords) {
            CliCommand<CliAction> next = command.findSubcommand(word);
            if (next == null || next.subcommands().isEmpty()) {
                return fallback;
            }
            command = next;
        }
        SortedSet<String> names = new TreeSet<>();
        command.subcommands().stream().filter(c -> !c.isHidden()).forEach(c -> names.add(c.name()));
        return names;
    }

    private int reportUsageError(ParseResult.Invalid<CliAction> invalid) {
        if (invalid.usage().isEmpty() || is2021Cli()) {
            return reportError(invalid.message(), true);
        }
        io.err().accept("error: " + invalid.message() + "\n\n");
        io.out().accept(invalid.usage());
        return ERROR;
    }

    /**
     * Prints an error and returns the exit status.
     *
     * @param addHint whether natscli 0.0.22 appends ", try --help" to this error, as it does to all but fatal ones
     */
    private int reportError(String text, boolean addHint) {
        String hint = addHint && is2021Cli() ? ", try --help" : "";
        io.err().accept("nats: error: " + text + hint + "\n");
        return ERROR;
    }

    /**
     * Returns whether the style is that of a natscli version from 2021, which reports usage errors without printing the
     * usage text.
     */
    private boolean is2021Cli() {
        return environment.style() == CliStyle.CLASSIC || environment.style() == CliStyle.DOCS;
    }

    /**
     * Returns {@code $COLUMNS}, else the terminal width, else 80 (like {@code guessWidth} in fisk, the real CLI's
     * argument parser).
     */
    private int helpWidth() {
        try {
            return (int) GoStrconv.atoi(environment.getenv("COLUMNS"));
        } catch (GoStrconv.InvalidNumberException e) {
            return io.terminalWidth() > 0 ? io.terminalWidth() : DEFAULT_WIDTH;
        }
    }
}
