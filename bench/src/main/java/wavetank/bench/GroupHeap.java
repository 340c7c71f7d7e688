package wavetank.bench;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.management.JMException;
import javax.management.ObjectName;
import wavetank.core.raft.Operation;
import wavetank.sim.cluster.RaftTank;
import wavetank.sim.cluster.TankGroup;

/**
 * What a group of three peers at rest takes of the heap, names and logs included, by class: the virtual machine's own count of live objects with some groups
 * and with thousands more. {@code java -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -cp bench/target/benchmarks.jar wavetank.bench.GroupHeap}; without that ratio,
 * the collector may leave dead memory, which counts, too.
 */
public final class GroupHeap {
    private static final int SERVERS = 5;
    private static final int FIRST = 64;
    private static final int MORE = 10_000;
    private static final int ENTRIES = 320_000;

    /** The classes of a text. */
    private static final Set<String> NAMES = Set.of(String.class.getName(), byte[].class.getName());

    /** Bytes a group below which a class is not worth a line. */
    private static final double LITTLE = 0.5;

    private GroupHeap() {}

    public static void main(String[] args) throws JMException {
        Map<String, Double> bytes = perGroup(true);
        bytes.entrySet().stream()
                .filter(entry -> Math.abs(entry.getValue()) >= LITTLE)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .forEach(entry -> print(entry.getValue(), entry.getKey()));
        print(sum(bytes), "in all");
        bytes.keySet().removeAll(NAMES);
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

    private static void print(double bytes, String what) {
        System.out.printf(Locale.ROOT, "%8.1f  %s%n", bytes, what);
    }

    /** Bytes a group by class, as the mean of many. {@code rests}: whether their heartbeats are skipped. */
    private static Map<String, Double> perGroup(boolean rests) throws JMException {
        RaftTank tank = Tanks.of(SERVERS);
        tank.skipHeartbeats(rests);
        addIdle(tank, FIRST);
        return growth(MORE, () -> addIdle(tank, MORE));
    }

    private static void addIdle(RaftTank tank, int groups) {
        Tanks.settled(tank, SERVERS, groups);
        tank.runUntil(tank.now() + Tanks.REST);
    }

    /** All that is kept of an operation that is proposed, but the operation: it is always the same. */
    private static double perEntry(int peers, int inFlight, int batch) throws JMException {
        RaftTank tank = new RaftTank(RaftTank.Spec.of(Tanks.SEED, peers).withSnapshotEvery(Integer.MAX_VALUE));
        TankGroup group = tank.addGroup(Tanks.firstServers(peers));
        Tanks.settle(tank);
        Operation payload = () -> 0;
        return sum(growth(ENTRIES, () -> {
            for (int count = 1; count <= ENTRIES; count++) {
                group.propose(payload);
                if (count % batch == 0) {
                    group.flush();
                }
                if (count % (batch * inFlight) == 0) {
                    Tanks.awaitApplied(
                            tank, group, peers * group.node(group.leader()).lastIndex());
                }
            }
        }));
    }

    /** By class: the bytes that each of so many things takes which are added to what {@code work} holds. */
    private static Map<String, Double> growth(int count, Runnable work) throws JMException {
        live();
        Map<String, Long> before = live();
        Map<String, Double> each = new TreeMap<>();
        try {
            work.run();
            live().forEach((name, bytes) -> each.put(name, (bytes - before.getOrDefault(name, 0L)) / (double) count));
        } finally {
            Reference.reachabilityFence(work);
        }
        return each;
    }

    /** Bytes of live objects by class, after a collection. */
    private static Map<String, Long> live() throws JMException {
        String table = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        Map<String, Long> bytes = new TreeMap<>();
        table.lines().map(line -> line.trim().split("\\s+")).forEach(cells -> {
            if (cells.length >= 4 && cells[0].endsWith(":")) {
                bytes.merge(cells[3], Long.parseLong(cells[2]), Long::sum);
            }
        });
        return bytes;
    }
}
