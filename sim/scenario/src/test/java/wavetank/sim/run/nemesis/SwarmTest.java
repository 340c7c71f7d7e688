package wavetank.sim.run.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;

/**
 * Runs five virtual minutes of random faults per seed, and checks that all invariants hold and no acknowledged message
 * is lost.
 */
final class SwarmTest {
    private static final int WORKERS = 2;

    private record Run(RunResult result, List<String> failures) {}

    private static Run run(Scenario scenario, long seed) {
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(scenario, seed, CliStyle.MODERN, recorder).run(OptionalLong.empty());
        return new Run(result, recorder.failures());
    }

    @Tag("slow")
    @Test
    void invariantsHoldUnderProcessAndNetworkFaults() throws InterruptedException, ExecutionException {
        assertInvariantsHold(1, 100);
    }

    @Tag("campaign")
    @Test
    void invariantsHoldInLongCampaign() throws InterruptedException, ExecutionException {
        assertInvariantsHold(101, 500);
    }

    private static void assertInvariantsHold(long from, long to) throws InterruptedException, ExecutionException {
        Scenario scenario = RunResources.scenario("first/10-random-faults.yaml");
        ExecutorService workers = Executors.newFixedThreadPool(WORKERS);
        long faults = 0;
        try {
            List<Future<Run>> runs = new ArrayList<>();
            for (long seed = from; seed <= to; seed++) {
                long runSeed = seed;
                runs.add(workers.submit(() -> run(scenario, runSeed)));
            }
            for (Future<Run> future : runs) {
                Run run = future.get();
                assertThat(run.result().verdict())
                        .as(
                                "./wavetank run scenarios/first/10-random-faults.yaml --seed %d: %s",
                                run.result().seed(), run.failures())
                        .isEqualTo(RunResult.Verdict.PASS);
                faults += run.result().faults();
            }
        } finally {
            workers.shutdownNow();
        }
        assertThat(faults / (to - from + 1)).as("faults per run").isGreaterThanOrEqualTo(20);
    }
}
