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
 * Sockets before a run that a test moves itself: real programs connect to its servers. Time stands still but while one of them is connected; then it
 * goes with the wall clock, so that a machine that is busy does not make the cluster older.
 */
public final class ServedRun implements AutoCloseable {
    private static final long NANOS = 1_000;

    /** How far time goes at once, µs; when it is later than that, it slips. */
    private static final long MAX_STEP = 5_000;

    private static final int TRIES = 5;
    private static final long TIMEOUT = 40_000_000_000L;

    /** Each process has its own range: a server that is down for a while leaves its port free. */
    private static final AtomicInteger PORTS =
            new AtomicInteger(12_000 + (int) (ProcessHandle.current().pid() % 60) * 300);

    /** Seconds after which somebody who is interrupted and goes on is ended otherwise. */
    private static final long INTERRUPT_TIMEOUT_SECONDS = 5;

    private static final long PARK = 300_000;

    /** For those who have come, to say what they want, µs. */
    private static final long CONNECT_GRACE = 500_000;

    /** For those who have gone, to be known as gone, µs. */
    private static final long DISCONNECT_GRACE = 2_000;

    /** For those who run beside others, to print what they have been sent, µs. */
    private static final long OUTPUT_GRACE = 5_000_000;

    private final LinkedBlockingQueue<ExternalInput> queue = new LinkedBlockingQueue<>();

    /** What somebody says to a program, and hears of it until it has ended. */
    public interface Interaction {
        String interact(Process process) throws IOException;
    }

    private record BackgroundProcess(Process process, Path output) {}

    private final List<BackgroundProcess> background = new ArrayList<>();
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
                SocketServer.MAX_PENDING);
        for (int server = 0; server < servers; server++) {
            sockets.setAccepting(server, true);
        }
        this.driver = new SimulationDriver(
                run.cluster(), new ControlInterpreter(run, new ControlOutput(), new TimeScale(1)), ports, sockets);
    }

    /**
     * Not those that are given to anybody who asks for one: a server that is down for a while must find its own again. A program that is being started
     * just then may hold one a moment longer than this does: who opens it must be patient.
     */
    private static List<Integer> freePorts(int count) {
        List<Integer> free = new ArrayList<>();
        while (free.size() < count) {
            int port = PORTS.getAndIncrement();
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                free.add(socket.getLocalPort());
            } catch (BindException e) {
                // Somebody else's: the next one will do.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return free;
    }

    /** Where clients of the server with that index connect. */
    public String url(int server) {
        return "nats://" + InfoMessages.HOST + ":" + ports.get(server);
    }

    /** Runs a program that stays connected beside the others until {@link #stopBackgroundProcesses}, or until all is over. */
    public void startInBackground(ProcessBuilder program) {
        try {
            Path output = Files.createTempFile("beside", ".txt"); // a pipe would be full one day
            background.add(new BackgroundProcess(
                    program.redirectOutput(output.toFile()).start(), output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long before = System.nanoTime();
        while (driver.connectionCount()
                < background.stream()
                        .filter(started -> started.process.isAlive())
                        .count()) {
            before = runIteration(before);
        }
        long graceEnd = driver.now() + CONNECT_GRACE;
        while (driver.now() < graceEnd) {
            before = runIteration(before);
        }
    }

    /**
     * Interrupts those that run beside the others, all at one moment.
     *
     * @param lines how many each will have printed, in the order of their beginnings; they are not waited for forever
     * @return what each has printed
     */
    public List<RealNatsCli.Result> stopBackgroundProcesses(List<Long> lines) {
        long deadline = driver.now() + OUTPUT_GRACE;
        long before = System.nanoTime();
        while (driver.now() < deadline && !havePrinted(lines)) {
            before = runIteration(before);
        }
        try {
            List<RealNatsCli.Result> result = new ArrayList<>();
            for (BackgroundProcess started : background) {
                new ProcessBuilder("kill", "-INT", Long.toString(started.process.pid()))
                        .start()
                        .waitFor();
                if (!started.process.waitFor(INTERRUPT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    started.process.destroy(); // what a shell runs in the background is deaf to interrupts
                }
                result.add(new RealNatsCli.Result(started.process.waitFor(), Files.readString(started.output)));
                Files.delete(started.output);
            }
            background.clear();
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean havePrinted(List<Long> lines) {
        for (int i = 0; i < lines.size(); i++) {
            try (Stream<String> printed = Files.lines(background.get(i).output)) {
                if (printed.count() < lines.get(i)) {
                    return false;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return true;
    }

    /** Runs a program to its end. {@code input}: its stdin. */
    public RealNatsCli.Result run(ProcessBuilder program, String input) {
        return run(program, process -> {
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(UTF_8));
            }
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        });
    }

    /** Runs a program to its end, again when it did not even get its greeting in time, as happens on a busy machine. */
    public RealNatsCli.Result run(ProcessBuilder program, Interaction interaction) {
        RealNatsCli.Result result = runOnce(program, interaction);
        for (int i = 0; i < TRIES && result.text().contains("i/o timeout"); i++) {
            result = runOnce(program, interaction);
        }
        return result;
    }

    /** For as long as anybody may wait. */
    private RealNatsCli.Result runOnce(ProcessBuilder program, Interaction interaction) {
        try {
            Process process = program.start();
            CompletableFuture<String> text = CompletableFuture.supplyAsync(() -> interact(process, interaction));
            int others = background.size();
            long startedAt = System.nanoTime();
            long before = startedAt;
            while (!text.isDone() || driver.connectionCount() > others) {
                before = runIteration(before);
                if (before - startedAt > TIMEOUT) {
                    process.toHandle().destroyForcibly(); // which leaves its output to be read
                }
            }
            driver.advanceTo(driver.now() + DISCONNECT_GRACE);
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

    /** Returns the wall clock's time. */
    private long runIteration(long before) {
        long wall = System.nanoTime();
        if (driver.connectionCount() > 0) {
            driver.advanceTo(driver.now() + Math.min(MAX_STEP, (wall - before) / NANOS));
        }
        boolean idle = queue.isEmpty();
        for (ExternalInput next = queue.poll(); next != null; next = queue.poll()) {
            driver.handle(next);
        }
        driver.flush();
        if (idle) {
            LockSupport.parkNanos(PARK);
        }
        return wall;
    }

    @Override
    public void close() {
        stopBackgroundProcesses(List.of());
        sockets.shutDown();
    }
}
