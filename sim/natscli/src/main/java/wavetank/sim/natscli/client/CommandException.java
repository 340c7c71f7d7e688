package wavetank.sim.natscli.client;

import wavetank.core.api.common.ApiError;

/** Why a command ends with an error; its message is what the tool prints after {@code nats: error: }. */
public final class CommandException extends Exception {
    /** What the client library says when a JetStream request is not answered in time. */
    private static final String DEADLINE_EXCEEDED = "context deadline exceeded";

    private static final String NO_RESPONDERS = "nats: no responders available for request";

    /** Whether the tool gave up on the spot, with a context before the text; the oldest tool ends other errors with a hint. */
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

    /** An error that a command returns. */
    public static CommandException of(String message) {
        return new CommandException(message, false);
    }

    /** An error at which a command stops at once. */
    public static CommandException fatal(String message) {
        return new CommandException(message, true);
    }

    /** The command line was wrong: the command's usage goes with it. */
    public static CommandException usageError(String message) {
        return new CommandException(message, false, true);
    }

    /** An error of the JetStream API in the client library's words, which the tool passes on for what it does through that. */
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

    /** The same with what was being done before it: the command stops at once. */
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
