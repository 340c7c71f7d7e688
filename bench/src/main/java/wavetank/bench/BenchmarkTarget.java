package wavetank.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        private static final List<String> PACKAGES = List.of("raft", "jetstream", "queue", "microraft");

        static BenchmarkRef of(String method, String... parameters) {
            return new BenchmarkRef(method, List.of(parameters));
        }

        /** Returns the qualified name of the benchmark's class, or empty if it is not in this build. */
        Optional<String> className() {
            String simpleName = method.substring(0, method.indexOf('.'));
            return PACKAGES.stream()
                    .map(name -> "wavetank.bench." + name + "." + simpleName)
                    .filter(name -> BenchmarkRef.class.getResource("/" + name.replace('.', '/') + ".class") != null)
                    .findFirst();
        }
    }

    /** The bytes per operation that {@code -prof gc} may report for code that does not allocate. */
    private static final double ALLOCATION_NOISE_BYTES = 0.1;

    /** Events per simulated second in an idle three-peer group: one tick, two heartbeats and two responses. */
    static final int IDLE_EVENTS_PER_SECOND = 5;

    static final int SECONDS_PER_MINUTE = 60;

    /**
     * The minimum simulated hours per second of CPU time for 10,000 quiesced Raft groups, which are idle groups whose
     * heartbeats are not simulated individually.
     */
    private static final double IDLE_HOURS_PER_SECOND = 100;

    /** The minimum number of {@code nats} CLI report rows rendered per second. */
    private static final double REPORT_ROWS_PER_SECOND = 20_000;

    /** The minimum number of tries per second of a short property test, with all invariant checks enabled. */
    private static final double PROPERTY_TRIES_PER_SECOND = 1_140;

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;
    private static final double MILLION = 1e6;

    /** The maximum slowdown from enabling all invariant checks. */
    private static final double MAX_CHECK_SLOWDOWN = 2.5;

    /** Group sizes for elections and leadership transfers. */
    private static final int[] GROUP_SIZES = {3, 5, 7};

    /**
     * The minimum rates, in millions of elections or leadership transfers per second, in the order of
     * {@link #GROUP_SIZES}.
     */
    private static final double[] ELECTION_RATES = {0.8, 0.4, 0.25};

    /**
     * The minimum speed-ups over MicroRaft in elections and leadership transfers, in the order of {@link #GROUP_SIZES}.
     */
    private static final double[] MIN_SPEEDUPS_OVER_MICRO_RAFT = {4.3, 7.5, 11};

    /** Returns all targets in report order. */
    static List<BenchmarkTarget> all() {
        List<BenchmarkTarget> targets = new ArrayList<>();
        addElectionTargets(targets);
        addTransferTargets(targets);
        addReplicationTargets(targets);
        addIdleTargets(targets);
        addInvariantCheckTargets(targets);
        addEventQueueTargets(targets);
        addOtherTargets(targets);
        addJetStreamTargets(targets);
        return targets;
    }

    private static void addElectionTargets(List<BenchmarkTarget> targets) {
        for (int i = 0; i < GROUP_SIZES.length; i++) {
            String parameter = "peers=" + GROUP_SIZES[i];
            BenchmarkRef benchmark = BenchmarkRef.of("ElectionBench.leaderDisconnected", parameter);
            targets.add(new BenchmarkTarget(
                    "elections R" + GROUP_SIZES[i] + ", full failover",
                    benchmark,
                    BenchmarkRef.of("MicroRaftElectionBench.leaderDisconnected", parameter),
                    1,
                    ELECTION_RATES[i] * MILLION,
                    MIN_SPEEDUPS_OVER_MICRO_RAFT[i],
                    ALLOCATION_NOISE_BYTES));
            targets.add(new BenchmarkTarget(
                    "elections R" + GROUP_SIZES[i] + ", until new leader (wall)",
                    BenchmarkRef.of("LeaderLossBench.nextLeader", parameter),
                    BenchmarkRef.of("MicroRaftLeaderLossBench.nextLeader", parameter),
                    1,
                    ELECTION_RATES[i] * MILLION,
                    MIN_SPEEDUPS_OVER_MICRO_RAFT[i],
                    UNLIMITED));
            targets.add(new BenchmarkTarget(
                    "elections R" + GROUP_SIZES[i] + ", after SIGKILL (wall)",
                    BenchmarkRef.of("LeaderLossBench.nextLeaderAfterKill", parameter),
                    null,
                    1,
                    ELECTION_RATES[i] * MILLION,
                    0,
                    UNLIMITED));
            targets.add(new BenchmarkTarget(
                    "elections R" + GROUP_SIZES[i] + ", SIGKILL and restart",
                    BenchmarkRef.of("ElectionBench.leaderKilled", parameter),
                    null,
                    1,
                    0,
                    0,
                    UNLIMITED));
        }
    }

    private static void addTransferTargets(List<BenchmarkTarget> targets) {
        for (int i = 0; i < GROUP_SIZES.length; i++) {
            String parameter = "peers=" + GROUP_SIZES[i];
            targets.add(new BenchmarkTarget(
                    "transfers R" + GROUP_SIZES[i],
                    BenchmarkRef.of("StepDownBench.transfer", parameter),
                    BenchmarkRef.of("MicroRaftStepDownBench.transfer", parameter),
                    1,
                    ELECTION_RATES[i] * MILLION,
                    MIN_SPEEDUPS_OVER_MICRO_RAFT[i],
                    UNLIMITED));
        }
    }

    private static void addReplicationTargets(List<BenchmarkTarget> targets) {
        int[] peers = {3, 5};
        double[] singleEntryRates = {2, 1};
        double[] batchRates = {25, 12};
        for (int i = 0; i < peers.length; i++) {
            String parameter = "peers=" + peers[i];
            targets.add(new BenchmarkTarget(
                    "entries R" + peers[i] + ", single",
                    BenchmarkRef.of("ReplicationBench.oneByOne", parameter),
                    BenchmarkRef.of("MicroRaftReplicationBench.oneByOne", parameter),
                    1,
                    singleEntryRates[i] * MILLION,
                    2.4,
                    ALLOCATION_NOISE_BYTES));
            targets.add(new BenchmarkTarget(
                    "entries R" + peers[i] + ", batch of 64",
                    BenchmarkRef.of("ReplicationBench.batch64", parameter),
                    BenchmarkRef.of("MicroRaftReplicationBench.batch64", parameter),
                    1,
                    batchRates[i] * MILLION,
                    7,
                    ALLOCATION_NOISE_BYTES));
            targets.add(new BenchmarkTarget(
                    "entries R" + peers[i] + ", through proposal queue",
                    BenchmarkRef.of("ReplicationBench.proposed", parameter),
                    null,
                    1,
                    0,
                    0,
                    ALLOCATION_NOISE_BYTES));
        }
    }

    private static void addIdleTargets(List<BenchmarkTarget> targets) {
        for (int groups : new int[] {100, 1_000, 10_000}) {
            targets.add(new BenchmarkTarget(
                    "simulated seconds, " + groups + " idle groups",
                    BenchmarkRef.of(
                            "IdleBench.simulate", "groups=" + groups, "servers=5", "seconds=60", "quiesced=false"),
                    null,
                    SECONDS_PER_MINUTE,
                    0,
                    0,
                    ALLOCATION_NOISE_BYTES * IDLE_EVENTS_PER_SECOND * groups));
        }
        targets.add(new BenchmarkTarget(
                "simulated seconds, 100 groups at 10 entries/s",
                BenchmarkRef.of("LoadBench.simulate", "groups=100"),
                null,
                LoadBench.SECONDS,
                0,
                0,
                UNLIMITED));
        for (String query : List.of("eventCount", "lastContacts")) {
            targets.add(new BenchmarkTarget(
                    "hours of 10000 quiesced groups, " + query,
                    BenchmarkRef.of("IdleHourBench." + query, "groups=10000"),
                    null,
                    1,
                    IDLE_HOURS_PER_SECOND,
                    0,
                    UNLIMITED));
        }
    }

    /** Adds the targets that compare the rate with all invariant checks enabled to the rate without them. */
    private static void addInvariantCheckTargets(List<BenchmarkTarget> targets) {
        for (String workload : List.of("election", "entry", "idleSecond")) {
            targets.add(new BenchmarkTarget(
                    "invariant checks on vs off, " + workload,
                    BenchmarkRef.of("InvariantCheckBench." + workload, "checks=on"),
                    BenchmarkRef.of("InvariantCheckBench." + workload, "checks=off"),
                    1,
                    0,
                    1 / MAX_CHECK_SLOWDOWN,
                    UNLIMITED));
        }
    }

    private static void addEventQueueTargets(List<BenchmarkTarget> targets) {
        for (int pending : new int[] {10, 100, 1_000, 10_000}) {
            String parameter = "pending=" + pending;
            BenchmarkRef wheel = BenchmarkRef.of("EventQueueBench.wheel", parameter);
            String title = "events, " + pending + " pending, vs ";
            targets.add(new BenchmarkTarget(
                    title + "PriorityQueue",
                    wheel,
                    BenchmarkRef.of("EventQueueBench.priorityQueue", parameter),
                    1,
                    0,
                    pending < 100 ? 0 : 1,
                    ALLOCATION_NOISE_BYTES));
            targets.add(new BenchmarkTarget(
                    title + "OpenSearch",
                    wheel,
                    BenchmarkRef.of("OpenSearchTaskQueueBench.taskQueue", parameter),
                    1,
                    0,
                    1,
                    UNLIMITED));
        }
    }

    private static void addJetStreamTargets(List<BenchmarkTarget> targets) {
        targets.add(new BenchmarkTarget(
                "property tries, failover on 5 servers",
                BenchmarkRef.of("PropertyTryBench.failover"),
                null,
                1,
                PROPERTY_TRIES_PER_SECOND,
                0,
                UNLIMITED));
        for (int servers : new int[] {9, 100}) {
            targets.add(withoutTarget(
                    "placements among " + servers + " servers",
                    BenchmarkRef.of("PlacementBench.decision", "servers=" + servers),
                    1));
        }
        for (int assignments : new int[] {1_000, 10_000}) {
            String parameter = "assignments=" + assignments;
            targets.add(withoutTarget(
                    "meta entries, " + assignments + " assignments",
                    BenchmarkRef.of("MetaStateBench.assignment", parameter),
                    2));
            targets.add(withoutTarget(
                    "assignments snapshotted, " + assignments + " per snapshot",
                    BenchmarkRef.of("MetaStateBench.snapshot", parameter),
                    assignments));
        }
        for (int streams : new int[] {100, 1_000}) {
            targets.add(withoutTarget(
                    "streams moved, " + streams + " per server (wall)",
                    BenchmarkRef.of("ServerRemovalBench.serverRemoved", "streamsPerServer=" + streams),
                    streams));
        }
        for (int messages : new int[] {100, 1_000}) {
            targets.add(withoutTarget(
                    "messages acked, " + messages + " per pull (wall)",
                    BenchmarkRef.of("DeliveryBench.pullAndAcknowledge", "messages=" + messages),
                    messages));
        }
    }

    /** Returns a row that is measured but has no target. */
    private static BenchmarkTarget withoutTarget(String title, BenchmarkRef benchmark, double unitsPerOperation) {
        return new BenchmarkTarget(title, benchmark, null, unitsPerOperation, 0, 0, UNLIMITED);
    }

    private static void addOtherTargets(List<BenchmarkTarget> targets) {
        targets.add(new BenchmarkTarget(
                "catch-up entries, log of 1000000",
                BenchmarkRef.of("CatchupBench.diskReplaced", "entries=1000000", "peers=3"),
                null,
                MILLION,
                MILLION,
                0,
                UNLIMITED));
        for (int entries : new int[] {1_000, 100_000}) {
            targets.add(new BenchmarkTarget(
                    "compacted entries, log of " + entries + " (wall)",
                    BenchmarkRef.of("SnapshotBench.snapshotAndCompact", "entries=" + entries),
                    null,
                    entries,
                    40 * MILLION,
                    0,
                    UNLIMITED));
        }
        for (int streams : new int[] {1_000, 10_000}) {
            targets.add(new BenchmarkTarget(
                    "report rows, " + streams + " streams",
                    BenchmarkRef.of("ReportBench.bothReports", "streams=" + streams),
                    null,
                    streams,
                    REPORT_ROWS_PER_SECOND,
                    0,
                    UNLIMITED));
        }
        int[] replicas = {1, 3, 5};
        double[] rates = {0.5, 0.3, 0.2};
        for (int i = 0; i < replicas.length; i++) {
            String parameter = "replicas=" + replicas[i];
            targets.add(new BenchmarkTarget(
                    "publishes R" + replicas[i] + ", single",
                    BenchmarkRef.of("PublishBench.oneByOne", parameter, "payload=128"),
                    null,
                    1,
                    rates[i] * MILLION,
                    0,
                    UNLIMITED));
            targets.add(new BenchmarkTarget(
                    "publishes R" + replicas[i] + ", 64 in flight",
                    BenchmarkRef.of("PublishBench.batch64", parameter, "payload=128"),
                    null,
                    1,
                    0,
                    0,
                    UNLIMITED));
        }
    }
}
