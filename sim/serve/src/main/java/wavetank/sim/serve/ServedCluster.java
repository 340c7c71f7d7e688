package wavetank.sim.serve;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.wire.ClientOperation;

/**
 * A simulated cluster that real clients connect to, with one loopback port per server.
 *
 * <p>A dedicated thread owns the simulator and receives all client input through one queue. Virtual time follows the
 * wall clock, multiplied by the speed. The public methods are thread-safe.
 */
public final class ServedCluster implements AutoCloseable {
    public static final int MAX_PORT = 65_535;

    /** Thrown if a port cannot be bound. The message contains the port. */
    public static final class PortInUseException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        PortInUseException(String message) {
            super(message);
        }
    }

    private static final ControlResponse STOPPED_RESPONSE = ControlResponse.error("the cluster has been shut down");

    private static final int QUEUE_CAPACITY = 65_536;

    /**
     * Queue length above which reading from clients pauses. It bounds how many client commands a control command waits
     * behind.
     */
    private static final int HIGH_WATERMARK = 8_192;

    private static final int LOW_WATERMARK = HIGH_WATERMARK / 4;

    /** Queued payload bytes above which reading from clients pauses. */
    private static final long MAX_QUEUED_BYTES = 64 << 20;

    /** Maximum virtual µs between two flushes of the output to clients. */
    private static final long FLUSH_INTERVAL_MICROS = 500;

    private static final int MAX_INPUTS_PER_FLUSH = 1_024;

    /**
     * Wall-clock time that one iteration of the simulator loop may spend advancing virtual time to match the wall
     * clock. If that is not enough, virtual time falls behind.
     */
    private static final long MAX_CATCH_UP_NANOS = 100_000_000;

    /**
     * Virtual µs by which an iteration may advance even after {@link #MAX_CATCH_UP_NANOS} has elapsed. Simulated
     * servers respond within a few virtual ms, so without this minimum, heavy client load would stall elections and
     * acknowledgments.
     */
    private static final long MIN_ADVANCE_MICROS = 10_000;

    /** Time that {@link #stop} waits before it cancels a long-running control command. */
    private static final long STOP_GRACE_MILLIS = 2_000;

    /**
     * Wall-clock time after the last input during which the simulator thread parks only briefly, to keep latency low.
     */
    private static final long RECENT_INPUT_WINDOW_NANOS = 50_000_000;

    private static final long SHORT_PARK_NANOS = 100_000;
    private static final long LONG_PARK_NANOS = 1_000_000;

    private final MpscArrayQueue<ExternalInput> queue = new MpscArrayQueue<>(QUEUE_CAPACITY);

    /** Total size of the messages in the queue. */
    private final AtomicLong queuedBytes = new AtomicLong();

    private final List<Integer> ports = new CopyOnWriteArrayList<>();
    private final List<Integer> httpPorts = new CopyOnWriteArrayList<>();
    private final List<String> serverNames = new CopyOnWriteArrayList<>();
    private final int controlPort;
    private final TimeScale timeScale;
    private final SocketServer sockets;
    private final ScenarioRun run;
    private final SimulationDriver driver;
    private final Optional<Consumer<String>> recorder;
    private final Optional<Instant> epoch;
    private final Thread thread;
    private final Map<Long, CompletableFuture<ControlResponse>> pendingCommands = new ConcurrentHashMap<>();
    private final AtomicLong commandCount = new AtomicLong();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean stopping;
    private volatile boolean terminated;

    /** Whether the simulator thread must be unparked for new input. */
    private volatile boolean parked;

    private volatile @Nullable Throwable failure;

    /** Notified when a server joins. */
    private volatile IntConsumer joinListener = server -> {};

    /**
     * Serves a run whose setup has finished, and takes exclusive ownership of it.
     *
     * @param output the output that {@code run} writes to
     */
    private ServedCluster(ScenarioRun run, ControlOutput output, Settings settings, double speed) {
        this.run = run;
        List<SimServer> servers = run.cluster().servers();
        servers.forEach(server -> serverNames.add(server.name()));
        List<Integer> requestedPorts = new ArrayList<>();
        for (SimServer server : servers) {
            requestedPorts.add(port(settings.ports(), server));
        }
        this.timeScale = new TimeScale(speed);
        this.sockets = new SocketServer(
                new SocketServer.InputSink() {
                    @Override
                    public void put(ExternalInput input) {
                        ServedCluster.this.put(input);
                    }

                    @Override
                    public boolean isOverloaded() {
                        return queue.size() > HIGH_WATERMARK || queuedBytes.get() > MAX_QUEUED_BYTES;
                    }
                },
                requestedPorts,
                SocketServer.MAX_PENDING_BYTES);
        try {
            for (SimServer server : servers) {
                ports.add(sockets.listen(server.index()));
                httpPorts.add(sockets.listenHttp(server.index(), port(settings.httpPorts(), server)));
            }
            controlPort = sockets.listenForControl();
            ControlPortRegistry.register(ports, controlPort);
        } catch (PortInUseException e) {
            sockets.shutDown();
            throw e;
        }
        this.driver =
                new SimulationDriver(run.cluster(), new ControlInterpreter(run, output, timeScale), ports, sockets);
        this.recorder = settings.recorder();
        this.epoch = settings.source().epoch();
        recorder.ifPresent(lines -> SessionRecording.header(settings.source(), settings.seed(), ports)
                .forEach(lines));
        this.thread = new Thread(this::runLoop, "wavetank-simulator");
        this.thread.setDaemon(true);
    }

    private static int port(List<Integer> ports, SimServer server) {
        return server.index() < ports.size() ? ports.get(server.index()) : 0;
    }

    /**
     * Settings of a served cluster.
     *
     * @param ports client ports in topology order; 0 or a missing entry selects a free port
     * @param httpPorts monitoring ports, with the same rules
     * @param speed a speed such as {@code 1x} or {@code max}
     * @param recorder receives the lines of a {@link SessionRecording}, without line terminators
     * @param trace receives the trace as complete lines; see {@link ScenarioRun#trace}
     */
    public record Settings(
            SessionRecording.Source source,
            long seed,
            List<Integer> ports,
            List<Integer> httpPorts,
            String speed,
            Optional<Consumer<String>> recorder,
            Optional<Consumer<String>> trace) {
        /** Returns settings for a topology such as {@code C1:3}, with free ports and no recording. */
        public static Settings of(String topology, long seed, String speed) {
            return new Settings(
                    new SessionRecording.Source(topology, ""),
                    seed,
                    List.of(),
                    List.of(),
                    speed,
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * Sets up a cluster, opens its ports and starts virtual time. Invariants are not checked.
     *
     * @throws IllegalArgumentException if the speed is invalid
     * @throws PortInUseException if a port cannot be bound
     */
    public static ServedCluster start(Settings settings) {
        double factor = TimeScale.parseSpeed(settings.speed())
                .orElseThrow(() -> new IllegalArgumentException(
                        "invalid speed '" + settings.speed() + "': expected a factor such as 10x, or max"));
        ControlOutput output = new ControlOutput();
        ScenarioRun run =
                new ScenarioRun(settings.source().scenario(), settings.seed(), CliStyle.MODERN, output, false);
        settings.trace().ifPresent(run::trace);
        settings.source().advanceToTimelineStart(run);
        ServedCluster served = new ServedCluster(run, output, settings, factor);
        served.thread.start();
        return served;
    }

    /** Returns whether the string is a valid speed. */
    public static boolean isValidSpeed(String text) {
        return TimeScale.parseSpeed(text).isPresent();
    }

    // ---- public API

    /** Sets a listener that receives the index of each new server once its ports are open. */
    public void onServerJoined(IntConsumer listener) {
        joinListener = listener;
    }

    /** Returns the server names in topology order, followed by those of the servers that were added later. */
    public List<String> servers() {
        return serverNames;
    }

    /** Returns the server's client URL, such as {@code nats://127.0.0.1:4222}. */
    public String url(int server) {
        return "nats://" + InfoMessages.HOST + ":" + ports.get(server);
    }

    /** Returns the client URL of the server with this name. */
    public String url(String server) {
        return url(serverNames.indexOf(server));
    }

    /** Returns the server's monitoring URL, such as {@code http://127.0.0.1:8222}. */
    public String httpUrl(int server) {
        return "http://" + InfoMessages.HOST + ":" + httpPorts.get(server);
    }

    /** Returns the client URLs of all servers, separated by commas. */
    public String urls() {
        List<String> urls = new ArrayList<>();
        for (int i = 0; i < serverNames.size(); i++) {
            urls.add(url(i));
        }
        return String.join(",", urls);
    }

    /**
     * Executes a control command, such as {@code kill n1}, and waits for its result. Any scenario action is a valid
     * command.
     */
    public ControlResponse execute(String line) {
        CompletableFuture<ControlResponse> response = new CompletableFuture<>();
        long number = commandCount.incrementAndGet();
        pendingCommands.put(number, response);
        put(new ExternalInput.ControlCommand(line, response::complete));
        if (terminated) {
            response.complete(STOPPED_RESPONSE);
        }
        try {
            return response.join();
        } finally {
            pendingCommands.remove(number);
        }
    }

    /** Returns the number of open client connections. */
    int connectionCount() {
        return sockets.connectionCount();
    }

    /** Blocks until the cluster has stopped. */
    public void await() throws InterruptedException {
        stopped.await();
    }

    /** Returns the exception that stopped the cluster, or null if there was none. */
    public @Nullable Throwable failure() {
        return failure;
    }

    @Override
    public void close() {
        stop();
    }

    /** Closes all connections and ports and finishes the recording. Blocks until that is complete. */
    public void stop() {
        stopping = true;
        LockSupport.unpark(thread);
        try {
            thread.join(STOP_GRACE_MILLIS);
            driver.cancel();
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- inputs

    private void put(ExternalInput input) {
        queuedBytes.addAndGet(payloadBytes(input));
        while (!queue.offer(input) && !stopping) {
            LockSupport.unpark(thread);
            LockSupport.parkNanos(LONG_PARK_NANOS);
        }
        if (parked) {
            LockSupport.unpark(thread);
        }
    }

    private static int payloadBytes(ExternalInput input) {
        return input instanceof ExternalInput.CommandReceived received
                        && received.command() instanceof ClientOperation.Publish publish
                ? publish.headers().length + publish.body().length
                : 0;
    }

    // ---- simulator thread

    private void runLoop() {
        try {
            epoch.ifPresent(start ->
                    driver.advanceTo(Duration.between(start, Instant.now()).toNanos() / Micros.NANOS_PER_MICRO));
            timeScale.setReferencePoint(System.nanoTime(), driver.now());
            long lastInputNanos = System.nanoTime();
            while (!stopping) {
                boolean hadInput = runIteration();
                long now = System.nanoTime();
                if (hadInput) {
                    lastInputNanos = now;
                } else if (!timeScale.isUnlimited() || driver.connectionCount() == 0) {
                    park(now - lastInputNanos < RECENT_INPUT_WINDOW_NANOS ? SHORT_PARK_NANOS : LONG_PARK_NANOS);
                }
            }
        } catch (CancellationException e) {
            // stop() cancelled a running control command.
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            stopping = true;
            driver.flush();
            recorder.ifPresent(lines -> lines.accept(SessionRecording.formatEnd(driver.now(), driver.digest())));
            terminated = true;
            pendingCommands.values().forEach(response -> response.complete(STOPPED_RESPONSE));
            ControlPortRegistry.unregister(ports);
            sockets.shutDown();
            stopped.countDown();
        }
    }

    /** Parks for up to {@code nanos}, or until input arrives. */
    private void park(long nanos) {
        parked = true;
        if (queue.isEmpty()) {
            LockSupport.parkNanos(nanos);
        }
        parked = false;
    }

    /**
     * Advances virtual time to match the wall clock, handles queued inputs and flushes output. Returns whether there
     * was any input.
     */
    private boolean runIteration() {
        long iterationStartNanos = System.nanoTime();
        long target = timeScale.virtualTimeAt(iterationStartNanos, driver.now());
        long minimumTarget = driver.now() + MIN_ADVANCE_MICROS;
        while (driver.now() < target
                && (driver.now() < minimumTarget || System.nanoTime() - iterationStartNanos < MAX_CATCH_UP_NANOS)) {
            driver.advanceTo(Math.min(target, driver.now() + FLUSH_INTERVAL_MICROS));
            driver.flush();
        }
        if (driver.now() < target) {
            timeScale.setReferencePoint(System.nanoTime(), driver.now());
        }
        int handled = 0;
        for (ExternalInput input = queue.poll();
                input != null;
                input = handled < MAX_INPUTS_PER_FLUSH ? queue.poll() : null) {
            handled++;
            queuedBytes.addAndGet(-payloadBytes(input));
            handle(input);
        }
        if (handled > 0) {
            driver.flush();
        }
        if (queue.size() < LOW_WATERMARK && queuedBytes.get() < MAX_QUEUED_BYTES) {
            sockets.resumeReading();
        }
        return handled > 0;
    }

    private void handle(ExternalInput input) {
        long inputTime = driver.now();
        recorder.ifPresent(lines -> lines.accept(SessionRecording.formatInput(inputTime, input)));
        driver.handle(input);
        if (input instanceof ExternalInput.ListenerStarted started) {
            registerServer(started);
        }
        if (input instanceof ExternalInput.ControlCommand || driver.now() != inputTime) {
            timeScale.setReferencePoint(System.nanoTime(), driver.now());
        }
    }

    private void registerServer(ExternalInput.ListenerStarted server) {
        ports.add(server.port());
        httpPorts.add(server.httpPort());
        serverNames.add(run.cluster().servers().get(server.server()).name());
        ControlPortRegistry.register(ports, controlPort);
        joinListener.accept(server.server());
    }
}
