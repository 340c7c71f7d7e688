package wavetank.sim.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.ScenarioException;

/**
 * Converts exceptions to a message on stderr and an exit status.
 *
 * <p>This is a class rather than lambdas because class-data sharing cannot archive lambdas for picocli's interfaces,
 * whose class file version is too old. Lambdas would therefore increase the startup time.
 */
final class ErrorHandler implements IParameterExceptionHandler, IExecutionExceptionHandler {
    private static final String DEBUG = "--debug";

    private final CliConsole console;
    private final BooleanSupplier debug;

    /** Creates a handler. {@code debug} reports whether to print stack traces. */
    ErrorHandler(CliConsole console, BooleanSupplier debug) {
        this.console = console;
        this.debug = debug;
    }

    /** Runs a command and returns its exit status, handling any exception that it throws. */
    int execute(Callable<Integer> command) {
        try {
            return command.call();
        } catch (AssertionError e) {
            return handleAssertionError(e);
        } catch (StackOverflowError e) {
            return handleStackOverflow(e);
        } catch (Exception e) {
            return handleException(e);
        }
    }

    @Override
    public int handleParseException(ParameterException e, String[] args) {
        return reportBadInput(UsageErrors.format(e));
    }

    @Override
    public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
        return handleException(e);
    }

    private int handleException(Exception e) {
        printStackTrace(e);
        if (e instanceof CancellationException) {
            return ExitCodes.INCONCLUSIVE;
        }
        if (e instanceof ScenarioException || e instanceof UsageException) {
            return reportBadInput(String.valueOf(e.getMessage()));
        }
        if (e instanceof ParameterException parameterError) {
            return reportBadInput(UsageErrors.format(parameterError));
        }
        console.printError("internal error: " + e + " (please report it; " + DEBUG + " prints the stack trace)");
        return ExitCodes.INCONCLUSIVE;
    }

    private int reportBadInput(String text) {
        console.printError(text);
        return ExitCodes.BAD_INPUT;
    }

    /** Reports a failed internal assertion as a violation. */
    private int handleAssertionError(AssertionError e) {
        console.printError("violation: " + e.getMessage());
        printStackTrace(e);
        return ExitCodes.FAILED;
    }

    private int handleStackOverflow(StackOverflowError e) {
        console.printError("stack overflow");
        printStackTrace(e);
        return ExitCodes.INCONCLUSIVE;
    }

    private void printStackTrace(Throwable e) {
        if (debug.getAsBoolean()) {
            StringWriter text = new StringWriter();
            e.printStackTrace(new PrintWriter(text));
            console.err().accept(text.toString());
        }
    }
}
