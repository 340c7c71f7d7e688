package wavetank.sim.serve;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioBuilder;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.scenario.phrase.TopologySpecParser;
import wavetank.sim.wire.ClientOperation;
import wavetank.sim.wire.ClientOperationParser;
import wavetank.sim.wire.ClientOperationWriter;

/**
 * Line-based recording of a session in which real clients used a simulated cluster: the cluster's definition, every
 * input with its virtual time, and a final digest (hash) with which a replay is verified. Replaying it reproduces the
 * session without any clients.
 *
 * <p>An input line consists of the time in µs, a type tag and the input's fields. The tags are part of the file format:
 * {@code open} and {@code close} (a client connects or disconnects), {@code say} (a protocol operation), {@code broken}
 * (a malformed operation), {@code late} (the authentication timeout), {@code due} (the ping timer), {@code ask} (a
 * monitoring request), {@code listens} (a new server's ports) and {@code order} (a control command).
 */
public final class SessionRecording {
    /** Thrown if the lines are not a complete recording of the supported version. */
    public static final class InvalidRecordingException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidRecordingException(String message) {
            super(message);
        }
    }

    /**
     * The definition of a served cluster.
     *
     * @param name the scenario file name, or a topology such as {@code C1:3}
     * @param scenarioText the scenario file's content; empty for a topology
     * @param epoch wall-clock time at virtual time 0, overriding the scenario's; if present, virtual time is first
     *     advanced until the simulated clocks show the current wall-clock time, and only then are clients served
     */
    public record Source(String name, String scenarioText, Optional<Instant> epoch) {
        /**
         * Virtual time allowed for the cluster to form and create its streams. The simulated clocks start this far
         * behind the wall clock.
         */
        public static final Duration STARTUP_TIME = Duration.ofMinutes(1);

        public Source(String name, String text) {
            this(name, text, Optional.empty());
        }

        /**
         * Advances a run through its setup to the start of the scenario's timeline. If the source has an epoch, the
         * timeline starts at least {@link #STARTUP_TIME} after the epoch.
         */
        void advanceToTimelineStart(ScenarioRun run) {
            run.startInteractive(epoch.isPresent() ? STARTUP_TIME.toNanos() / Micros.NANOS_PER_MICRO : 0);
        }

        /** Returns the scenario that this source defines. */
        public Scenario scenario() {
            ScenarioBuilder builder = scenarioText.isEmpty()
                    ? Scenario.builder(name, TopologySpecParser.parse(name))
                    : ScenarioReader.read(name, scenarioText).toBuilder();
            builder.epoch(epoch.orElse(builder.epoch()));
            return builder.build();
        }
    }

    /**
     * The result of a replay.
     *
     * @param inputs number of replayed inputs
     * @param time virtual time at the end, in µs
     */
    public record ReplayResult(int inputs, long time, long recordedDigest, long replayedDigest) {
        public boolean matches() {
            return recordedDigest == replayedDigest;
        }
    }

    private static final String VERSION = "wavetank-session 1";

    private SessionRecording() {}

    // ---- writing

    static List<String> header(Source source, long seed, List<Integer> ports) {
        List<String> portTokens = ports.stream().map(Object::toString).toList();
        return List.of(
                VERSION,
                "source " + encode(source.name()) + " " + encode(source.scenarioText())
                        + source.epoch().map(epoch -> " " + epoch).orElse(""),
                "seed " + seed,
                "ports " + String.join(" ", portTokens));
    }

    static String formatInput(long time, ExternalInput input) {
        return time + " " + formatFields(input);
    }

    private static String formatFields(ExternalInput input) {
        if (input instanceof ExternalInput.Connected connected) {
            return "open " + connected.connection() + " " + connected.server();
        } else if (input instanceof ExternalInput.CommandReceived received) {
            return received.command() instanceof ClientOperation.Malformed malformed
                    ? "broken " + received.connection() + " " + encode(malformed.error())
                    : "say " + received.connection() + " "
                            + Base64.getEncoder().encodeToString(ClientOperationWriter.write(received.command()));
        } else if (input instanceof ExternalInput.Disconnected closed) {
            return "close " + closed.connection();
        } else if (input instanceof ExternalInput.AuthTimeout timeout) {
            return "late " + timeout.connection();
        } else if (input instanceof ExternalInput.PingTimer timer) {
            return "due " + timer.connection();
        } else if (input instanceof ExternalInput.MonitoringRequest request) {
            return "ask " + request.connection() + " " + request.server() + " " + encode(request.target());
        } else if (input instanceof ExternalInput.ListenerStarted started) {
            return "listens " + started.server() + " " + started.port() + " " + started.httpPort();
        } else if (input instanceof ExternalInput.ControlCommand control) {
            return "order " + encode(control.line());
        }
        throw new AssertionError(input);
    }

    static String formatEnd(long time, long digest) {
        return time + " end " + Long.toHexString(digest);
    }

    /** Encodes a string as a token that is never empty. */
    private static String encode(String text) {
        return "=" + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    // ---- replaying

    /**
     * Replays a session.
     *
     * @param trace receives the trace as complete lines; see {@link ScenarioRun#trace}
     * @throws InvalidRecordingException if the lines are not a valid recording
     */
    public static ReplayResult replay(List<String> lines, Optional<Consumer<String>> trace)
            throws InvalidRecordingException {
        try {
            return replayLines(lines, trace);
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new InvalidRecordingException("corrupt recording: " + e.getMessage());
        }
    }

    private static ReplayResult replayLines(List<String> lines, Optional<Consumer<String>> trace)
            throws InvalidRecordingException {
        if (lines.isEmpty() || !lines.get(0).equals(VERSION)) {
            throw new InvalidRecordingException(
                    "not a recording (expected a file written by run --record or serve --record)");
        }
        String[] sourceTokens = lines.get(1).split(" ");
        Source source = new Source(
                decode(sourceTokens[1]),
                decode(sourceTokens[2]),
                Arrays.stream(sourceTokens).skip(3).findFirst().map(Instant::parse));
        long seed = Long.parseLong(lines.get(2).split(" ")[1]);
        List<Integer> ports = new ArrayList<>();
        for (String port : lines.get(3).substring("ports ".length()).split(" ")) {
            ports.add(Integer.valueOf(port));
        }
        ControlOutput output = new ControlOutput();
        ScenarioRun run = new ScenarioRun(source.scenario(), seed, CliStyle.MODERN, output, false);
        trace.ifPresent(run::trace);
        source.advanceToTimelineStart(run);
        SimulationDriver driver = new SimulationDriver(
                run.cluster(), new ControlInterpreter(run, output, new TimeScale(0)), ports, new NoOpFrontend());
        for (String line : lines.subList(4, lines.size())) {
            String[] tokens = line.split(" ");
            driver.advanceTo(Long.parseLong(tokens[0]));
            if (tokens[1].equals("end")) {
                driver.flush();
                long recordedDigest = Long.parseUnsignedLong(tokens[2], 16);
                return new ReplayResult(lines.size() - 5, run.time(), recordedDigest, driver.digest());
            }
            driver.handle(parseInput(tokens));
            driver.flush();
        }
        throw new InvalidRecordingException("the recording is truncated: it has no end marker");
    }

    private static ExternalInput parseInput(String[] tokens) throws InvalidRecordingException {
        long connection = tokens[1].equals("order") ? 0 : Long.parseLong(tokens[2]);
        return switch (tokens[1]) {
            case "open" -> new ExternalInput.Connected(connection, Integer.parseInt(tokens[3]));
            case "say" ->
                new ExternalInput.CommandReceived(
                        connection, parseCommand(Base64.getDecoder().decode(tokens[3])));
            case "broken" ->
                new ExternalInput.CommandReceived(connection, new ClientOperation.Malformed(decode(tokens[3])));
            case "close" -> new ExternalInput.Disconnected(connection);
            case "late" -> new ExternalInput.AuthTimeout(connection);
            case "due" -> new ExternalInput.PingTimer(connection);
            case "ask" ->
                new ExternalInput.MonitoringRequest(connection, Integer.parseInt(tokens[3]), decode(tokens[4]));
            case "listens" ->
                new ExternalInput.ListenerStarted(
                        (int) connection, Integer.parseInt(tokens[3]), Integer.parseInt(tokens[4]));
            case "order" -> new ExternalInput.ControlCommand(decode(tokens[2]), response -> {});
            default -> throw new InvalidRecordingException("corrupt recording: unknown input type '" + tokens[1] + "'");
        };
    }

    private static ClientOperation parseCommand(byte[] bytes) {
        List<ClientOperation> commands = new ArrayList<>();
        new ClientOperationParser().parse(bytes, 0, bytes.length, commands::add);
        return commands.get(0);
    }

    private static String decode(String text) {
        return new String(Base64.getDecoder().decode(text.substring(1)), StandardCharsets.UTF_8);
    }

    /** Frontend for replays, which discards all output. */
    private static final class NoOpFrontend implements NetworkFrontend {
        @Override
        public void send(long connection, byte[] bytes) {}

        @Override
        public void close(long connection, boolean reset) {}

        @Override
        public void sendHttpResponse(long connection, MonitoringEndpoint.Response response) {}

        @Override
        public void addServer(int server) {}

        @Override
        public void setAccepting(int server, boolean accepting) {}

        @Override
        public void setMonitoringEnabled(int server, boolean enabled) {}

        @Override
        public void setReading(int server, boolean reading) {}
    }
}
