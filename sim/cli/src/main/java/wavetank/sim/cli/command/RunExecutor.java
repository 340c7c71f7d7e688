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
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.ScenarioException;

/** Runs that know nothing of each other, several at a time. What each prints is kept until its turn has come, so that all is printed as if one came after the other. */
final class RunExecutor implements AutoCloseable {
    /** What one run printed, and how it ended. */
    record CompletedRun(String text, RunResult result) {}

    private final ExecutorService workers;

    RunExecutor(int jobs) {
        if (jobs < 1) {
            throw new UsageException("--jobs must be at least 1");
        }
        this.workers = Executors.newFixedThreadPool(jobs);
    }

    /** Begins as soon as a worker is free; {@code run} is given where to print. */
    Callable<CompletedRun> submitRun(Function<Consumer<String>, RunResult> run) {
        return submit(() -> {
            StringBuilder text = new StringBuilder();
            RunResult result = run.apply(text::append);
            return new CompletedRun(text.toString(), result);
        });
    }

    /** Does something as soon as a worker is free; what it comes to is waited for when it is called. */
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

    /** Waits for runs in their order, and counts them; {@code listener} sees one after the other. */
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

    /** The status of one scenario's runs; one that turns out not to be playable as written does not end the others. */
    static int statusOf(Callable<Integer> scenarioRuns, CliConsole console) throws Exception {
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
