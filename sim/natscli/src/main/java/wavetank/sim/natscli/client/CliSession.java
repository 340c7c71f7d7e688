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
import wavetank.sim.natscli.pubsub.RateGraph;

/** One run of the tool: what the command line said, where text goes, the connection once somebody needs it. */
public final class CliSession {
    private static final DateTimeFormatter LOG_TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final long NANOS_PER_MICRO = 1_000;
    private static final int MIN_TERMINAL_SIZE = 20;
    private static final int MAX_GRAPHS = 4;
    private static final int INBOX_ID_LENGTH = 22;
    private static final int INBOX_TOKEN_LENGTH = 8;
    private static final String NO_TERMINAL = "cannot ask for confirmation without a terminal";

    private final CommandIo io;
    private final CliEnvironment environment;
    private final ParsedArgs args;
    private final boolean useSystemAccount;
    private @Nullable CliConnection connection;
    private long idCounter;

    /** @param useSystemAccount whether the command is one of {@code server …}, which another user runs by default */
    public CliSession(CommandIo io, CliEnvironment environment, ParsedArgs args, boolean useSystemAccount) {
        this.io = io;
        this.environment = environment;
        this.args = args;
        this.useSystemAccount = useSystemAccount;
        io.prompter().setTheme(PromptTheme.of(style(), scheme(), args.string("context")));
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

    /** The tool of 2021, which the documentation's page shows. */
    public boolean isFirstGeneration() {
        return style() == CliStyle.CLASSIC || style() == CliStyle.DOCS;
    }

    public CliFileSystem files() {
        return environment.files();
    }

    /** Of the environment; empty when unset. */
    public String getenv(String name) {
        return environment.getenv(name);
    }

    public ProgramRunner programs() {
        return environment.programs();
    }

    public ZoneId zone() {
        return environment.zone();
    }

    /** Names in the order in which they are taken where the real tool goes by chance; as they come, unless somebody says otherwise. */
    public List<String> inTieBreakOrder(List<String> candidates) {
        return environment.tieBreakOrder().apply(candidates);
    }

    /** Whether {@code NOVALIDATE} switches the client's own checks off. */
    public boolean isValidationEnabled() {
        return environment.getenv("NOVALIDATE").isEmpty();
    }

    public boolean isTraceEnabled() {
        return args.isTrue("trace");
    }

    /** Option {@code --timeout}. */
    public long timeoutMicros() {
        return args.durationNanos("timeout") / NANOS_PER_MICRO;
    }

    public ReportContext reportContext() {
        TableFormat format = environment.getenv("LLMFORMAT").isEmpty()
                ? TableFormat.forName(environment.getenv("NATS_TABLE_FORMAT"))
                : TableFormat.MARKDOWN;
        return new ReportContext(style(), zone(), io.terminalWidth(), io.color(), scheme(), format);
    }

    private ColorScheme scheme() {
        return ColorScheme.forName(args.string("colors")).orElse(ColorScheme.ROUNDED);
    }

    // Text.

    /** To stdout as it is. */
    public void print(String text) {
        io.out().accept(text);
    }

    public void printLine(String line) {
        io.out().accept(line + "\n");
    }

    /** A line on stderr after the time, as Go's log package writes it. */
    public void log(String text) throws CommandException {
        connection();
        logConnected(text);
    }

    /** The same where the connection stands already. */
    public void logConnected(String text) {
        String time = LOG_TIME.format(requireConnection().now().atZone(zone()));
        io.err().accept(time + " " + text + (text.endsWith("\n") ? "" : "\n"));
    }

    public void trace(String text) throws CommandException {
        if (isTraceEnabled()) {
            log(text);
        }
    }

    // Connection.

    /** Connects when it has not yet; {@link CommandException} carries the client library's text. */
    public CliConnection connection() throws CommandException {
        if (connection == null) {
            connection = dial();
        }
        return connection;
    }

    /** The connection, which stands already. */
    public CliConnection requireConnection() {
        return Objects.requireNonNull(connection);
    }

    /** The command only listens from now on. */
    public void runUntilInterrupted() {
        runUntilInterrupted(() -> {});
    }

    /** The same; {@code onReconnect} is told when there is a connection again after one broke. */
    public void runUntilInterrupted(Runnable onReconnect) {
        requireConnection()
                .runUntilInterrupted(
                        () -> logConnected(">>> Disconnected due to: EOF, will attempt reconnect"), onReconnect);
    }

    /** A name that nobody else has; clients draw them by chance, here moment and connection tell them apart. */
    public String uniqueId(int length) {
        CliConnection current = requireConnection();
        idCounter++;
        return NameHash.digest(current.info().clientId() + " " + current.now() + " " + idCounter)
                .substring(0, length);
    }

    /** A subject where only this command gets answers. */
    public String newInbox() {
        return "_INBOX." + uniqueId(INBOX_ID_LENGTH) + "." + uniqueId(INBOX_TOKEN_LENGTH);
    }

    /** Connects, or ends with {@code setup failed: …} as the commands of ordinary users do. */
    public JsmClient jetStream() throws CommandException {
        return jetStream("setup failed");
    }

    public JsmClient jetStream(String context) throws CommandException {
        try {
            connection();
        } catch (CommandException e) {
            throw e.withContext(context);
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

    /** Who runs the command. */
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

    // Questions.

    /** Whether somebody can be asked. */
    public boolean isInteractive() {
        return io.prompter().isInteractive();
    }

    /** The next line of stdin with its end, empty when there is none. */
    public String readLine() {
        return io.prompter().readLine();
    }

    /** Charts for the terminal that stdout is. */
    public RateGraph rateGraph(List<String> subjects) throws CommandException {
        if (io.terminalWidth() == 0 || io.terminalHeight() == 0) {
            throw CommandException.of("failed to get terminal dimensions: inappropriate ioctl for device");
        }
        if (Math.min(io.terminalWidth(), io.terminalHeight()) < MIN_TERMINAL_SIZE) {
            throw CommandException.of("please increase terminal dimensions");
        }
        if (subjects.size() > MAX_GRAPHS) {
            throw CommandException.of("maximum 4 subject patterns may be graphed");
        }
        return new RateGraph(subjects, io.terminalWidth(), io.terminalHeight());
    }

    /** Whether stdout is a terminal. */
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

    /** A question of one of some names, with nothing preset. */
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

    /** Ends the command where nobody can be asked; the oldest tool asks all the same. */
    public void requireInteractive() throws CommandException {
        if (!isInteractive() && !isFirstGeneration()) {
            throw CommandException.of(NO_TERMINAL);
        }
    }

    /** natscli 0.0.22 asks even where nobody is, and reads the end of its input. */
    private CommandException promptFailure(Prompter.AbortedException e) {
        return CommandException.of(isFirstGeneration() && !isInteractive() ? "EOF" : String.valueOf(e.getMessage()));
    }
}
