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
 * A simulated cluster that real clients connect to: a port on loopback for each server. A thread of its own owns the simulator; what clients send reaches it
 * through one queue. Virtual time goes with the wall clock, times the speed.
 */
public final class ServedCluster implements AutoCloseable {
    public static final int LAST_PORT = 65_535;

    /** A port that it should listen on is not to be had; the message says which. */
    public static final class PortInUseException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        PortInUseException(String message) {
            super(message);
        }
    }

    private static final ControlResponse STOPPED_RESPONSE = ControlResponse.error("the cluster is not served any more");

    private static final int QUEUE_CAPACITY = 65_536;

    /** When clients are not read any more: an operator's order waits behind so many of their commands. */
    private static final int HIGH_WATERMARK = 8_192;

    private static final int LOW_WATERMARK = HIGH_WATERMARK / 4;

    /** The same for the bytes of their messages. */
    private static final long MAX_QUEUED_BYTES = 64 << 20;

    /** How far virtual time goes between two flushes, µs. */
    private static final long FLUSH_INTERVAL = 500;

    /** How many inputs are taken between two flushes. */
    private static final int MAX_INPUTS_PER_FLUSH = 1_024;

    /** When virtual time is so far behind, it slips, ns. */
    private static final long MAX_CATCH_UP_NANOS = 100_000_000;

    /**
     * How far it goes at least, though the answers to what has come in take longer, µs: they are due within a few ms, and without those that follow
     * a crowd of clients would keep time, elections and acknowledgments from going on.
     */
    private static final long MIN_ADVANCE = 10_000;

    /** What takes longer when all is to end is an order that lets much time pass: nobody waits for it. */
    private static final long STOP_GRACE_MILLIS = 2_000;

    private static final long BUSY_NANOS = 50_000_000;
    private static final long SHORT_PARK = 100_000;
    private static final long LONG_PARK = 1_000_000;

    private final MpscArrayQueue<ExternalInput> queue = new MpscArrayQueue<>(QUEUE_CAPACITY);

    /** Of the messages in the queue, bytes. */
    private final AtomicLong queuedBytes = new AtomicLong();

    private final List<Integer> ports = new CopyOnWriteArrayList<>();
    private final List<Integer> httpPorts = new CopyOnWriteArrayList<>();
    private final List<String> names = new CopyOnWriteArrayList<>();
    private final int controlPort;
    private final TimeScale timeScale;
    private final SocketServer sockets;
    private final ScenarioRun run;
    private final SimulationDriver driver;
    private final Optional<Consumer<String>> record;
    private final Optional<Instant> epoch;
    private final Thread thread;
    private final Map<Long, CompletableFuture<ControlResponse>> pendingCommands = new ConcurrentHashMap<>();
    private final AtomicLong commandCount = new AtomicLong();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean stopping;
    private volatile boolean terminated;

    /** Whether the simulator's thread has to be woken up for what comes in. */
    private volatile boolean parked;

    private volatile @Nullable Throwable failure;

    /** Hears of servers that join. */
    private volatile IntConsumer joinListener = server -> {};

    /**
     * Serves a run that stands at t0. From now on nobody else may touch it.
     *
     * @param output what the run tells
     */
    private ServedCluster(ScenarioRun run, ControlOutput output, Settings settings, double speed) {
        this.run = run;
        List<SimServer> servers = run.cluster().servers();
        servers.forEach(server -> names.add(server.name()));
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
                SocketServer.MAX_PENDING);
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
        this.record = settings.record();
        this.epoch = settings.source().epoch();
        record.ifPresent(lines -> SessionRecording.header(settings.source(), settings.seed(), ports)
                .forEach(lines));
        this.thread = new Thread(this::runLoop, "wavetank-simulator");
        this.thread.setDaemon(true);
    }

    private static int port(List<Integer> ports, SimServer server) {
        return server.index() < ports.size() ? ports.get(server.index()) : 0;
    }

    /**
     * How to serve.
     *
     * @param ports of the servers in topology order; a free one for 0 and beyond the list
     * @param httpPorts of their monitoring, likewise
     * @param speed such as {@code 1x} or {@code max}
     * @param record gets the lines of a {@link SessionRecording}, without line ends
     * @param trace gets the trace of what happens, whole lines; see {@link ScenarioRun#trace}
     */
    public record Settings(
            SessionRecording.Source source,
            long seed,
            List<Integer> ports,
            List<Integer> httpPorts,
            String speed,
            Optional<Consumer<String>> record,
            Optional<Consumer<String>> trace) {
        /** A topology such as {@code C1:3} at free ports, nothing recorded. */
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
     * Serves a cluster: sets it up, opens the ports, and lets time go. No rules are held against what happens.
     *
     * @throws IllegalArgumentException when the speed is none
     * @throws PortInUseException when a port is not to be had
     */
    public static ServedCluster start(Settings settings) {
        double factor = TimeScale.parseSpeed(settings.speed())
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + settings.speed() + "' is no speed; 1x, 10x and max are"));
        ControlOutput output = new ControlOutput();
        ScenarioRun run =
                new ScenarioRun(settings.source().scenario(), settings.seed(), CliStyle.MODERN, output, false);
        settings.trace().ifPresent(run::trace);
        settings.source().begin(run);
        ServedCluster served = new ServedCluster(run, output, settings, factor);
        served.thread.start();
        return served;
    }

    /** Whether a text is a speed. */
    public static boolean isValidSpeed(String text) {
        return TimeScale.parseSpeed(text).isPresent();
    }

    // ---- for its owner

    /** From now on that one is told the number of each server that has joined and can be reached. */
    public void onServerJoined(IntConsumer listener) {
        joinListener = listener;
    }

    /** Servers' names, in topology order; those that have joined since come last. */
    public List<String> servers() {
        return names;
    }

    /** Where that server's clients connect: {@code nats://127.0.0.1:4222}. */
    public String url(int server) {
        return "nats://" + InfoMessages.HOST + ":" + ports.get(server);
    }

    /** Where the clients of the server of that name connect. */
    public String url(String server) {
        return url(names.indexOf(server));
    }

    /** Where that server is monitored: {@code http://127.0.0.1:8222}. */
    public String httpUrl(int server) {
        return "http://" + InfoMessages.HOST + ":" + httpPorts.get(server);
    }

    /** All servers' URLs, with commas between. */
    public String urls() {
        List<String> urls = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            urls.add(url(i));
        }
        return String.join(",", urls);
    }

    /** Does what a line says, such as {@code kill n1}, and waits until it is done; the actions are those of scenarios. */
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

    /** How many clients are connected. */
    int connectionCount() {
        return sockets.connectionCount();
    }

    /** Waits until it is closed. */
    public void await() throws InterruptedException {
        stopped.await();
    }

    /** What ended it, if it was not {@link #close}. */
    public @Nullable Throwable failure() {
        return failure;
    }

    @Override
    public void close() {
        stop();
    }

    /** Closes connections and ports, and ends the recording; when it returns, all that has been done. */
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
            LockSupport.parkNanos(LONG_PARK);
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

    // ---- the simulator's thread

    private void runLoop() {
        try {
            epoch.ifPresent(start ->
                    driver.advanceTo(Duration.between(start, Instant.now()).toNanos() / Micros.NANOS_PER_MICRO));
            timeScale.anchor(System.nanoTime(), driver.now());
            long busyAt = System.nanoTime();
            while (!stopping) {
                boolean busy = runIteration();
                long now = System.nanoTime();
                if (busy) {
                    busyAt = now;
                } else if (!timeScale.isMax() || driver.connectionCount() == 0) {
                    park(now - busyAt < BUSY_NANOS ? SHORT_PARK : LONG_PARK);
                }
            }
        } catch (CancellationException e) {
            // it was left in the middle of an order
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            stopping = true;
            driver.flush();
            record.ifPresent(lines -> lines.accept(SessionRecording.formatEnd(driver.now(), driver.digest())));
            terminated = true;
            pendingCommands.values().forEach(response -> response.complete(STOPPED_RESPONSE));
            ControlPortRegistry.unregister(ports);
            sockets.shutDown();
            stopped.countDown();
        }
    }

    /** Waits so long, or until something comes in. */
    private void park(long nanos) {
        parked = true;
        if (queue.isEmpty()) {
            LockSupport.parkNanos(nanos);
        }
        parked = false;
    }

    /** Lets time pass up to the wall clock's, takes what has come in, sends what goes out. Whether there was anything. */
    private boolean runIteration() {
        long wall = System.nanoTime();
        long target = timeScale.virtualTimeAt(wall, driver.now());
        long minimum = driver.now() + MIN_ADVANCE;
        while (driver.now() < target && (driver.now() < minimum || System.nanoTime() - wall < MAX_CATCH_UP_NANOS)) {
            driver.advanceTo(Math.min(target, driver.now() + FLUSH_INTERVAL));
            driver.flush();
        }
        if (driver.now() < target) {
            timeScale.anchor(System.nanoTime(), driver.now());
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
        long before = driver.now();
        record.ifPresent(lines -> lines.accept(SessionRecording.formatInput(before, input)));
        driver.handle(input);
        if (input instanceof ExternalInput.ListenerStarted started) {
            registerServer(started);
        }
        if (input instanceof ExternalInput.ControlCommand || driver.now() != before) {
            timeScale.anchor(System.nanoTime(), driver.now());
        }
    }

    private void registerServer(ExternalInput.ListenerStarted server) {
        ports.add(server.port());
        httpPorts.add(server.httpPort());
        names.add(run.cluster().servers().get(server.server()).name());
        ControlPortRegistry.register(ports, controlPort);
        joinListener.accept(server.server());
    }
}
