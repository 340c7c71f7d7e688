package wavetank.bench.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import wavetank.sim.serve.ControlResponse;
import wavetank.sim.serve.ServedCluster;
import wavetank.sim.serve.SessionRecording;

/**
 * Soak test of a {@link ServedCluster}, a simulated cluster that accepts real TCP clients. Well-behaved and misbehaving
 * clients run while servers are killed, stopped, paused and isolated. At ten evenly spaced times, it prints the live
 * heap size and the duration of the slowest control command, such as {@code kill}. It fails if the heap keeps growing.
 * <pre>
 * java -cp bench/target/benchmarks.jar wavetank.bench.soak.SoakRunner SECONDS CLIENTS SPEED SEED [replay]
 * </pre>
 *
 * <p>With {@code replay}, it also records the session in memory, replays it and fails if the replay differs from the
 * recording.
 */
public final class SoakRunner {
    private static final int REPORT_COUNT = 10;
    private static final double MAX_HEAP_GROWTH_FACTOR = 1.25;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final String TOPOLOGY = "C1:3";
    private static final List<String> SETUP_COMMANDS = List.of(
            "nats stream add SOAK --subjects soak.> --replicas 3 --max-msgs 5000 --defaults",
            "nats consumer add SOAK C --pull --defaults");

    private final ServedCluster cluster;
    private final Random random;
    private String undoCommand = "";
    private int faults;
    private long slowestCommandNanos;

    private SoakRunner(ServedCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(seed);
    }

    public static void main(String[] args) throws InterruptedException, SessionRecording.InvalidRecordingException {
        long seconds = Long.parseLong(args[0]);
        int clients = Integer.parseInt(args[1]);
        long seed = Long.parseLong(args[3]);
        List<String> recordedLines = new ArrayList<>();
        Optional<Consumer<String>> recorder = args.length > 4 ? Optional.of(recordedLines::add) : Optional.empty();
        ServedCluster cluster = ServedCluster.start(new ServedCluster.Settings(
                new SessionRecording.Source(TOPOLOGY, ""),
                seed,
                List.of(),
                List.of(),
                args[2],
                recorder,
                Optional.empty()));
        boolean passed;
        try (cluster) {
            passed = new SoakRunner(cluster, seed).run(seconds, clients);
        }
        if (recorder.isPresent()) {
            SessionRecording.ReplayResult outcome = SessionRecording.replay(recordedLines, Optional.empty());
            System.out.printf(
                    Locale.ROOT,
                    "replayed %,d inputs: %s%n",
                    outcome.inputs(),
                    outcome.matches() ? "identical" : "DIFFERENT");
            passed &= outcome.matches();
        }
        System.exit(passed ? 0 : 1);
    }

    private boolean run(long seconds, int clientCount) throws InterruptedException {
        SETUP_COMMANDS.forEach(this::executeCommand);
        List<SoakClient> clients = new ArrayList<>();
        for (int i = 0; i < clientCount; i++) {
            clients.add(new SoakClient(cluster, random.nextLong()));
        }
        clients.forEach(SoakClient::start);
        List<Double> heapSamples = new ArrayList<>();
        long startNanos = System.nanoTime();
        for (int i = 1; i <= REPORT_COUNT && cluster.failure() == null; i++) {
            slowestCommandNanos = 0;
            injectFaultsUntil(startNanos + TimeUnit.SECONDS.toNanos(seconds) * i / REPORT_COUNT);
            heapSamples.add(heapMebibytes());
            System.out.printf(
                    Locale.ROOT,
                    "%4d s  heap %5.1f MiB  connections %,7d  commands %,10d  faults %4d"
                            + "  slowest command %.0f ms  %s%n",
                    seconds * i / REPORT_COUNT,
                    heapSamples.get(i - 1),
                    clients.stream().mapToLong(SoakClient::connections).sum(),
                    clients.stream().mapToLong(SoakClient::commandsSent).sum(),
                    faults,
                    slowestCommandNanos / NANOS_PER_MILLI,
                    executeCommand("status").text());
        }
        for (SoakClient client : clients) {
            client.stop();
        }
        Throwable failure = cluster.failure();
        if (failure != null) {
            failure.printStackTrace();
            return false;
        }
        boolean stable = max(heapSamples.subList(REPORT_COUNT / 2, REPORT_COUNT))
                <= MAX_HEAP_GROWTH_FACTOR * max(heapSamples.subList(1, REPORT_COUNT / 2));
        System.out.println(stable ? "heap is stable" : "HEAP IS GROWING");
        return stable;
    }

    private static double max(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
    }

    private static double heapMebibytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return (runtime.totalMemory() - runtime.freeMemory()) / (double) (1 << 20);
    }

    /** Injects or reverts a random fault about once per second. */
    private void injectFaultsUntil(long endNanos) throws InterruptedException {
        while (System.nanoTime() < endNanos && cluster.failure() == null) {
            Thread.sleep(
                    Math.min(200 + random.nextInt(1_500), Math.max(1, (endNanos - System.nanoTime()) / 1_000_000)));
            if (undoCommand.isEmpty()) {
                String server =
                        cluster.servers().get(random.nextInt(cluster.servers().size()));
                switch (random.nextInt(4)) {
                    case 0 -> injectFault("kill " + server, "start " + server);
                    case 1 -> injectFault("pause " + server, "resume " + server);
                    case 2 -> injectFault("isolate " + server, "heal all");
                    default -> injectFault("stop " + server, "start " + server);
                }
            } else if (executeCommand(undoCommand).isOk()) {
                undoCommand = "";
            }
        }
    }

    private void injectFault(String line, String undo) {
        if (executeCommand(line).isOk()) {
            faults++;
            undoCommand = undo;
        }
    }

    private ControlResponse executeCommand(String line) {
        long startNanos = System.nanoTime();
        ControlResponse response = cluster.execute(line);
        slowestCommandNanos = Math.max(slowestCommandNanos, System.nanoTime() - startNanos);
        return response;
    }
}
