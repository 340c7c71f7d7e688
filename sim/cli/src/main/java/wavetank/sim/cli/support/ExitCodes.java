package wavetank.sim.cli.support;

/** The exit statuses of {@code wavetank}. Scripts depend on these values. */
public final class ExitCodes {
    /** No invariant was violated and all expectations were met. */
    public static final int OK = 0;

    /** An invariant was violated, an expectation was not met, or a {@code nats} command failed. */
    public static final int FAILED = 1;

    /** The run had too little activity to judge, or an internal error occurred. */
    public static final int INCONCLUSIVE = 2;

    /** The scenario or the command line is invalid. */
    public static final int BAD_INPUT = 3;

    public static final String HELP_TEXT =
            """
            Exit status of wavetank:
              0  all checks and expectations hold
              1  a check or an expectation does not hold, or the command of the nats tool failed
              2  inconclusive: too little happened to judge, or wavetank itself broke
              3  bad input: the scenario or the command line is wrong, or the build failed
            A run with several seeds or files ends with the highest of their statuses.
            """;

    private ExitCodes() {}
}
