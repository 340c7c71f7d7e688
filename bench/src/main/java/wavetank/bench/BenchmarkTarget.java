package wavetank.bench;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.bench.raft.LoadBench;

/**
 * One row of the {@link Report}: a benchmark, its optional baseline and its performance targets.
 *
 * @param title the row's label
 * @param benchmark the wavetank benchmark
 * @param baseline the benchmark to compare with, or null
 * @param unitsPerOperation the units of work per operation
 * @param minRate the minimum units per second, or 0 for no target
 * @param minRatio the minimum ratio to the baseline's rate, or 0 for no target
 * @param maxBytes the maximum bytes allocated per operation, or infinity for no limit
 */
record BenchmarkTarget(
        String title,
        BenchmarkRef benchmark,
        @Nullable BenchmarkRef baseline,
        double unitsPerOperation,
        double minRate,
        double minRatio,
        double maxBytes) {
    /** A benchmark method, written as {@code Class.method}, with parameters written as {@code name=value}. */
    record BenchmarkRef(String method, List<String> parameters) {
        static BenchmarkRef of(String method, String... parameters) {
            return new BenchmarkRef(method, List.of(parameters));
        }
    }

    /** The bytes per operation that {@code -prof gc} may report for code that does not allocate. */
    private static final double NO_ALLOCATION = 0.1;

    /** Events per simulated second in an idle three-peer group: one tick, two heartbeats and two responses. */
    static final int IDLE_EVENTS = 5;

    static final int SECONDS_PER_MINUTE = 60;

    /** Target in simulated hours per second for 10,000 quiesced groups. */
    private static final double IDLE_HOURS = 100;

    /** Target in report rows per second. */
    private static final double REPORT_ROWS = 20_000;

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;
    private static final double MILLION = 1e6;

    /** The maximum slowdown from enabling all invariant checks. */
    private static final double MAX_CHECK_SLOWDOWN = 2.5;

    /** Group sizes for elections and leadership transfers. */
    private static final int[] PEERS = {3, 5, 7};

    /** Targets in millions of elections per second, by group size. */
    private static final double[] ELECTION_RATES = {0.8, 0.4, 0.25};

    private static final double[] MICRO_RAFT_RATIOS = {4.3, 7.5, 11};

    /** Returns all targets in report order. */
    static List<BenchmarkTarget> all() {
        List<BenchmarkTarget> targets = new ArrayList<>();
        elections(targets);
        transfers(targets);
        entries(targets);
        idle(targets);
        checks(targets);
        queues(targets);
        others(targets);
        jetStream(targets);
        return targets;
    }

    private static void elections(List<BenchmarkTarget> targets) {
        for (int i = 0; i < PEERS.length; i++) {
            String unitsPerOperation = "peers=" + PEERS[i];
            BenchmarkRef benchmark = BenchmarkRef.of("ElectionBench.leaderDisconnected", unitsPerOperation);
            targets.add(new BenchmarkTarget(
                    "elections R" + PEERS[i] + ", return included",
                    benchmark,
                    BenchmarkRef.of("MicroRaftElectionBench.leaderDisconnected", unitsPerOperation),
                    1,
                    ELECTION_RATES[i] * MILLION,
                    MICRO_RAFT_RATIOS[i],
                    NO_ALLOCATION));
            targets.add(new BenchmarkTarget(
                    "elections R" + PEERS[i] + ", until the next leader (wall)",
                    BenchmarkRef.of("LeaderLossBench.nextLeader", unitsPerOperation),
                    BenchmarkRef.of("MicroRaftLeaderLossBench.nextLeader", unitsPerOperation),
                    1,
                    ELECTION_RATES[i] * MILLION,
                    MICRO_RAFT_RATIOS[i],
                    UNLIMITED));
            targets.add(new BenchmarkTarget(
                    "elections R" + PEERS[i] + ", the same after SIGKILL (wall)",
                    BenchmarkRef.of("LeaderLossBench.nextLeaderAfterKill", unitsPerOperation),
                    null,
                    1,
                    ELECTION_RATES[i] * MILLION,
                    0,
                    UNLIMITED));
            targets.add(new BenchmarkTarget(
                    "elections R" + PEERS[i] + " by SIGKILL, restart included",
                    BenchmarkRef.of("ElectionBench.leaderKilled", unitsPerOperation),
                    null,
                    1,
                    0,
                    0,
                    UNLIMITED));
        }
    }

    private static void transfers(List<BenchmarkTarget> targets) {
        for (int i = 0; i < PEERS.length; i++) {
            String unitsPerOperation = "peers=" + PEERS[i];
            targets.add(new BenchmarkTarget(
                    "transfers R" + PEERS[i],
                    BenchmarkRef.of("StepDownBench.transfer", unitsPerOperation),
                    BenchmarkRef.of("MicroRaftStepDownBench.transfer", unitsPerOperation),
                    1,
                    ELECTION_RATES[i] * MILLION,
                    MICRO_RAFT_RATIOS[i],
                    UNLIMITED));
        }
    }

    private static void entries(List<BenchmarkTarget> targets) {
        int[] peers = {3, 5};
        double[] single = {2, 1};
        double[] batch = {25, 12};
        for (int i = 0; i < peers.length; i++) {
            String unitsPerOperation = "peers=" + peers[i];
            targets.add(new BenchmarkTarget(
                    "entries R" + peers[i] + ", one by one",
                    BenchmarkRef.of("ReplicationBench.oneByOne", unitsPerOperation),
                    BenchmarkRef.of("MicroRaftReplicationBench.oneByOne", unitsPerOperation),
                    1,
                    single[i] * MILLION,
                    2.4,
                    NO_ALLOCATION));
            targets.add(new BenchmarkTarget(
                    "entries R" + peers[i] + ", batch of 64",
                    BenchmarkRef.of("ReplicationBench.batch64", unitsPerOperation),
                    BenchmarkRef.of("MicroRaftReplicationBench.batch64", unitsPerOperation),
                    1,
                    batch[i] * MILLION,
                    7,
                    NO_ALLOCATION));
            targets.add(new BenchmarkTarget(
                    "entries R" + peers[i] + ", queued by the leader",
                    BenchmarkRef.of("ReplicationBench.proposed", unitsPerOperation),
                    null,
                    1,
                    0,
                    0,
                    NO_ALLOCATION));
        }
    }

    private static void idle(List<BenchmarkTarget> targets) {
        for (int groups : new int[] {100, 1_000, 10_000}) {
            targets.add(new BenchmarkTarget(
                    "simulated s of " + groups + " idle groups",
                    BenchmarkRef.of(
                            "IdleBench.stretch", "groups=" + groups, "servers=5", "seconds=60", "quiesced=false"),
                    null,
                    SECONDS_PER_MINUTE,
                    0,
                    0,
                    NO_ALLOCATION * IDLE_EVENTS * groups));
        }
        targets.add(new BenchmarkTarget(
                "simulated s of 100 groups, 10 entries a second each",
                BenchmarkRef.of("LoadBench.stretch", "groups=100"),
                null,
                LoadBench.SECONDS,
                0,
                0,
                UNLIMITED));
        for (String ending : new String[] {"counted", "lookedAt"}) {
            targets.add(new BenchmarkTarget(
                    "idle hours of 10,000 groups, skipped and " + (ending.equals("counted") ? "counted" : "looked at"),
                    BenchmarkRef.of("IdleHourBench." + ending, "groups=10000"),
                    null,
                    1,
                    IDLE_HOURS,
                    0,
                    UNLIMITED));
        }
    }

    /** Compares the rate with all invariant checks enabled to the rate without them. */
    private static void checks(List<BenchmarkTarget> targets) {
        for (String work : List.of("election", "entry", "idleSecond")) {
            targets.add(new BenchmarkTarget(
                    "all rules on, beside off: " + work,
                    BenchmarkRef.of("InvariantCheckBench." + work, "checks=on"),
                    BenchmarkRef.of("InvariantCheckBench." + work, "checks=off"),
                    1,
                    0,
                    1 / MAX_CHECK_SLOWDOWN,
                    UNLIMITED));
        }
    }

    private static void queues(List<BenchmarkTarget> targets) {
        for (int pending : new int[] {10, 100, 1_000, 10_000}) {
            String unitsPerOperation = "pending=" + pending;
            BenchmarkRef wheel = BenchmarkRef.of("EventQueueBench.wheel", unitsPerOperation);
            String title = "events, " + pending + " pending, beside ";
            targets.add(new BenchmarkTarget(
                    title + "PriorityQueue",
                    wheel,
                    BenchmarkRef.of("EventQueueBench.priorityQueue", unitsPerOperation),
                    1,
                    0,
                    pending < 100 ? 0 : 1,
                    NO_ALLOCATION));
            targets.add(new BenchmarkTarget(
                    title + "OpenSearch",
                    wheel,
                    BenchmarkRef.of("OpenSearchTaskQueueBench.taskQueue", unitsPerOperation),
                    1,
                    0,
                    1,
                    UNLIMITED));
        }
    }

    private static void jetStream(List<BenchmarkTarget> targets) {
        for (int servers : new int[] {9, 100}) {
            targets.add(withoutTarget(
                    "placements among " + servers + " servers",
                    BenchmarkRef.of("PlacementBench.decision", "servers=" + servers),
                    1));
        }
        for (int assignments : new int[] {1_000, 10_000}) {
            String unitsPerOperation = "assignments=" + assignments;
            targets.add(withoutTarget(
                    "meta entries applied, " + assignments + " there",
                    BenchmarkRef.of("MetaStateBench.assignment", unitsPerOperation),
                    2));
            targets.add(withoutTarget(
                    "assignments in meta snapshots of " + assignments,
                    BenchmarkRef.of("MetaStateBench.snapshot", unitsPerOperation),
                    assignments));
        }
        for (int held : new int[] {100, 1_000}) {
            targets.add(withoutTarget(
                    "streams moved when a server with " + held + " is removed (wall)",
                    BenchmarkRef.of("ServerRemovalBench.serverRemoved", "held=" + held),
                    held));
        }
        for (int messages : new int[] {100, 1_000}) {
            targets.add(withoutTarget(
                    "messages given out and acknowledged, " + messages + " a pull (wall)",
                    BenchmarkRef.of("DeliveryBench.pullAndAcknowledge", "messages=" + messages),
                    messages));
        }
    }

    /** Returns a row that is measured but has no target. */
    private static BenchmarkTarget withoutTarget(String title, BenchmarkRef benchmark, double unitsPerOperation) {
        return new BenchmarkTarget(title, benchmark, null, unitsPerOperation, 0, 0, UNLIMITED);
    }

    private static void others(List<BenchmarkTarget> targets) {
        targets.add(new BenchmarkTarget(
                "entries of a catch-up of a million",
                BenchmarkRef.of("CatchupBench.diskReplaced", "entries=1000000", "peers=3"),
                null,
                MILLION,
                MILLION,
                0,
                UNLIMITED));
        for (int entries : new int[] {1_000, 100_000}) {
            targets.add(new BenchmarkTarget(
                    "entries dropped by a snapshot of " + entries + " (wall)",
                    BenchmarkRef.of("SnapshotBench.snapshotAndCompact", "entries=" + entries),
                    null,
                    entries,
                    40 * MILLION,
                    0,
                    UNLIMITED));
        }
        for (int streams : new int[] {1_000, 10_000}) {
            targets.add(new BenchmarkTarget(
                    "rows of reports on " + streams + " streams",
                    BenchmarkRef.of("ReportBench.bothReports", "streams=" + streams),
                    null,
                    streams,
                    REPORT_ROWS,
                    0,
                    UNLIMITED));
        }
        int[] replicas = {1, 3, 5};
        double[] rates = {0.5, 0.3, 0.2};
        for (int i = 0; i < replicas.length; i++) {
            String unitsPerOperation = "replicas=" + replicas[i];
            targets.add(new BenchmarkTarget(
                    "publishes R" + replicas[i] + ", one by one",
                    BenchmarkRef.of("PublishBench.oneByOne", unitsPerOperation, "payload=128"),
                    null,
                    1,
                    rates[i] * MILLION,
                    0,
                    UNLIMITED));
            targets.add(new BenchmarkTarget(
                    "publishes R" + replicas[i] + ", 64 in flight",
                    BenchmarkRef.of("PublishBench.batch64", unitsPerOperation, "payload=128"),
                    null,
                    1,
                    0,
                    0,
                    UNLIMITED));
        }
    }
}
