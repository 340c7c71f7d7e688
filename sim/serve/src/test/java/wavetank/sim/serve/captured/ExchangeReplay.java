package wavetank.sim.serve.captured;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.PlacementOverride;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.BulkPublisher;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.captured.CaptureFiles;
import wavetank.sim.run.captured.CapturedJson;
import wavetank.sim.run.captured.JsonDiff;
import wavetank.sim.run.captured.MonitoringPageRequests;
import wavetank.sim.run.captured.SessionActions;
import wavetank.sim.serve.RealNatsCli;
import wavetank.sim.serve.ServedRun;

/**
 * Replays one capture folder request by request and compares the responses. Each request goes to the same server, as
 * the same user, at the same time after the start. The folder's script, {@code exchanges/FOLDER.txt}, has
 * these lines, where T is the time in seconds after the start:
 * <pre>
 * : text                                 a line of the cluster's scenario
 * T capture user server                  all captured requests of a command
 * T capture user server subject body     one request; the capture is its response
 * T capture get server page?query        a monitoring page, requested through the system account
 * T ! action words                       another action, see {@link #applyAction}
 * </pre>
 */
final class ExchangeReplay {
    /**
     * Default age in µs of the simulated cluster at the first request: one snapshot-check interval (60 s) plus the age
     * of the captured clusters (about 2 s). This keeps the snapshot timer in phase with the capture.
     */
    private static final long AGE_AT_START = 62_300 * MILLISECOND;

    private static final long SETUP_TIME = 61 * SECOND;
    private static final long RESPONSE_TIMEOUT = 5 * SECOND;

    /** Time allowed for a server to catch up so that it can become leader. Catch-up proceeds in rounds of 2 s. */
    private static final long CATCH_UP_TIMEOUT = 20 * SECOND;

    private static final long PULL_WAIT = 100 * MILLISECOND;
    private static final long DELIVERY_GRACE = 20 * MILLISECOND;
    private static final String APP = "APP";

    /**
     * Script actions that wait for a condition (see {@link #applyAction}). All later lines are delayed by the time that
     * they take.
     */
    private static final Set<String> BLOCKING_ACTIONS = Set.of("current", "lead");

    /** Runs captured commands with the real CLI over sockets, instead of replaying their requests. */
    interface CliDriver {
        boolean hasCapture(String capture);

        void run(String capture, String user, ServedRun served, SimServer server);

        /** Returns the start time of the captured command. It can be the same for all captures in a folder. */
        Instant startTime(String capture);

        /** Returns the number of lines that the captured command printed. */
        long lineCount(String capture);

        /** Called after a background command has been interrupted. */
        void onInterrupted(String capture, RealNatsCli.Result result);

        /** Called when an action of the script cannot be applied to the simulated cluster. */
        void onActionFailed(String action, String reason);
    }

    /** Collects the responses to one request. */
    private static final class ResponseCollector implements ResponseListener {
        final List<String> bodies = new ArrayList<>();
        final List<Delivery> deliveries = new ArrayList<>();
        boolean sawNoResponders;

        @Override
        public void onResponse(Headers headers, Payload payload) {
            bodies.add(payload.text());
        }

        @Override
        public void onNoResponders() {
            sawNoResponders = true;
        }

        @Override
        public void onDelivery(Delivery delivery) {
            deliveries.add(delivery);
        }

        int count() {
            return sawNoResponders ? 1 : bodies.size() + deliveries.size();
        }
    }

    private record SentRequest(String path, JsonNode exchange, ResponseCollector collector) {}

    private final String folder;
    private final ClusterFixture fixture;
    private long start = -1;
    private long ageAtStart = AGE_AT_START;
    private final JsonDiff differences = new JsonDiff();
    private final Map<String, String> ackSubjectsByKey = new HashMap<>();
    private final Map<String, List<String>> actionsBeforeRequest = new HashMap<>();
    private int exchangeCount;

    private final Optional<CliDriver> cli;
    private final Optional<ServedRun> served;

    private ExchangeReplay(String folder, ClusterFixture fixture, Optional<CliDriver> cli) {
        this.folder = folder;
        this.fixture = fixture;
        this.cli = cli;
        this.served = cli.map(any -> new ServedRun(fixture.run()));
    }

    /** Replays a folder, running the commands for which {@code cli} has a capture with the real CLI. */
    static ExchangeReplay replay(String folder, long seed, CliDriver cli) {
        return replay(folder, seed, Optional.of(cli));
    }

    static ExchangeReplay replay(String folder, long seed) {
        return replay(folder, seed, Optional.empty());
    }

    private static ExchangeReplay replay(String folder, long seed, Optional<CliDriver> cli) {
        String text = RunResources.resource("exchanges/" + folder + ".txt");
        StringBuilder scenario = new StringBuilder("scenario: captured exchanges\n");
        text.lines().filter(line -> line.startsWith(": ")).forEach(line -> scenario.append(line.substring(2))
                .append('\n'));
        ExchangeReplay session = new ExchangeReplay(folder, ClusterFixture.start(scenario.toString(), seed), cli);
        text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith(":") && !line.startsWith("#"))
                .forEach(session::replayLine);
        session.served.ifPresent(ServedRun::close);
        return session;
    }

    JsonDiff differences() {
        return differences;
    }

    int exchangeCount() {
        return exchangeCount;
    }

    private void replayLine(String line) {
        String[] words = line.split(" ", 6);
        double seconds = Double.parseDouble(words[0]);
        if (seconds >= 0 && start < 0) {
            advanceTo(ageAtStart);
            start = fixture.now();
        }
        long time = start + Math.round(seconds * SECOND);
        advanceTo(seconds < 0 ? SETUP_TIME : time);
        if (words[1].equals("!")) {
            long actionStart = fixture.now();
            applyOrReport(line.split(" ", 3)[2]);
            start += BLOCKING_ACTIONS.contains(words[2]) ? fixture.now() - actionStart : 0;
        } else if (words[2].equals("get")) {
            replayMonitoringRequest(words[1], words[3], words[4]);
        } else if (words.length > 4) {
            replayRequest(words[1], words[2], words[3], words[4], words.length > 5 ? words[5] : "");
        } else {
            replayCommand(words[1], words[2], words[3], time);
        }
    }

    /**
     * Applies an action. When the real CLI is used, the timing differs from the capture, so a failure is reported to
     * the {@link CliDriver} instead of thrown.
     */
    private void applyOrReport(String action) {
        try {
            applyAction(action);
        } catch (AssertionError e) {
            cli.orElseThrow(() -> e).onActionFailed(folder + " " + action, String.valueOf(e.getMessage()));
        }
    }

    private void advanceTo(long time) {
        fixture.advance(Math.max(0, time - fixture.now()));
    }

    // ---- requests

    private void replayCommand(String capture, String user, String server, long time) {
        if (cli.isPresent() && cli.get().hasCapture(folder + "/" + capture)) {
            List<String> interleaved = new ArrayList<>();
            actionsBeforeRequest.forEach((request, actions) -> {
                if (request.startsWith(capture + "#")) {
                    interleaved.addAll(actions);
                }
            });
            interleaved.forEach(this::applyPlacementHint);
            cli.get().run(folder + "/" + capture, user, served.orElseThrow(), fixture.server(server));
            if (!interleaved.isEmpty()) {
                applyAction("place none");
            }
            interleaved.stream().filter(action -> !action.startsWith("place")).forEach(this::applyOrReport);
            return;
        }
        JsonNode capturedExchanges = CaptureFiles.json(folder, capture);
        SimClient client = connect(server, user);
        List<SentRequest> sent = new ArrayList<>();
        for (int i = 0; i < capturedExchanges.size(); i++) {
            JsonNode exchange = capturedExchanges.get(i);
            if (exchange.path("subject").asString("").isEmpty()) {
                continue;
            }
            actionsBeforeRequest.getOrDefault(capture + "#" + i, List.of()).forEach(this::applyAction);
            advanceTo(time + exchange.path("t_ms").asLong() * MILLISECOND);
            long nextRequestTime = i + 1 < capturedExchanges.size()
                    ? time + capturedExchanges.get(i + 1).path("t_ms").asLong() * MILLISECOND
                    : Long.MAX_VALUE;
            sent.add(send(client, capture + "#" + i, exchange, nextRequestTime));
        }
        fixture.advance(DELIVERY_GRACE);
        if (cli.isEmpty()) { // with the real CLI, its output is compared instead
            sent.forEach(this::compare);
        }
        client.close();
    }

    /** Sets a placement override before the real CLI runs, so that a step-down elects the captured leader. */
    private void applyPlacementHint(String action) {
        if (action.startsWith("lead ")) {
            applyAction("place - " + action.substring(action.lastIndexOf(' ') + 1));
        } else if (action.startsWith("place ")) {
            applyAction(action);
        }
    }

    private SentRequest send(SimClient client, String path, JsonNode exchange, long nextRequestTime) {
        ResponseCollector responses = new ResponseCollector();
        String subject = exchange.path("subject").asString();
        if (subject.startsWith("$JS.ACK.")) {
            subject = ackSubjectsByKey.getOrDefault(ackKey(subject), subject);
        }
        Payload payload = Payload.of(body(exchange.path("request")));
        boolean expectsNoResponse = exchange.path("responses").isEmpty();
        if (expectsNoResponse && isPublish(subject)) {
            client.publish(subject, Headers.NONE, payload);
            return new SentRequest(path, exchange, responses);
        }
        client.request(subject, Headers.NONE, payload, responses);
        int expectedCount = Math.max(1, exchange.path("responses").size());
        if (subject.startsWith("$JS.API.CONSUMER.MSG.NEXT.")) {
            nextRequestTime = fixture.now() + PULL_WAIT;
        }
        long limit = fixture.now() + RESPONSE_TIMEOUT;
        long deadline = expectsNoResponse ? Math.max(fixture.now(), Math.min(nextRequestTime, limit)) : limit;
        fixture.run().cluster().loop().runUntil(deadline, () -> responses.count() >= expectedCount);
        rememberAckSubjects(responses);
        return new SentRequest(path, exchange, responses);
    }

    private static boolean isPublish(String subject) {
        return !subject.startsWith("$") || subject.startsWith("$JS.ACK.");
    }

    /** Returns an ack subject without its timestamp and pending count. */
    private static String ackKey(String subject) {
        String[] tokens = subject.split("\\.", -1);
        return String.join(".", Arrays.copyOf(tokens, tokens.length - 2));
    }

    private static String body(JsonNode request) {
        if (request.isNull() || request.isMissingNode()) {
            return "";
        }
        return request.isString() ? request.asString() : request.toString();
    }

    private void replayRequest(String capture, String user, String server, String subject, String body) {
        SimClient client = connect(server, user);
        ResponseCollector responses = new ResponseCollector();
        client.request(subject, Headers.NONE, Payload.of(body), responses);
        JsonNode expected = CaptureFiles.json(folder, capture);
        boolean timedOutInCapture = expected.path("_harness_error").asString("").startsWith("TimeoutError");
        long limit = timedOutInCapture ? 3 * SECOND : RESPONSE_TIMEOUT;
        fixture.run().cluster().loop().runUntil(fixture.now() + limit, () -> responses.count() > 0);
        client.close();
        exchangeCount++;
        if (expected.has("_harness_error")) {
            differences.compareValue(
                    capture + " response", timedOutInCapture ? "none" : "no responders", describeOutcome(responses));
        } else if (responses.bodies.isEmpty()) {
            differences.recordMissing(capture + " (" + describeOutcome(responses) + ")", expected);
        } else {
            differences.compare(capture, expected, CapturedJson.parse(responses.bodies.get(0)));
        }
    }

    private static String describeOutcome(ResponseCollector responses) {
        return responses.sawNoResponders ? "no responders" : responses.count() == 0 ? "none" : "a response";
    }

    private void replayMonitoringRequest(String capture, String server, String page) {
        SimClient client = connect(server, "admin");
        ResponseCollector responses = new ResponseCollector();
        client.request(
                "$SYS.REQ.SERVER.PING." + MonitoringPageRequests.service(page),
                Headers.NONE,
                Payload.of(MonitoringPageRequests.options(page, server)),
                responses);
        fixture.run().cluster().loop().runUntil(fixture.now() + SECOND, () -> responses.count() > 0);
        client.close();
        exchangeCount++;
        JsonNode expected = CaptureFiles.json(folder, capture);
        if (expected.has("_harness_error")) {
            differences.compareValue(capture + " response", "none", describeOutcome(responses));
            return;
        }
        JsonNode data = responses.bodies.isEmpty()
                ? CapturedJson.parse("null")
                : CapturedJson.parse(responses.bodies.get(0)).path("data");
        if (data.isObject()) {
            ((ObjectNode) data).remove("status_code"); // HTTP carries it in the status line
            differences.compare(capture, expected, data);
        } else {
            differences.recordMissing(capture, expected);
        }
    }

    private SimClient connect(String server, String user) {
        return fixture.run().cluster().connect(fixture.server(server), user.equals("admin") ? "$SYS" : APP, user);
    }

    // ---- responses

    private void compare(SentRequest sent) {
        exchangeCount++;
        JsonNode captured = sent.exchange.path("responses");
        ResponseCollector collector = sent.collector;
        String path = sent.path + " " + sent.exchange.path("subject").asString();
        if (captured.isEmpty()) {
            differences.compareValue(
                    path + " response",
                    "none",
                    collector.bodies.isEmpty() && !collector.sawNoResponders ? "none" : "a response");
            return;
        }
        List<JsonNode> expected = new ArrayList<>();
        for (JsonNode response : captured) {
            if (isNoResponders(response)) {
                differences.compareValue(path + " response", "no responders", describeOutcome(collector));
                return;
            }
            if (response.path("_payload").isNull()) {
                differences.compareValue(path + " status", status(response), status(collector));
                return;
            }
            expected.add(response.has("_payload") ? response.get("_payload") : response);
        }
        differences.compare(
                path,
                CaptureFiles.array(expected),
                responsesOfCapturedServers(collector, sent.exchange, folder + "/" + sent.path));
    }

    /** Returns the code and description of a status message. */
    private static String status(JsonNode response) {
        return response.path("_headers").asString("").split("\r\n", 2)[0].replace("NATS/1.0 ", "");
    }

    private static String status(ResponseCollector responses) {
        if (responses.deliveries.isEmpty()) {
            return describeOutcome(responses);
        }
        Headers headers = responses.deliveries.get(0).headers();
        return headers.get("Status") + " " + headers.get("Description");
    }

    private static String server(JsonNode response) {
        return response.path("server").path("name").asString("");
    }

    private static boolean isNoResponders(JsonNode response) {
        return response.path("_headers").asString("").startsWith("NATS/1.0 503");
    }

    /**
     * Returns the responses to compare. For some pings, only those from servers that also responded in the capture are
     * returned, because the CLI stopped waiting before the other responses arrived.
     */
    private static JsonNode responsesOfCapturedServers(ResponseCollector responses, JsonNode exchange, String path) {
        List<JsonNode> nodes = new ArrayList<>();
        List<String> captured = new ArrayList<>();
        exchange.path("responses")
                .forEach(response ->
                        captured.add(server(response.has("_payload") ? response.get("_payload") : response)));
        String subject = exchange.path("subject").asString();
        boolean isTruncatedPing = subject.equals("$SYS.REQ.SERVER.PING")
                || (subject.startsWith("$SYS.REQ.SERVER.PING.")
                        && path.matches("01-docs-supercluster/0(52|56|71|73)-.*"));
        for (String text : responses.bodies) {
            JsonNode node = CapturedJson.parse(text);
            if (!isTruncatedPing || captured.contains(server(node))) {
                nodes.add(node);
            }
        }
        return CaptureFiles.array(nodes);
    }

    // ---- actions

    /**
     * Applies one action of the script:
     * <ul>
     *   <li>{@code kill, start, stop, pause, resume, wipe, restart, lame-duck} followed by servers
     *   <li>{@code place servers leader|-}, {@code place none}: set or clear the placement and leader override
     *   <li>{@code lead group server}: make the server the leader of the group
     *   <li>{@code publish server subject count size}: publish and wait for PubAcks; {@code publish-no-ack} does not
     *       wait
     *   <li>{@code pull server stream consumer count mode}: fetch messages, and acknowledge them if mode is
     *       {@code ack}
     *   <li>{@code request user server subject body}: send a request that was not captured
     *   <li>{@code clients server count}: connect idle clients
     *   <li>{@code current group replicas}: wait until the group has this many replicas and all are current
     *   <li>{@code age seconds}: set the age that the cluster has at time 0 of the script
     *   <li>{@code before capture#i action}: apply an action just before request i of a command
     * </ul>
     */
    private void applyAction(String action) {
        String verb = action.split(" ", 2)[0];
        String arguments = action.substring(verb.length()).strip();
        String[] words = arguments.split(" ", -1);
        switch (verb) {
            case "before" ->
                actionsBeforeRequest
                        .computeIfAbsent(words[0], name -> new ArrayList<>())
                        .add(arguments.split(" ", 2)[1]);
            case "age" -> ageAtStart = Math.round(Double.parseDouble(arguments) * SECOND);
            case "place" -> overridePlacement(words);
            case "lead" -> forceLeader(words[0], words[1]);
            case "publish" -> publish(words[0], words[1], Long.parseLong(words[2]), Integer.parseInt(words[3]));
            case "publish-no-ack" ->
                publishWithoutAck(words[0], words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            case "pull" -> pull(words[0], words[1], words[2], Integer.parseInt(words[3]), words[4].equals("ack"));
            case "request" -> sendUncapturedRequest(arguments.split(" ", 4));
            case "clients" -> {
                for (int i = 0; i < Integer.parseInt(words[1]); i++) {
                    connect(words[0], "app");
                }
            }
            case "current" ->
                fixture.await(arguments, 60 * SECOND, () -> isCurrent(group(words[0]), Integer.parseInt(words[1])));
            default -> {
                for (String word : words) {
                    SessionActions.apply(fixture, verb, fixture.server(word));
                }
            }
        }
    }

    private void overridePlacement(String[] words) {
        List<Integer> servers = new ArrayList<>();
        int leader = RaftView.NO_PEER;
        if (!words[0].equals("none")) {
            for (String name : words[0].equals("-") ? new String[0] : words[0].split(",", -1)) {
                servers.add(fixture.server(name).index());
            }
            leader = words[1].equals("-") ? leader : fixture.server(words[1]).index();
        }
        for (SimServer server : fixture.run().cluster().servers()) {
            if (server.serverOrNull() != null) {
                server.serverOrNull().setPlacementOverride(new PlacementOverride(servers, leader));
            }
        }
    }

    /**
     * Returns whether the group has this many replicas and all are current. Other members of the Raft group are
     * ignored: a server that was removed while the group had no leader can remain a member after it comes back online,
     * without appearing in reports. Real servers did this in four of seven attempts.
     */
    private boolean isCurrent(GroupRef group, int replicas) {
        List<SimServer> peers = fixture.run().inspector().peers(group);
        return peers.size() == replicas
                && fixture.run().inspector().isCurrent(group)
                && peers.stream().allMatch(peer -> isApplyingEntries(group, peer));
    }

    /** Returns false for a replica that is catching up, which applies no entries and cannot become leader. */
    private boolean isApplyingEntries(GroupRef group, SimServer server) {
        RaftView view = fixture.run().inspector().view(server, group);
        return view == null || !view.isPaused();
    }

    private void forceLeader(String name, String server) {
        GroupRef group = group(name);
        String subject = "$JS.API."
                + (name.equals("meta")
                        ? "META.LEADER.STEPDOWN"
                        : (name.contains("/") ? "CONSUMER" : "STREAM") + ".LEADER.STEPDOWN." + name.replace('/', '.'));
        for (int i = 0; i < 20 && !isLeader(group, server); i++) {
            int serverIndex = fixture.server(server).index();
            fixture.run()
                    .cluster()
                    .loop()
                    .runUntil(
                            fixture.now() + CATCH_UP_TIMEOUT,
                            () -> fixture.run().inspector().isCurrent(group, serverIndex)
                                    && isApplyingEntries(group, fixture.server(server)));
            SimServer target = fixture.leader(group).orElse(fixture.server(server));
            fixture.request(
                    target,
                    name.equals("meta") ? "admin" : "app",
                    subject,
                    "{\"placement\":{\"preferred\":\"" + server + "\"}}");
            fixture.run().cluster().loop().runUntil(fixture.now() + SECOND, () -> isLeader(group, server));
        }
        if (!isLeader(group, server)) {
            throw new AssertionError(
                    server + " did not become leader of " + name + " at " + (fixture.now() - start) / SECOND);
        }
    }

    private boolean isLeader(GroupRef group, String server) {
        return fixture.leader(group).map(SimServer::name).filter(server::equals).isPresent();
    }

    private static GroupRef group(String name) {
        if (name.equals("meta")) {
            return ClusterFixture.META;
        }
        String[] parts = name.split("/", -1);
        return parts.length == 1 ? new GroupRef.Stream(name) : new GroupRef.Consumer(parts[0], parts[1]);
    }

    private void publish(String server, String subject, long count, int size) {
        SimClient client = connect(server, "app");
        BulkPublisher publisher = new BulkPublisher(client, subject, count, n -> Payload.sized("", size));
        publisher.start(100);
        fixture.await(count + " messages", 60 * SECOND, publisher::isDone);
        client.close();
    }

    private void publishWithoutAck(String server, String subject, int count, int size) {
        SimClient client = connect(server, "app");
        for (int i = 0; i < count; i++) {
            client.publish(subject, Headers.NONE, Payload.sized("", size));
        }
        fixture.advance(DELIVERY_GRACE);
        client.close();
    }

    private void pull(String server, String stream, String consumer, int count, boolean ack) {
        SimClient client = connect(server, "app");
        for (int i = 0; i < count; i++) {
            ResponseCollector responses = new ResponseCollector();
            client.request(
                    "$JS.API.CONSUMER.MSG.NEXT." + stream + "." + consumer, Headers.NONE, Payload.of(""), responses);
            fixture.await("a message", SECOND, () -> responses.count() > 0);
            rememberAckSubjects(responses);
            if (ack) {
                Delivery delivery = responses.deliveries.get(0);
                client.publish(delivery.reply(), Headers.NONE, Payload.of("+ACK"));
            }
        }
        fixture.advance(DELIVERY_GRACE);
        client.close();
    }

    private void rememberAckSubjects(ResponseCollector responses) {
        for (Delivery delivery : responses.deliveries) {
            if (!delivery.isStatus()) {
                ackSubjectsByKey.put(ackKey(delivery.reply()), delivery.reply());
            }
        }
    }

    private void sendUncapturedRequest(String[] words) {
        String response =
                fixture.request(fixture.server(words[1]), words[0], words[2], words.length > 3 ? words[3] : "");
        if (response.contains("\"error\"")) {
            throw new AssertionError(String.join(" ", words) + ": " + response);
        }
    }
}
