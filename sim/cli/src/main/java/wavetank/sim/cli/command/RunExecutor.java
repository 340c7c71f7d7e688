package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import wavetank.sim.cli.output.SeedTally;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.run.output.RunResult;

/**
 * Executor for independent runs. Each run's output is buffered and printed in submission order, so it does not depend
 * on the number of threads.
 */
final class RunExecutor implements AutoCloseable {
    /** The buffered output and the result of one run. */
    record CompletedRun(String text, RunResult result) {}

    private final ExecutorService workers;

    RunExecutor(int jobs) {
        if (jobs < 1) {
            throw new UsageException("--jobs must be at least 1");
        }
        this.workers = Executors.newFixedThreadPool(jobs);
    }

    /** Submits a run, which receives the sink for its output. Calling the returned handle waits for the run. */
    Callable<CompletedRun> submitRun(Function<Consumer<String>, RunResult> run) {
        return submit(() -> {
            StringBuilder text = new StringBuilder();
            RunResult result = run.apply(text::append);
            return new CompletedRun(text.toString(), result);
        });
    }

    /** Submits a task. Calling the returned handle waits for its result. */
    <T> Callable<T> submit(Callable<T> work) {
        Future<T> future = workers.submit(work);
        return () -> join(future);
    }

    private static <T> T join(Future<T> run) throws InterruptedException {
        try {
            return run.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new AssertionError(e.getCause());
        }
    }

    /** Waits for the runs in order, passing each one to the listener and adding it to the tally. */
    static List<RunResult> awaitAll(List<Callable<CompletedRun>> runs, SeedTally tally, Consumer<CompletedRun> listener)
            throws Exception {
        List<RunResult> results = new ArrayList<>();
        for (Callable<CompletedRun> run : runs) {
            CompletedRun completed = run.call();
            listener.accept(completed);
            tally.add(completed.result());
            results.add(completed.result());
        }
        return results;
    }

    /**
     * Calls {@code scenarioRuns} and returns the exit status that it produces. A {@link ScenarioException} is printed
     * and reported as bad input instead of being thrown, so that the remaining scenarios still run.
     */
    static int callAndPrintScenarioError(Callable<Integer> scenarioRuns, CliConsole console) throws Exception {
        try {
            return scenarioRuns.call();
        } catch (ScenarioException e) {
            console.printError(String.valueOf(e.getMessage()));
            return ExitCodes.BAD_INPUT;
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
    }
}
