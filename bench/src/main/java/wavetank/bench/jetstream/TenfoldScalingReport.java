package wavetank.bench.jetstream;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;

/**
 * Prints how the cost per unit of work of JetStream operations changes when a parameter, such as the number of streams,
 * grows tenfold.
 *
 * <p>Measurements of the small and the large size alternate in one JVM, which cancels out JIT warm-up and machine load.
 * The result is the median ratio of thread CPU times. The parallel garbage collector is recommended because it keeps
 * related objects adjacent in memory.
 * <pre>
 * java -Xms1g -Xmx1g -XX:+UseParallelGC -XX:+UseTransparentHugePages \
 * -cp bench/target/benchmarks.jar wavetank.bench.jetstream.TenfoldScalingReport
 * </pre>
 */
public final class TenfoldScalingReport {
    private static final int ROUNDS = 25;
    private static final int WARM_UP_ROUNDS = 10;

    private static final ThreadMXBean THREAD_MX_BEAN = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /**
     * One of the two sizes being compared.
     *
     * @param size the value of the scaled parameter
     * @param repetitions how often the work is prepared and timed per round
     */
    private record Variant(int size, int repetitions, Runnable preparation, Runnable work) {
        /** Returns a variant that needs no preparation and times all repetitions together. */
        static Variant of(int size, int repetitions, Runnable work) {
            return new Variant(size, 1, () -> {}, () -> {
                for (int i = 0; i < repetitions; i++) {
                    work.run();
                }
            });
        }
    }

    private TenfoldScalingReport() {}

    public static void main(String[] args) {
        System.out.println("| unit of work | ns | ratio | bytes allocated | sizes |");
        System.out.println("|---|---|---|---|---|");
        measure("server evaluated for placement", 100_000, "servers", placements(10), placements(100));
        measure("meta entry applied", 20_000, "assignments", assignments(1_000), assignments(10_000));
        measure("assignment in a meta snapshot", 100_000, "assignments", snapshots(1_000), snapshots(10_000));
        MetaEntryBench small = metaEntryBench(1_000);
        MetaEntryBench large = metaEntryBench(10_000);
        measure("stream creation", 10_000, "streams", creations(small), creations(large));
        measure("stream update", 1_000, "streams", updates(small), updates(large));
        measure("stream moved off a removed server", 1_000, "streams per server", removals(100), removals(1_000));
        measure("R3 publish", 10_000, "payload bytes", publishes(100), publishes(1_000));
        measure("R3 delivery and ack", 1_000, "messages per pull", deliveries(100), deliveries(1_000));
    }

    private static Variant placements(int servers) {
        PlacementBench bench = new PlacementBench();
        bench.servers = servers;
        bench.setUp();
        return Variant.of(servers, 100_000 / servers, bench::decision);
    }

    private static Variant assignments(int count) {
        return Variant.of(count, 10_000, metaStateBench(count)::assignment);
    }

    private static Variant snapshots(int count) {
        return Variant.of(count, 100_000 / count, metaStateBench(count)::snapshot);
    }

    private static MetaStateBench metaStateBench(int assignments) {
        MetaStateBench bench = new MetaStateBench();
        bench.assignments = assignments;
        bench.setUp();
        return bench;
    }

    private static MetaEntryBench metaEntryBench(int streams) {
        MetaEntryBench bench = new MetaEntryBench();
        bench.assignments = streams;
        bench.setUp();
        return bench;
    }

    private static Variant creations(MetaEntryBench bench) {
        return Variant.of(bench.assignments, 10_000 / bench.assignments, bench::setUp);
    }

    private static Variant updates(MetaEntryBench bench) {
        return Variant.of(bench.assignments, 1_000, bench::updateStream);
    }

    private static Variant removals(int streamsPerServer) {
        ServerRemovalBench bench = new ServerRemovalBench();
        bench.streamsPerServer = streamsPerServer;
        bench.setUp();
        return new Variant(
                streamsPerServer, 1_000 / streamsPerServer, bench::restartRemovedServer, bench::serverRemoved);
    }

    private static Variant publishes(int bytes) {
        PublishBench bench = new PublishBench();
        bench.replicas = 3;
        bench.payload = bytes;
        bench.setUp();
        return Variant.of(bytes, 10_000, bench::oneByOne);
    }

    private static Variant deliveries(int messages) {
        DeliveryBench bench = new DeliveryBench();
        bench.messages = messages;
        bench.setUp();
        return new Variant(messages, 1_000 / messages, bench::publish, bench::pullAndAcknowledge);
    }

    // ---- alternating measurement

    private static void measure(String label, int unitsPerRound, String parameter, Variant small, Variant large) {
        Variant[] variants = {small, large};
        double[][] nanos = new double[2][ROUNDS];
        double[] ratios = new double[ROUNDS];
        long[] bytes = new long[2];
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            for (int position = 0; position < 2; position++) {
                int variant = Math.floorMod(round + position, 2);
                long time = 0;
                long allocated = 0;
                for (int i = 0; i < variants[variant].repetitions; i++) {
                    variants[variant].preparation.run();
                    allocated -= THREAD_MX_BEAN.getCurrentThreadAllocatedBytes();
                    time -= THREAD_MX_BEAN.getCurrentThreadCpuTime();
                    variants[variant].work.run();
                    time += THREAD_MX_BEAN.getCurrentThreadCpuTime();
                    allocated += THREAD_MX_BEAN.getCurrentThreadAllocatedBytes();
                }
                if (round >= 0) {
                    nanos[variant][round] = time / (double) unitsPerRound;
                    bytes[variant] = allocated / unitsPerRound;
                }
            }
            if (round >= 0) {
                ratios[round] = nanos[1][round] / nanos[0][round];
            }
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %,.0f · %,.0f | %.2f | %,d · %,d | %s %,d · %,d |%n",
                label,
                median(nanos[0]),
                median(nanos[1]),
                median(ratios),
                bytes[0],
                bytes[1],
                parameter,
                small.size,
                large.size);
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
