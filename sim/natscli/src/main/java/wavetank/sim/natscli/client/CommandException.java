package wavetank.sim.natscli.client;

import wavetank.core.api.common.ApiError;

/** Thrown when a command fails. The message is the text that the CLI prints after {@code nats: error: }. */
public final class CommandException extends Exception {
    /** The message of nats.go when a JetStream request times out. */
    private static final String DEADLINE_EXCEEDED = "context deadline exceeded";

    private static final String NO_RESPONDERS = "nats: no responders available for request";

    /**
     * Whether the real CLI exits on the spot instead of returning the error from the command's Go function. natscli
     * 0.0.22 appends a help hint only to returned errors.
     */
    private final boolean fatal;

    private final boolean usageError;

    private CommandException(String message, boolean fatal, boolean usageError) {
        super(message);
        this.fatal = fatal;
        this.usageError = usageError;
    }

    private CommandException(String message, boolean fatal) {
        this(message, fatal, false);
    }

    /** Creates a non-fatal error: one that the command's Go function returns in the real CLI. */
    public static CommandException of(String message) {
        return new CommandException(message, false);
    }

    /** Creates a fatal error: one on which the real CLI exits without returning from the command's Go function. */
    public static CommandException fatal(String message) {
        return new CommandException(message, true);
    }

    /** Creates a usage error, which is printed with the command's usage page. */
    public static CommandException usageError(String message) {
        return new CommandException(message, false, true);
    }

    /** Creates an error from a JetStream API error, formatted as nats.go formats it. */
    public static CommandException fromClientLibrary(ApiError error) {
        return of("nats: API error: code=" + error.code() + " err_code=" + error.errCode() + " description="
                + error.description());
    }

    public static CommandException of(ApiError error) {
        return of(error.toString());
    }

    public static CommandException deadlineExceeded() {
        return of(DEADLINE_EXCEEDED);
    }

    public static CommandException noResponders() {
        return of(NO_RESPONDERS);
    }

    /** Returns a fatal copy of this error with {@code context} and a colon prefixed to the message. */
    public CommandException withContext(String context) {
        return new CommandException(context + ": " + message(), true);
    }

    public String message() {
        return String.valueOf(getMessage());
    }

    public boolean isFatal() {
        return fatal;
    }

    public boolean isUsageError() {
        return usageError;
    }

    public boolean isDeadlineExceeded() {
        return message().equals(DEADLINE_EXCEEDED);
    }

    public boolean isNoResponders() {
        return message().equals(NO_RESPONDERS);
    }
}
