package wavetank.sim.serve;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.phrase.TopologySpecParser;
import wavetank.sim.wire.ClientOperationParser;

/**
 * Drives a {@link SimulationDriver} without sockets. Tests send protocol text for each client and read back what it
 * received.
 */
final class ProtocolHarness implements NetworkFrontend {
    static final String APP_CONNECT = "CONNECT"
            + " {\"verbose\":false,\"pedantic\":false,\"user\":\"app\",\"pass\":\"app\",\"protocol\":1,\"headers\":true,\"no_responders\":true}\r\n";
    static final String ADMIN_CONNECT = "CONNECT"
            + " {\"verbose\":false,\"pedantic\":false,\"user\":\"admin\",\"pass\":\"s3cr3t!\",\"protocol\":1,\"headers\":true,\"no_responders\":true}\r\n";

    private static final int FIRST_PORT = 25_001;
    private static final long TIMEOUT_MICROS = 30_000_000;

    private static final class TestClient {
        final ClientOperationParser parser = new ClientOperationParser();
        final StringBuilder received = new StringBuilder();
        boolean closed;
    }

    private final ScenarioRun run;
    private final SimulationDriver driver;
    private final Map<Long, TestClient> clients = new TreeMap<>();
    private final List<String> listenerEvents = new ArrayList<>();
    private final List<ExternalInput> pendingListenerInputs = new ArrayList<>();
    private final List<MonitoringEndpoint.Response> httpResponses = new ArrayList<>();
    private final List<String> recordedLines;
    private long lastConnectionId;

    private ProtocolHarness(ScenarioRun run, ControlOutput output, String topology, long seed) {
        this.run = run;
        List<Integer> ports = new ArrayList<>();
        run.cluster().servers().forEach(server -> ports.add(FIRST_PORT + server.index()));
        this.driver =
                new SimulationDriver(run.cluster(), new ControlInterpreter(run, output, new TimeScale(1)), ports, this);
        this.recordedLines =
                new ArrayList<>(SessionRecording.header(new SessionRecording.Source(topology, ""), seed, ports));
        driver.flush();
    }

    static ProtocolHarness of(String topology, long seed) {
        return of(topology, seed, Optional.empty());
    }

    /**
     * Creates a harness whose servers have the tags az:1 to az:3 in rotation, like the real servers that the script
     * {@code sim/conformance/natscli/capture} starts.
     */
    static ProtocolHarness withZoneTags(String topology, long seed) {
        List<Topology.Cluster> clusters = new ArrayList<>();
        int serverIndex = 0;
        for (Topology.Cluster cluster : TopologySpecParser.parse(topology).clusters()) {
            List<Topology.Server> servers = new ArrayList<>();
            for (Topology.Server s : cluster.servers()) {
                List<String> tags = List.of("az:" + (serverIndex++ % 3 + 1));
                servers.add(new Topology.Server(s.name(), tags, s.maxMemory(), s.maxFile(), s.config(), s.ports()));
            }
            clusters.add(new Topology.Cluster(cluster.name(), servers));
        }
        return of(topology, new Topology(clusters), seed, Optional.empty());
    }

    static ProtocolHarness of(String topology, long seed, Optional<Consumer<String>> trace) {
        return of(topology, TopologySpecParser.parse(topology), seed, trace);
    }

    private static ProtocolHarness of(String topology, Topology servers, long seed, Optional<Consumer<String>> trace) {
        Scenario scenario = Scenario.builder(topology, servers).build();
        ControlOutput output = new ControlOutput();
        ScenarioRun run = new ScenarioRun(scenario, seed, CliStyle.MODERN, output, false);
        trace.ifPresent(run::trace);
        run.startInteractive();
        return new ProtocolHarness(run, output, topology, seed);
    }

    ScenarioRun run() {
        return run;
    }

    SimulationDriver driver() {
        return driver;
    }

    /** Returns the listener state changes so far, such as {@code n1 opens}. */
    List<String> listenerEvents() {
        return listenerEvents;
    }

    /** Opens a connection, which receives INFO, and returns its number. */
    long connect(int server) {
        long connection = ++lastConnectionId;
        clients.put(connection, new TestClient());
        handle(new ExternalInput.Connected(connection, server));
        return connection;
    }

    /** Closes a connection from the client side. */
    void disconnect(long connection) {
        if (!isClosed(connection)) {
            client(connection).closed = true;
            handle(new ExternalInput.Disconnected(connection));
        }
    }

    /** Connects and authenticates a client, and discards the server's handshake messages. */
    long login(int server, String connectCommand) {
        long connection = connect(server);
        send(connection, connectCommand + "PING\r\n");
        receive(connection);
        return connection;
    }

    void send(long connection, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        TestClient client = client(connection);
        client.parser.parse(
                bytes, 0, bytes.length, command -> handle(new ExternalInput.CommandReceived(connection, command)));
    }

    private TestClient client(long connection) {
        return Objects.requireNonNull(clients.get(connection));
    }

    void handle(ExternalInput input) {
        recordedLines.add(SessionRecording.formatInput(driver.now(), input));
        driver.handle(input);
        driver.flush();
        List<ExternalInput> next = List.copyOf(pendingListenerInputs);
        pendingListenerInputs.clear();
        next.forEach(this::handle);
    }

    /** Returns the recording of the session as if it ended now. */
    List<String> recording() {
        List<String> all = new ArrayList<>(recordedLines);
        all.add(SessionRecording.formatEnd(driver.now(), driver.digest()));
        return all;
    }

    /** Returns the text that the client has received since the previous call. */
    String receive(long connection) {
        StringBuilder received = client(connection).received;
        String text = received.toString();
        received.setLength(0);
        return text;
    }

    boolean isClosed(long connection) {
        return client(connection).closed;
    }

    void runFor(long micros) {
        driver.advanceTo(driver.now() + micros);
        driver.flush();
    }

    /** Advances time in 1 ms steps until the condition is true. */
    void await(String description, BooleanSupplier condition) {
        long end = driver.now() + TIMEOUT_MICROS;
        while (!condition.getAsBoolean()) {
            if (driver.now() > end) {
                throw new AssertionError("timed out waiting for " + description);
            }
            runFor(MILLISECOND);
        }
    }

    /**
     * Advances time until the client has received {@code text}, and returns everything that it received since the last
     * read.
     */
    String waitFor(long connection, String text) {
        await(text, () -> client(connection).received.indexOf(text) >= 0);
        return receive(connection);
    }

    ControlResponse execute(String line) {
        List<ControlResponse> responses = new ArrayList<>();
        handle(new ExternalInput.ControlCommand(line, responses::add));
        return responses.get(0);
    }

    @Override
    public void send(long connection, byte[] bytes) {
        client(connection).received.append(new String(bytes, StandardCharsets.UTF_8));
    }

    @Override
    public void close(long connection, boolean reset) {
        client(connection).closed = true;
    }

    /** Returns the server's response to a monitoring request. */
    MonitoringEndpoint.Response httpGet(int server, String target) {
        handle(new ExternalInput.MonitoringRequest(++lastConnectionId, server, target));
        await("an HTTP response", () -> httpResponses.size() == 1);
        return httpResponses.remove(0);
    }

    @Override
    public void sendHttpResponse(long connection, MonitoringEndpoint.Response response) {
        httpResponses.add(response);
    }

    @Override
    public void addServer(int server) {
        pendingListenerInputs.add(new ExternalInput.ListenerStarted(server, FIRST_PORT + server, 0));
    }

    @Override
    public void setAccepting(int server, boolean accepting) {
        listenerEvents.add(run.cluster().servers().get(server).name() + (accepting ? " opens" : " closes"));
    }

    @Override
    public void setMonitoringEnabled(int server, boolean enabled) {
        listenerEvents.add(
                run.cluster().servers().get(server).name() + (enabled ? " starts monitoring" : " stops monitoring"));
    }

    @Override
    public void setReading(int server, boolean reading) {
        // The harness has no socket buffers, so there is nothing to pause.
    }
}
