package wavetank.sim.natscli.client;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.NameHash;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColorScheme;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TableFormat;
import wavetank.sim.natscli.prompt.PromptTheme;
import wavetank.sim.natscli.prompt.Prompter;

/** State of one CLI invocation: the parsed arguments, the console, the environment and the lazily opened connection. */
public final class CliSession {
    private static final DateTimeFormatter LOG_TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final long NANOS_PER_MICRO = 1_000;
    private static final int INBOX_ID_LENGTH = 22;
    private static final int INBOX_TOKEN_LENGTH = 8;
    private static final String NO_TERMINAL = "cannot ask for confirmation without a terminal";

    private final CommandIo io;
    private final CliEnvironment environment;
    private final ParsedArgs args;
    private final boolean useSystemAccount;
    private @Nullable CliConnection connection;
    private long idCounter;

    /**
     * Creates a session.
     *
     * @param useSystemAccount whether the command defaults to the system account user
     */
    public CliSession(CommandIo io, CliEnvironment environment, ParsedArgs args, boolean useSystemAccount) {
        this.io = io;
        this.environment = environment;
        this.args = args;
        this.useSystemAccount = useSystemAccount;
        io.prompter().setTheme(PromptTheme.of(style(), colorScheme(), args.string("context")));
    }

    public ParsedArgs args() {
        return args;
    }

    public CliStyle style() {
        return environment.style();
    }

    public boolean isModern() {
        return style() == CliStyle.MODERN;
    }

    /** Returns whether the session reproduces a CLI version from 2021 (the {@code docs} or {@code classic} style). */
    public boolean is2021Cli() {
        return style() == CliStyle.CLASSIC || style() == CliStyle.DOCS;
    }

    public CliFileSystem files() {
        return environment.files();
    }

    /** Returns an environment variable, or an empty string if it is unset. */
    public String getenv(String name) {
        return environment.getenv(name);
    }

    public ProgramRunner programs() {
        return environment.programs();
    }

    public ZoneId zone() {
        return environment.zone();
    }

    /** Orders names for a choice that the real CLI makes at random. The default keeps the given order. */
    public List<String> inTieBreakOrder(List<String> candidates) {
        return environment.tieBreakOrder().apply(candidates);
    }

    /** Returns whether client-side validation is on; setting {@code NOVALIDATE} turns it off. */
    public boolean isValidationEnabled() {
        return environment.getenv("NOVALIDATE").isEmpty();
    }

    public boolean isTraceEnabled() {
        return args.isTrue("trace");
    }

    /** Returns {@code --timeout} (µs). */
    public long timeoutMicros() {
        return args.durationNanos("timeout") / NANOS_PER_MICRO;
    }

    public ReportContext reportContext() {
        TableFormat format = environment.getenv("LLMFORMAT").isEmpty()
                ? TableFormat.forName(environment.getenv("NATS_TABLE_FORMAT"))
                : TableFormat.MARKDOWN;
        return new ReportContext(style(), zone(), io.terminalWidth(), io.color(), colorScheme(), format);
    }

    private ColorScheme colorScheme() {
        return ColorScheme.forName(args.string("colors")).orElse(ColorScheme.ROUNDED);
    }

    // ---- output

    /** Writes text to stdout. */
    public void print(String text) {
        io.out().accept(text);
    }

    public void printLine(String line) {
        io.out().accept(line + "\n");
    }

    /**
     * Writes a timestamped line to stderr, like Go's log package. Connects first, because the connection provides the
     * clock.
     */
    public void log(String text) throws CommandException {
        connection();
        logWhileConnected(text);
    }

    /** Like {@link #log}, for callers that know the connection is open. */
    public void logWhileConnected(String text) {
        String time = LOG_TIME.format(requireConnection().now().atZone(zone()));
        io.err().accept(time + " " + text + (text.endsWith("\n") ? "" : "\n"));
    }

    public void trace(String text) throws CommandException {
        if (isTraceEnabled()) {
            log(text);
        }
    }

    // ---- connection

    /**
     * Returns the connection, opening it on first use.
     *
     * @throws CommandException with the nats.go error message if it cannot be opened
     */
    public CliConnection connection() throws CommandException {
        if (connection == null) {
            connection = dial();
        }
        return connection;
    }

    /** Returns the connection, which must already be open. */
    public CliConnection requireConnection() {
        return Objects.requireNonNull(connection);
    }

    /** Keeps the subscriptions active until the user interrupts the command. */
    public void runUntilInterrupted() {
        runUntilInterrupted(() -> {});
    }

    /**
     * Keeps the subscriptions active until the user interrupts the command.
     *
     * @param onReconnect called after each reconnect
     */
    public void runUntilInterrupted(Runnable onReconnect) {
        requireConnection()
                .runUntilInterrupted(
                        () -> logWhileConnected(">>> Disconnected due to: EOF, will attempt reconnect"), onReconnect);
    }

    /**
     * Returns a unique hexadecimal ID. Real clients generate random IDs; this one is a hash of the client ID, the time
     * and a counter, so runs stay deterministic.
     */
    public String uniqueId(int length) {
        CliConnection current = requireConnection();
        idCounter++;
        return NameHash.digest(current.info().clientId() + " " + current.now() + " " + idCounter)
                .substring(0, length);
    }

    /** Returns a new, unique reply subject. */
    public String newInbox() {
        return "_INBOX." + uniqueId(INBOX_ID_LENGTH) + "." + uniqueId(INBOX_TOKEN_LENGTH);
    }

    /** Connects and returns a JetStream client. A connection error is prefixed with {@code setup failed}. */
    public JsmClient jetStream() throws CommandException {
        return jetStream("setup failed");
    }

    public JsmClient jetStream(String errorPrefix) throws CommandException {
        try {
            connection();
        } catch (CommandException e) {
            throw e.withContext(errorPrefix);
        }
        return new JsmClient(this);
    }

    public Instant now() throws CommandException {
        return connection().now();
    }

    private CliConnection dial() throws CommandException {
        try {
            return environment.dialer().dial(target());
        } catch (Dialer.RefusedException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the user name that the command connects with. */
    public String user() {
        return target().user();
    }

    private Dialer.Target target() {
        String user = args.string("user");
        String password = args.string("password");
        if (user.isEmpty()) {
            user = args.string("token");
        }
        if (user.isEmpty()) {
            CliEnvironment.Credentials defaults =
                    useSystemAccount ? environment.systemUser() : environment.defaultUser();
            user = defaults.user();
            password = defaults.password();
        }
        return new Dialer.Target(args.string("server"), user, password, args.string("connection-name"));
    }

    // ---- input

    /** Returns whether the user can respond to prompts. */
    public boolean isInteractive() {
        return io.prompter().isInteractive();
    }

    /** Reads the next line of stdin, including its terminator; empty at the end of the input. */
    public String readLine() {
        return io.prompter().readLine();
    }

    /** Returns the terminal's columns; 0 if stdout is not a terminal. */
    public int terminalWidth() {
        return io.terminalWidth();
    }

    /** Returns the terminal's rows; 0 if unknown. */
    public int terminalHeight() {
        return io.terminalHeight();
    }

    /** Returns whether stdout is a terminal. */
    public boolean hasTerminal() {
        return io.terminalWidth() > 0;
    }

    public String prompt(Prompter.Input question) throws CommandException {
        try {
            return io.prompter().input(question);
        } catch (Prompter.AbortedException e) {
            throw promptFailure(e);
        }
    }

    public String prompt(Prompter.Select question) throws CommandException {
        try {
            return io.prompter().select(question);
        } catch (Prompter.AbortedException e) {
            throw promptFailure(e);
        }
    }

    /** Prompts the user to select one of the options. */
    public String choose(String message, List<String> options) throws CommandException {
        return prompt(new Prompter.Select(message, options, "", ""));
    }

    public boolean confirm(String message, boolean defaultValue) throws CommandException {
        requireInteractive();
        try {
            return io.prompter().confirm(new Prompter.Confirm(message, defaultValue));
        } catch (Prompter.AbortedException e) {
            throw promptFailure(e);
        }
    }

    /** Fails if the session is not interactive. The CLI versions from 2021 skip this check and prompt anyway. */
    public void requireInteractive() throws CommandException {
        if (!isInteractive() && !is2021Cli()) {
            throw CommandException.of(NO_TERMINAL);
        }
    }

    /**
     * Converts an aborted prompt to a command error. Without a terminal, natscli 0.0.22 prompts anyway and reports EOF.
     */
    private CommandException promptFailure(Prompter.AbortedException e) {
        return CommandException.of(is2021Cli() && !isInteractive() ? "EOF" : String.valueOf(e.getMessage()));
    }
}
