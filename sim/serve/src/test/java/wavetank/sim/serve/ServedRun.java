package wavetank.sim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import wavetank.sim.run.ScenarioRun;

/**
 * Opens real sockets for the servers of a scenario run that the test advances itself, so that real programs can connect
 * to them.
 *
 * <p>Virtual time follows the wall clock only while a program is connected, so slow program startup on a busy machine
 * adds no virtual time.
 */
public final class ServedRun implements AutoCloseable {
    private static final long NANOS_PER_MICRO = 1_000;

    /** Maximum virtual µs per iteration. Beyond that, virtual time falls behind. */
    private static final long MAX_STEP_MICROS = 5_000;

    private static final int MAX_RETRIES = 5;
    private static final long TIMEOUT_NANOS = 40_000_000_000L;

    /** Each JVM uses its own port range, so that no other test takes the port of a stopped server. */
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(12_000 + (int) (ProcessHandle.current().pid() % 60) * 300);

    /** Time after which a process that ignores SIGINT is terminated. */
    private static final long INTERRUPT_TIMEOUT_SECONDS = 5;

    private static final long PARK_NANOS = 300_000;

    /** Virtual µs for a newly connected program to send its commands. */
    private static final long CONNECT_GRACE_MICROS = 500_000;

    /** Virtual µs for the cluster to notice a disconnect. */
    private static final long DISCONNECT_GRACE_MICROS = 2_000;

    /** Virtual µs for background programs to print the messages they received. */
    private static final long OUTPUT_GRACE_MICROS = 5_000_000;

    private final LinkedBlockingQueue<ExternalInput> queue = new LinkedBlockingQueue<>();

    /** Writes to a process and returns its output once it has exited. */
    public interface Interaction {
        String interact(Process process) throws IOException;
    }

    private record BackgroundProcess(Process process, Path output) {}

    private final List<BackgroundProcess> backgroundProcesses = new ArrayList<>();
    private final SocketServer sockets;
    private final SimulationDriver driver;
    private final List<Integer> ports;

    public ServedRun(ScenarioRun run) {
        int servers = run.cluster().servers().size();
        this.ports = freePorts(servers);
        this.sockets = new SocketServer(
                new SocketServer.InputSink() {
                    @Override
                    public void put(ExternalInput input) {
                        queue.add(input);
                    }

                    @Override
                    public boolean isOverloaded() {
                        return false;
                    }
                },
                ports,
                SocketServer.MAX_PENDING_BYTES);
        for (int server = 0; server < servers; server++) {
            sockets.setAccepting(server, true);
        }
        this.driver = new SimulationDriver(
                run.cluster(), new ControlInterpreter(run, new ControlOutput(), new TimeScale(1)), ports, sockets);
    }

    /**
     * Returns free ports outside the ephemeral range, so that a restarted server can bind the same port again. A child
     * process that is forked while a port is being tested may briefly inherit its socket, so the later bind must be
     * retried.
     */
    private static List<Integer> freePorts(int count) {
        List<Integer> free = new ArrayList<>();
        while (free.size() < count) {
            int port = NEXT_PORT.getAndIncrement();
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                free.add(socket.getLocalPort());
            } catch (BindException e) {
                // In use; try the next port.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return free;
    }

    /** Returns the client URL of the server with this index. */
    public String url(int server) {
        return "nats://" + InfoMessages.HOST + ":" + ports.get(server);
    }

    /** Starts a program that stays connected until {@link #stopBackgroundProcesses} or {@link #close}. */
    public void startInBackground(ProcessBuilder program) {
        try {
            Path output = Files.createTempFile("background", ".txt"); // A pipe would eventually fill up.
            backgroundProcesses.add(new BackgroundProcess(
                    program.redirectOutput(output.toFile()).start(), output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long lastIterationNanos = System.nanoTime();
        while (driver.connectionCount()
                < backgroundProcesses.stream()
                        .filter(backgroundProcess -> backgroundProcess.process.isAlive())
                        .count()) {
            lastIterationNanos = runIteration(lastIterationNanos);
        }
        long graceEnd = driver.now() + CONNECT_GRACE_MICROS;
        while (driver.now() < graceEnd) {
            lastIterationNanos = runIteration(lastIterationNanos);
        }
    }

    /**
     * Sends SIGINT to all background programs at the same virtual time.
     *
     * @param expectedLineCounts the number of output lines to wait for from each program, in start order; the wait
     *     lasts at most {@link #OUTPUT_GRACE_MICROS}
     * @return the result of each program
     */
    public List<RealNatsCli.Result> stopBackgroundProcesses(List<Long> expectedLineCounts) {
        long deadline = driver.now() + OUTPUT_GRACE_MICROS;
        long lastIterationNanos = System.nanoTime();
        while (driver.now() < deadline && !havePrinted(expectedLineCounts)) {
            lastIterationNanos = runIteration(lastIterationNanos);
        }
        try {
            List<RealNatsCli.Result> result = new ArrayList<>();
            for (BackgroundProcess backgroundProcess : backgroundProcesses) {
                new ProcessBuilder("kill", "-INT", Long.toString(backgroundProcess.process.pid()))
                        .start()
                        .waitFor();
                if (!backgroundProcess.process.waitFor(INTERRUPT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    // A process inherits an ignored SIGINT if a shell started the tests in the background.
                    backgroundProcess.process.destroy();
                }
                result.add(new RealNatsCli.Result(
                        backgroundProcess.process.waitFor(), Files.readString(backgroundProcess.output)));
                Files.delete(backgroundProcess.output);
            }
            backgroundProcesses.clear();
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean havePrinted(List<Long> expectedLineCounts) {
        for (int i = 0; i < expectedLineCounts.size(); i++) {
            try (Stream<String> printed = Files.lines(backgroundProcesses.get(i).output)) {
                if (printed.count() < expectedLineCounts.get(i)) {
                    return false;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return true;
    }

    /** Runs a program to completion with {@code input} as its stdin. */
    public RealNatsCli.Result run(ProcessBuilder program, String input) {
        return run(program, process -> {
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(UTF_8));
            }
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        });
    }

    /** Runs a program to completion. Retries if it timed out waiting for INFO, which happens on a busy machine. */
    public RealNatsCli.Result run(ProcessBuilder program, Interaction interaction) {
        RealNatsCli.Result result = runOnce(program, interaction);
        for (int i = 0; i < MAX_RETRIES && result.text().contains("i/o timeout"); i++) {
            result = runOnce(program, interaction);
        }
        return result;
    }

    /** Runs a program once, and kills it after the timeout. */
    private RealNatsCli.Result runOnce(ProcessBuilder program, Interaction interaction) {
        try {
            Process process = program.start();
            CompletableFuture<String> text = CompletableFuture.supplyAsync(() -> interact(process, interaction));
            int backgroundCount = backgroundProcesses.size();
            long startedAt = System.nanoTime();
            long lastIterationNanos = startedAt;
            while (!text.isDone() || driver.connectionCount() > backgroundCount) {
                lastIterationNanos = runIteration(lastIterationNanos);
                if (lastIterationNanos - startedAt > TIMEOUT_NANOS) {
                    // Unlike Process.destroyForcibly(), this keeps the output readable.
                    process.toHandle().destroyForcibly();
                }
            }
            driver.advanceTo(driver.now() + DISCONNECT_GRACE_MICROS);
            return new RealNatsCli.Result(process.waitFor(), text.join());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String interact(Process process, Interaction interaction) {
        try {
            return interaction.interact(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Advances time, handles queued inputs and returns the wall-clock time in ns. */
    private long runIteration(long lastIterationNanos) {
        long nowNanos = System.nanoTime();
        if (driver.connectionCount() > 0) {
            driver.advanceTo(
                    driver.now() + Math.min(MAX_STEP_MICROS, (nowNanos - lastIterationNanos) / NANOS_PER_MICRO));
        }
        boolean idle = queue.isEmpty();
        for (ExternalInput next = queue.poll(); next != null; next = queue.poll()) {
            driver.handle(next);
        }
        driver.flush();
        if (idle) {
            LockSupport.parkNanos(PARK_NANOS);
        }
        return nowNanos;
    }

    @Override
    public void close() {
        stopBackgroundProcesses(List.of());
        sockets.shutDown();
    }
}
