package wavetank.sim.cli.support;

/** The exit statuses of {@code wavetank}. Scripts depend on these values. */
public final class ExitCodes {
    /** No invariant was violated and all expectations were met. */
    public static final int OK = 0;

    /** An invariant was violated, an expectation was not met, or a {@code nats} command failed. */
    public static final int FAILED = 1;

    /** Too few publishes were acknowledged to judge the run, or an internal error occurred. */
    public static final int INCONCLUSIVE = 2;

    /** The scenario or the command line is invalid. */
    public static final int BAD_INPUT = 3;

    public static final String HELP_TEXT =
            """
            Exit status of wavetank:
              0  success: no invariant was violated and all expectations were met
              1  failure: a violation, an unmet expectation or a failed nats command
              2  inconclusive: too few acknowledged messages to check, or an internal error
              3  bad input: an invalid scenario or command line, or a failed build
            With several seeds or files, the exit status is the highest of all runs.
            """;

    private ExitCodes() {}
}
