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
 * What a group of three peers at rest takes of the heap, names and logs included, by class: the virtual machine's own count of live objects with some groups
 * and with thousands more. {@code java -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -cp bench/target/benchmarks.jar wavetank.bench.HeapFootprint}; without that ratio,
 * the collector may leave dead memory, which counts, too.
 */
public final class HeapFootprint {
    private static final int SERVERS = 5;
    private static final int WARMUP_GROUPS = 64;
    private static final int MEASURED_GROUPS = 10_000;
    private static final int ENTRIES = 320_000;

    /** The classes of a text. */
    private static final Set<String> STRING_CLASSES = Set.of(String.class.getName(), byte[].class.getName());

    /** Bytes a group below which a class is not worth a line. */
    private static final double MIN_REPORTED_BYTES = 0.5;

    private HeapFootprint() {}

    public static void main(String[] args) throws JMException {
        Map<String, Double> bytes = perGroup(true);
        bytes.entrySet().stream()
                .filter(entry -> Math.abs(entry.getValue()) >= MIN_REPORTED_BYTES)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .forEach(entry -> print(entry.getValue(), entry.getKey()));
        print(sum(bytes), "in all");
        bytes.keySet().removeAll(STRING_CLASSES);
        print(sum(bytes), "without its name");
        print(sum(perGroup(false)), "in all while it is awake");
        for (int peers : new int[] {3, 5}) {
            for (int inFlight : new int[] {1, 500}) {
                print(perEntry(peers, inFlight, 1), "an entry in " + peers + " logs, " + inFlight + " in flight");
            }
        }
        for (int batch : new int[] {2, 4, 64}) {
            print(perEntry(3, 1, batch), "an operation of a batch of " + batch);
        }
    }

    private static double sum(Map<String, Double> bytes) {
        return bytes.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private static void print(double bytes, String label) {
        System.out.printf(Locale.ROOT, "%8.1f  %s%n", bytes, label);
    }

    /** Bytes a group by class, as the mean of many. {@code quiesced}: whether their heartbeats are skipped. */
    private static Map<String, Double> perGroup(boolean quiesced) throws JMException {
        RaftSimulation simulation = RaftSimulations.of(SERVERS);
        simulation.skipHeartbeats(quiesced);
        addIdle(simulation, WARMUP_GROUPS);
        return growth(MEASURED_GROUPS, () -> addIdle(simulation, MEASURED_GROUPS));
    }

    private static void addIdle(RaftSimulation simulation, int groups) {
        RaftSimulations.addGroupsWithLeaders(simulation, SERVERS, groups);
        simulation.runUntil(simulation.now() + RaftSimulations.QUIESCE_TIME);
    }

    /** All that is kept of an operation that is proposed, but the operation: it is always the same. */
    private static double perEntry(int peers, int inFlight, int batch) throws JMException {
        RaftSimulation simulation = new RaftSimulation(
                RaftSimulation.Spec.of(RaftSimulations.SEED, peers).withSnapshotEvery(Integer.MAX_VALUE));
        RaftSimulationGroup group = simulation.addGroup(RaftSimulations.firstServers(peers));
        RaftSimulations.awaitLeaders(simulation);
        Operation payload = () -> 0;
        return sum(growth(ENTRIES, () -> {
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

    /** By class: the bytes that each of so many things takes which are added to what {@code work} holds. */
    private static Map<String, Double> growth(int count, Runnable work) throws JMException {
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

    /** Bytes of live objects by class, after a collection. */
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
