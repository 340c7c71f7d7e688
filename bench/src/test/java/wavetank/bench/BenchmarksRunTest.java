package wavetank.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Smoke test that runs every benchmark briefly with its small parameter values. The scores are not meaningful. */
class BenchmarksRunTest {
    /** The number of results expected from each benchmark class: its methods times its parameter combinations. */
    private static final int ELECTION = 2 * 3;

    private static final int LEADER_LOSS = 2 * 3;
    private static final int REPLICATION = 3 * 2;
    private static final int STEP_DOWN = 3;
    private static final int CATCHUP = 1;
    private static final int SNAPSHOT = 1;
    private static final int PUBLISH = 2 * 3;
    private static final int IDLE = 2;
    private static final int LOAD = 1;
    private static final int IDLE_HOUR = 2;
    private static final int EVENT_QUEUE = 2 * 4;
    private static final int REPORT = 1;
    private static final int INVARIANT_CHECK = 3 * 2;
    private static final int PLACEMENT = 2;
    private static final int META_STATE = 2;
    private static final int META_ENTRY = 2;
    private static final int SERVER_REMOVAL = 1;
    private static final int DELIVERY = 1;
    private static final int PROPERTY_TRY = 1;
    private static final int WAVETANK = ELECTION
            + LEADER_LOSS
            + REPLICATION
            + STEP_DOWN
            + CATCHUP
            + SNAPSHOT
            + PUBLISH
            + IDLE
            + IDLE_HOUR
            + LOAD
            + EVENT_QUEUE
            + REPORT
            + INVARIANT_CHECK
            + PLACEMENT
            + META_STATE
            + META_ENTRY
            + SERVER_REMOVAL
            + DELIVERY
            + PROPERTY_TRY;
    private static final int MICRO_RAFT = 2 * 3 + 2 * 2 + 3;

    @Test
    void everyBenchmarkRuns() throws RunnerException {
        Options options = new OptionsBuilder()
                .include("wavetank\\.bench\\..*")
                .exclude(".*OpenSearch.*")
                .param("entries", "1000")
                .param("seconds", "1")
                .param("groups", "100")
                .param("streams", "1000")
                .param("assignments", "1000")
                .param("streamsPerServer", "9")
                .param("messages", "100")
                .forks(0)
                .warmupIterations(0)
                .measurementIterations(1)
                .measurementTime(TimeValue.milliseconds(50))
                .addProfiler(CpuTimeProfiler.class)
                .verbosity(VerboseMode.SILENT)
                .shouldFailOnError(true)
                .build();

        Collection<RunResult> results = new Runner(options).run();

        assertThat(results).hasSize(WAVETANK + MICRO_RAFT).allSatisfy(result -> {
            assertThat(result.getPrimaryResult().getScore()).isPositive();
            assertThat(result.getSecondaryResults()).containsKey("cpu");
        });
    }
}
