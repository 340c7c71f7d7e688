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
import wavetank.sim.scenario.ScenarioException;

/**
 * Makes a line on stderr and an exit status of whatever goes wrong. A class, where lambdas would do: those of interfaces in a format as
 * old as picocli's cannot be in the launcher's archive of classes, and each start would wait for them.
 */
final class ErrorHandler implements IParameterExceptionHandler, IExecutionExceptionHandler {
    private static final String DEBUG = "--debug";

    private final CliConsole console;
    private final BooleanSupplier debug;

    /** {@code debug}: whether to show where in the program they arose. */
    ErrorHandler(CliConsole console, BooleanSupplier debug) {
        this.console = console;
        this.debug = debug;
    }

    /** The exit status of something that is run. */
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
        console.printError("broken: " + e + " (please report it; " + DEBUG + " shows where)");
        return ExitCodes.INCONCLUSIVE;
    }

    private int reportBadInput(String text) {
        console.printError(text);
        return ExitCodes.BAD_INPUT;
    }

    /** Something that holds in every run does not. */
    private int handleAssertionError(AssertionError e) {
        console.printError("violation: " + e.getMessage());
        printStackTrace(e);
        return ExitCodes.FAILED;
    }

    private int handleStackOverflow(StackOverflowError e) {
        console.printError("out of stack");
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
