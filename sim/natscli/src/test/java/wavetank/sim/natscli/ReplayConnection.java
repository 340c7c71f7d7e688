package wavetank.sim.natscli;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.subject.Subjects;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.wire.HeaderBlock;

/**
 * A connection that replays the responses captured from a run of the real CLI and, in strict mode, records every
 * request that differs from the capture. Each request advances the clock to the time at which the real CLI sent it.
 */
final class ReplayConnection implements CliConnection {
    private record Subscription(String subject, Consumer<Message> listener) {}

    private record Timer(Instant time, Runnable task) {}

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String NO_RESPONDERS = "NATS/1.0 503";

    /** JSON field that holds a binary payload. */
    private static final String BINARY_FIELD = "_base64";

    private final Deque<JsonNode> exchanges;
    private final Deque<JsonNode> unsolicitedMessages;
    private final Map<String, Long> rtts;
    private final String capturedOutput;
    private final boolean strict;
    private final List<String> deviations = new ArrayList<>();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final List<Timer> timers = new ArrayList<>();
    private final Deque<Message> directGetResponses = new ArrayDeque<>();
    private String inbox = "";
    private final Instant start;
    private Instant now;

    /**
     * Creates a connection.
     *
     * @param strict whether subjects, order and bodies must match the capture; otherwise requests are matched by
     *     subject only
     * @param rtts response time (µs) by server name
     */
    ReplayConnection(CommandCapture capture, boolean strict, Map<String, Long> rtts) {
        this.exchanges = new ArrayDeque<>(capture.exchanges());
        this.unsolicitedMessages = new ArrayDeque<>(capture.unsolicited());
        this.capturedOutput = capture.output();
        this.strict = strict;
        this.rtts = rtts;
        this.start = capture.startTime();
        this.now = start;
    }

    /** Returns the requests that differed from the capture, and the captured ones that were never sent. */
    List<String> deviations() {
        if (!strict) {
            return List.of();
        }
        List<String> all = new ArrayList<>(deviations);
        exchanges.forEach(e -> all.add("request not sent: " + e.path("subject").asString()));
        return all;
    }

    /**
     * Builds the handshake details from the captured user info request, which the simulated CLI does not send. The
     * client ID comes from the captured output.
     */
    @Override
    public ConnectionInfo info() {
        JsonNode user = takeExchangeFor("$SYS.REQ.USER.INFO");
        JsonNode server = user == null
                ? JsonNodeFactory.instance.objectNode()
                : user.path("responses").path(0).path("server");
        return new ConnectionInfo(
                server.path("name").asString("n1-c1"),
                server.path("id").asString("NAAA"),
                server.path("ver").asString("2.14.5"),
                server.path("cluster").asString("C1"),
                "nats://127.0.0.1:4222",
                "127.0.0.1:4222",
                "APP",
                false,
                findInOutput("Client ID: ([\\d,]+)").orElse(7),
                "127.0.0.1",
                1 << 20);
    }

    @Override
    public long ping() {
        OptionalLong millis = findInOutput("(?:RTT|:4222): (\\d+)ms");
        return millis.isPresent() ? millis.getAsLong() * 1_000 : 184;
    }

    /**
     * Extracts a number from the captured output. Returns empty if the output does not show that number, in which case
     * the caller can use any value.
     */
    private OptionalLong findInOutput(String regex) {
        Matcher matcher = Pattern.compile(regex).matcher(capturedOutput);
        return matcher.find()
                ? OptionalLong.of(Long.parseLong(matcher.group(1).replace(",", "")))
                : OptionalLong.empty();
    }

    @Override
    public RequestResult request(String subject, Headers headers, Payload body, long timeoutMicros) {
        JsonNode exchange = nextExchange(subject, body);
        compareHeaders(exchange, headers);
        if (exchange == null) {
            return new RequestResult.NoResponders();
        }
        if (subject.contains(".CONSUMER.MSG.NEXT.") && !unsolicitedMessages.isEmpty()) {
            return new RequestResult.Success(toPulledMessage(unsolicitedMessages.remove()));
        }
        JsonNode response = exchange.path("responses").path(0);
        if (response.isMissingNode() || isPullRequestExpiry(response)) {
            now = now.plus(Duration.ofNanos(timeoutMicros * 1_000));
            return new RequestResult.TimedOut();
        }
        return isNoResponders(response)
                ? new RequestResult.NoResponders()
                : new RequestResult.Success(toMessageWithRtt(response));
    }

    @Override
    public List<Message> requestMany(String subject, Headers headers, Payload body, ResponseLimits limits) {
        JsonNode exchange = nextExchange(subject, body);
        if (exchange == null || isNoResponders(exchange.path("responses").path(0))) {
            return List.of();
        }
        List<Message> replies = new ArrayList<>();
        if (subject.contains(".CONSUMER.MSG.NEXT.")) {
            // The capture holds each message twice, because it matched two subscriptions of the client.
            Map<String, Message> pulled = new LinkedHashMap<>();
            unsolicitedMessages.forEach(
                    message -> pulled.putIfAbsent(toMessage(message).reply(), toMessage(message)));
            replies.addAll(pulled.values());
        }
        exchange.path("responses").forEach(response -> replies.add(toMessageWithRtt(response)));
        if (replies.isEmpty()) {
            now = now.plus(Duration.ofNanos(limits.timeoutMicros() * 1_000));
        }
        return limits.expected() > 0 && limits.expected() < replies.size()
                ? replies.subList(0, limits.expected())
                : replies;
    }

    @Override
    public void publish(String subject, String reply, Headers headers, Payload body) {
        JsonNode exchange = nextExchange(subject, body);
        compareHeaders(exchange, headers);
        if (reply.startsWith("_INBOX.") && exchange != null) {
            inbox = reply;
            if (subject.contains(".DIRECT.GET.")) {
                // The capture holds each message twice, because it matched two subscriptions of the client.
                JsonNode last = null;
                for (JsonNode response : exchange.path("responses")) {
                    if (!response.equals(last)) {
                        directGetResponses.add(toMessageWithStatus(response));
                    }
                    last = response;
                }
            }
        }
    }

    private static Message toMessageWithStatus(JsonNode response) {
        Message message = toMessage(JSON.createObjectNode().set("payload", response));
        String block = response.path("_headers").asString("");
        return block.matches("(?s)NATS/1.0 \\d{3}.*")
                ? new Message(message.headers().with("Status", block.substring(9, 12)), message.payload())
                : message;
    }

    @Override
    public Runnable subscribe(String subject, String queue, Consumer<Message> listener) {
        Subscription entry = new Subscription(subject, listener);
        subscriptions.add(entry);
        return () -> subscriptions.remove(entry);
    }

    /** Delivers all messages that the real CLI received while it was subscribed. */
    @Override
    public void runUntilInterrupted(Runnable onDisconnect, Runnable onReconnect) {
        await(() -> false, Duration.ofDays(1).toSeconds() * 1_000_000);
    }

    /** Delivers captured messages until the condition holds, the timeout expires or none are left. */
    @Override
    public void await(BooleanSupplier done, long micros) {
        Instant end = now.plus(Duration.ofNanos(micros * 1_000));
        while (!done.getAsBoolean()
                && !subscriptions.isEmpty()
                && (!directGetResponses.isEmpty() || !unsolicitedMessages.isEmpty())) {
            if (!directGetResponses.isEmpty()) {
                deliver(inbox, directGetResponses.remove());
                continue;
            }
            Instant arrival =
                    start.plusMillis(unsolicitedMessages.element().path("t_ms").asLong());
            if (arrival.isAfter(end)) {
                return;
            }
            now = arrival.isAfter(now) ? arrival : now;
            fireDueTimers();
            JsonNode message = unsolicitedMessages.remove();
            deliver(message.path("subject").asString(), toMessage(message));
        }
    }

    /**
     * Delivers a message to the matching subscriptions. Two kinds of message may match none: a consumer delivery
     * carries the subject under which it was stored, and inbox names differ between runs. If there is exactly one
     * subscription, it receives these messages anyway.
     */
    private void deliver(String subject, Message message) {
        List<Subscription> matching = subscriptions.stream()
                .filter(entry -> Subjects.matches(entry.subject(), subject))
                .toList();
        boolean routeToOnlySubscription = matching.isEmpty()
                && subscriptions.size() == 1
                && (message.reply().startsWith("$JS.ACK.") || subject.startsWith("_INBOX."));
        (routeToOnlySubscription ? List.copyOf(subscriptions) : matching)
                .forEach(entry -> entry.listener().accept(message));
    }

    private void fireDueTimers() {
        for (Timer entry : List.copyOf(timers)) {
            if (!entry.time().isAfter(now) && timers.remove(entry)) {
                entry.task().run();
            }
        }
    }

    @Override
    public Runnable schedule(long micros, Runnable task) {
        Timer timer = new Timer(now.plus(Duration.ofNanos(micros * 1_000)), task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    private static Message toMessage(JsonNode message) {
        JsonNode payload = message.path("payload");
        JsonNode body = payload.has("_payload") ? payload.get("_payload") : payload;
        String text = body.isString() ? body.asString() : body.isNull() ? "" : body.toString();
        Headers headers =
                HeaderBlock.parse(payload.path("_headers").asString("").getBytes(StandardCharsets.UTF_8));
        return new Message(
                headers,
                body.has(BINARY_FIELD)
                        ? Payload.of(Base64.getDecoder()
                                .decode(body.path(BINARY_FIELD).asString()))
                        : Payload.of(text),
                message.path("subject").asString(),
                message.path("reply").asString(""),
                0);
    }

    @Override
    public void sleep(long micros) {
        now = now.plus(Duration.ofNanos(micros * 1_000));
    }

    @Override
    public Instant now() {
        return now;
    }

    private @Nullable JsonNode nextExchange(String subject, Payload body) {
        if (subject.contains(".CONSUMER.DELETE.") && exchanges.isEmpty()) {
            // The real CLI exited before it sent this request.
            return null;
        }
        JsonNode exchange = strict ? exchanges.poll() : takeExchangeFor(subject);
        if (exchange == null) {
            deviations.add("unexpected request: " + subject);
            return null;
        }
        Instant sentAt = start.plusMillis(exchange.path("t_ms").asLong());
        now = sentAt.isAfter(now) ? sentAt : now;
        if (strict) {
            compare(exchange, subject, body);
        }
        return exchange;
    }

    private @Nullable JsonNode takeExchangeFor(String subject) {
        for (JsonNode exchange : exchanges) {
            if (exchange.path("subject").asString().equals(subject)) {
                exchanges.remove(exchange);
                return exchange;
            }
        }
        return null;
    }

    private void compare(JsonNode exchange, String subject, Payload body) {
        String captured = exchange.path("subject").asString();
        if (!maskGeneratedValues(captured).equals(maskGeneratedValues(subject))) {
            deviations.add("requested " + subject + " instead of " + captured);
            return;
        }
        String expected = maskGeneratedValues(exchange.path("request").toString());
        String actual = maskGeneratedValues(toJsonTree(body).toString());
        if (!expected.equals(actual) && !JSON.readTree(expected).equals(JSON.readTree(actual))) {
            deviations.add(subject + ": body " + actual + " instead of " + expected);
        }
    }

    /**
     * Compares headers, masking batch IDs and schedule times. Ignores the required API level, which the simulated CLI
     * does not send.
     */
    private void compareHeaders(@Nullable JsonNode exchange, Headers headers) {
        String captured = exchange == null ? "" : exchange.path("headers").asString("");
        if (strict && !captured.isEmpty()) {
            String expected = normalizeHeaders(HeaderBlock.parse(captured.getBytes(StandardCharsets.UTF_8)));
            String actual = normalizeHeaders(headers);
            if (!expected.equals(actual)) {
                deviations.add("headers " + actual + " instead of " + expected);
            }
        }
    }

    private static String normalizeHeaders(Headers headers) {
        return headers.fields().stream()
                .filter(entry -> !entry.name().equals("Nats-Required-Api-Level"))
                .map(entry -> entry.name() + ": " + entry.value())
                .sorted()
                .toList()
                .toString()
                .replaceAll("(Nats-Batch-Id: )\\w{22}", "$1<id>")
                .replaceAll("(Nats-Schedule: )\\d{4}-[^,]*", "$1<time>");
    }

    /** Masks values that differ between runs: generated names and IDs, inboxes, and times relative to now. */
    private static String maskGeneratedValues(String text) {
        return text.replaceAll("stream_pager_\\d+", "stream_pager")
                .replaceAll("\\b\\w{22}_1\\b", "<ordered>")
                .replaceAll("(CONSUMER\\.(CREATE|DELETE|MSG\\.NEXT)\\.\\w+\\.)\\w{8}\\b", "$1<ephemeral>")
                .replaceAll("(\"(opt_)?start_time\":\"[^\"]{16})[^\"]*", "$1")
                .replaceAll("(\\$O\\.\\w+\\.C\\.)\\w{22}", "$1<id>")
                .replaceAll("(\"nuid\":\")\\w{22}", "$1<id>")
                .replaceAll("(\"deliver_subject\":\"_INBOX)[^\"]*", "$1")
                .replaceAll("(\"pause_until\":\"[^\"]{16})[^\"]*", "$1");
    }

    private static JsonNode toJsonTree(Payload body) {
        if (body.size() == 0) {
            return JsonNodeFactory.instance.nullNode();
        }
        if (!Payload.of(body.text()).equals(body)) {
            return JSON.createObjectNode().put(BINARY_FIELD, Base64.getEncoder().encodeToString(body.toBytes()));
        }
        try {
            return JSON.readTree(body.text());
        } catch (JacksonException e) {
            return StringNode.valueOf(body.text());
        }
    }

    private Message toMessageWithRtt(JsonNode response) {
        JsonNode body = response.has("_payload") ? response.get("_payload") : response;
        long rttMicros = rtts.getOrDefault(body.path("server").path("name").asString(""), 0L);
        Headers headers = toMessageWithStatus(response).headers();
        String text = body.isString() ? body.asString() : body.isNull() ? "" : body.toString();
        return new Message(headers, Payload.of(text), "", "", rttMicros);
    }

    /**
     * Returns whether a response reports an expired pull request (status 408). Such a response reaches the CLI just
     * after the CLI's own timeout.
     */
    private static boolean isPullRequestExpiry(JsonNode response) {
        return response.path("_headers").asString("").startsWith("NATS/1.0 408");
    }

    /** Converts a pulled message. Its ack subject is recorded only in the acknowledgment that follows it. */
    private Message toPulledMessage(JsonNode message) {
        JsonNode ackExchange = exchanges.peek();
        String reply = ackExchange == null ? "" : ackExchange.path("subject").asString();
        return new Message(
                toMessage(message).headers(),
                toMessage(message).payload(),
                message.path("subject").asString(""),
                reply.startsWith("$JS.ACK.") ? reply : "",
                0);
    }

    private static boolean isNoResponders(JsonNode response) {
        return response.path("_headers").asString("").startsWith(NO_RESPONDERS);
    }
}
