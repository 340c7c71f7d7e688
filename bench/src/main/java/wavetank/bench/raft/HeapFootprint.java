package wavetank.bench.raft;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.management.JMException;
import javax.management.ObjectName;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.raft.log.Operation;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures the heap used by a quiesced three-peer group and by a log entry, from JVM class histograms taken before and
 * after adding many of them.
 *
 * <pre>
 * java -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -cp bench/target/benchmarks.jar wavetank.bench.raft.HeapFootprint
 * </pre>
 *
 * <p>Without {@code MarkSweepDeadRatio=0}, the collector may leave dead objects that would be counted.
 */
public final class HeapFootprint {
    private static final int SERVERS = 5;
    private static final int WARMUP_GROUPS = 64;
    private static final int MEASURED_GROUPS = 10_000;
    private static final int ENTRIES = 320_000;

    /** The classes that make up strings. */
    private static final Set<String> STRING_CLASSES = Set.of(String.class.getName(), byte[].class.getName());

    /** The minimum bytes per group for a class to be listed. */
    private static final double MIN_REPORTED_BYTES = 0.5;

    private HeapFootprint() {}

    public static void main(String[] args) throws JMException {
        Map<String, Double> bytes = bytesPerGroup(true);
        bytes.entrySet().stream()
                .filter(entry -> Math.abs(entry.getValue()) >= MIN_REPORTED_BYTES)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .forEach(entry -> print(entry.getValue(), entry.getKey()));
        print(sum(bytes), "total per quiesced group");
        bytes.keySet().removeAll(STRING_CLASSES);
        print(sum(bytes), "total excluding strings");
        print(sum(bytesPerGroup(false)), "total per active group");
        for (int peers : new int[] {3, 5}) {
            for (int inFlight : new int[] {1, 500}) {
                print(
                        bytesPerOperation(peers, inFlight, 1),
                        "per entry in " + peers + " logs, " + inFlight + " in flight");
            }
        }
        for (int batch : new int[] {2, 4, 64}) {
            print(bytesPerOperation(3, 1, batch), "per operation in a batch of " + batch);
        }
    }

    private static double sum(Map<String, Double> bytes) {
        return bytes.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private static void print(double bytes, String label) {
        System.out.printf(Locale.ROOT, "%8.1f  %s%n", bytes, label);
    }

    /**
     * Returns the mean bytes per group, by class.
     *
     * @param quiesced whether the simulator skips the heartbeat events of the idle groups
     */
    private static Map<String, Double> bytesPerGroup(boolean quiesced) throws JMException {
        RaftSimulation simulation = RaftSimulations.newSimulation(SERVERS);
        simulation.skipHeartbeats(quiesced);
        addIdleGroups(simulation, WARMUP_GROUPS);
        return heapGrowthPerItem(MEASURED_GROUPS, () -> addIdleGroups(simulation, MEASURED_GROUPS));
    }

    private static void addIdleGroups(RaftSimulation simulation, int groups) {
        RaftSimulations.addGroupsWithLeaders(simulation, SERVERS, groups);
        simulation.runUntil(simulation.now() + RaftSimulations.QUIESCE_TIME);
    }

    /**
     * Returns the heap bytes retained per proposed operation. All proposals share one {@code Operation} object, so its
     * size is not included.
     *
     * @param inFlight the number of batches proposed before waiting for them to be applied
     * @param batch the number of operations per batch
     */
    private static double bytesPerOperation(int peers, int inFlight, int batch) throws JMException {
        RaftSimulation simulation = new RaftSimulation(
                RaftSimulation.Spec.of(RaftSimulations.SEED, peers).withSnapshotInterval(Integer.MAX_VALUE));
        RaftSimulationGroup group = simulation.addGroup(RaftSimulations.maskOfFirstServers(peers));
        RaftSimulations.awaitLeaders(simulation);
        Operation payload = () -> 0;
        return sum(heapGrowthPerItem(ENTRIES, () -> {
            for (int count = 1; count <= ENTRIES; count++) {
                group.propose(payload);
                if (count % batch == 0) {
                    group.flush();
                }
                if (count % (batch * inFlight) == 0) {
                    RaftSimulations.awaitApplied(
                            simulation,
                            group,
                            peers * group.node(group.leader()).lastIndex());
                }
            }
        }));
    }

    /** Runs {@code work}, which adds {@code count} items, and returns the heap growth per item by class. */
    private static Map<String, Double> heapGrowthPerItem(int count, Runnable work) throws JMException {
        liveBytesByClass();
        Map<String, Long> before = liveBytesByClass();
        Map<String, Double> bytesPerItem = new TreeMap<>();
        try {
            work.run();
            liveBytesByClass()
                    .forEach((name, bytes) ->
                            bytesPerItem.put(name, (bytes - before.getOrDefault(name, 0L)) / (double) count));
        } finally {
            Reference.reachabilityFence(work);
        }
        return bytesPerItem;
    }

    /** Returns the bytes of live objects by class, after a full collection. */
    private static Map<String, Long> liveBytesByClass() throws JMException {
        String table = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        Map<String, Long> bytes = new TreeMap<>();
        table.lines().map(line -> line.trim().split("\\s+")).forEach(columns -> {
            if (columns.length >= 4 && columns[0].endsWith(":")) {
                bytes.merge(columns[3], Long.parseLong(columns[2]), Long::sum);
            }
        });
        return bytes;
    }
}
