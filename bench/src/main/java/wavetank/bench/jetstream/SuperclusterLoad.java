package wavetank.bench.jetstream;

import static wavetank.core.kernel.Micros.SECOND;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;
import java.util.Locale;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Load test with three clusters of three servers and 1,000 R3 streams, each with three consumers. It creates the
 * assets, kills the meta leader's cluster and runs two {@code nats} reports, with all invariant checks enabled. It
 * prints the wall and CPU time of each phase and the peak heap.
 *
 * <p>Target: one minute and 2 GiB.
 *
 * <pre>
 * java -Xmx2g -XX:+UseSerialGC -cp bench/target/benchmarks.jar wavetank.bench.jetstream.SuperclusterLoad
 * </pre>
 */
public final class SuperclusterLoad {
    private static final int CLUSTERS = 3;
    private static final int SERVERS_PER_CLUSTER = 3;
    private static final int STREAMS = 1_000;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double BYTES_PER_MIB = 1 << 20;

    private SuperclusterLoad() {}

    public static void main(String[] args) {
        int streams = args.length == 0 ? STREAMS : Integer.parseInt(args[0]);
        ScenarioRun run = new ScenarioRun(
                ScenarioReader.read("supercluster.yaml", scenario(streams)), 1, CliStyle.MODERN, new NoOpOutput());
        timed("create assets", run::setUp);
        timed("lose one cluster", () -> killMetaLeaderCluster(run, streams));
        timed("run reports", () -> {
            runReport(run, "stream report");
            runReport(run, "server report jetstream");
        });
        System.out.printf(
                Locale.ROOT,
                "total %.1f s wall, %.1f s CPU; peak heap %.0f MiB%n",
                ManagementFactory.getRuntimeMXBean().getUptime() / 1e3,
                cpuNanos() / NANOS_PER_SECOND,
                peakHeapBytes() / BYTES_PER_MIB);
    }

    static String scenario(int streams) {
        StringBuilder text = new StringBuilder(
                """
                scenario: a supercluster
                clusters: [{name: C1, servers: %1$s}, {name: C2, servers: %1$s}, {name: C3, servers: %1$s}]
                meta leader: n1-c1
                streams:
                """
                        .formatted(SERVERS_PER_CLUSTER));
        for (int i = 0; i < streams; i++) {
            text.append("  - {name: S" + i + ", subjects: [s" + i + "], replicas: 3, placement: {cluster: C"
                    + (i % CLUSTERS + 1) + "}, consumers: [{name: A}, {name: B}, {name: C}]}\n");
        }
        return text.toString();
    }

    private static void timed(String description, Runnable phase) {
        long wallStart = System.nanoTime();
        long cpuStart = cpuNanos();
        phase.run();
        System.out.printf(
                Locale.ROOT,
                "%-17s %5.1f s wall, %5.1f s CPU%n",
                description,
                (System.nanoTime() - wallStart) / NANOS_PER_SECOND,
                (cpuNanos() - cpuStart) / NANOS_PER_SECOND);
    }

    /**
     * Kills the meta leader's cluster and verifies that, 30 s later, the meta group and the streams of the other
     * clusters have leaders.
     */
    static void killMetaLeaderCluster(ScenarioRun run, int streams) {
        List<SimServer> killedServers = run.cluster().servers().subList(0, SERVERS_PER_CLUSTER);
        killedServers.forEach(run.cluster()::kill);
        run.cluster().loop().runUntil(run.cluster().now() + 30 * SECOND);
        require(run.inspector().leader(new GroupRef.Meta()).isPresent(), "no meta leader was elected");
        for (int i = 0; i < streams; i++) {
            boolean hasLeader =
                    run.inspector().leader(new GroupRef.Stream("S" + i)).isPresent();
            require(hasLeader == (i % CLUSTERS != 0), "S" + i + " must have a leader if and only if its cluster is up");
        }
    }

    private static void runReport(ScenarioRun run, String command) {
        CommandResult result = run.nats(command);
        require(result.exit() == 0, command + ": " + result.text());
    }

    private static void require(boolean condition, String description) {
        if (!condition) {
            throw new IllegalStateException(description);
        }
    }

    private static long cpuNanos() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }

    private static double peakHeapBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getPeakUsage)
                .mapToLong(usage -> usage.getUsed())
                .sum();
    }
}
