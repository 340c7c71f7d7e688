package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.ResponseReader;

/** Client of the system account's monitoring endpoints (natscli {@code doReq}). */
public final class SystemClient {
    public static final String PING = "$SYS.REQ.SERVER.PING";
    static final String JSZ = PING + ".JSZ";
    public static final JszOptions LEADER_ONLY =
            new JszOptions("", false, false, false, false, false, true, 0, 0, false, false);

    /** Maximum wait for a further response when the number of servers is unknown. */
    public static final long MAX_RESPONSE_GAP_MICROS = 300_000;

    /** The error when no server responds to a request. */
    public static final String NO_RESULTS =
            "no results received, ensure the account used has system privileges and appropriate permissions";

    private static final Payload EMPTY_OBJECT = Payload.of("{}");
    private static final String NO_SYSTEM_ACCOUNT =
            "server request failed, ensure the account used has system privileges and appropriate permissions";

    private final CliSession session;

    public SystemClient(CliSession session) {
        this.session = session;
    }

    /**
     * Requests STATSZ from all servers.
     *
     * @param expected number of responses to wait for; 0 to collect until none arrives for {@link #MAX_RESPONSE_GAP_MICROS}
     */
    public List<CliConnection.Message> ping(int expected) throws CommandException {
        return gather(PING, EMPTY_OBJECT, expected);
    }

    /** Requests JSZ from all servers that match the filter. */
    public List<CliConnection.Message> jsz(JszOptions options, EventFilter filter, int expected)
            throws CommandException {
        return gather(JSZ, RequestWriter.write(new ApiRequest.Jsz(options, filter)), expected);
    }

    /**
     * Sends a request and collects the responses.
     *
     * @param expected number of responses to wait for; 0 to collect until none arrives for {@link #MAX_RESPONSE_GAP_MICROS}
     */
    public List<CliConnection.Message> requestAll(String subject, Payload body, int expected) throws CommandException {
        return gather(subject, body, expected);
    }

    /**
     * Returns the number of active servers according to the first responder, or 0 if none responds (natscli
     * {@code currentActiveServers}).
     */
    public int activeServers() throws CommandException {
        List<CliConnection.Message> replies;
        try {
            replies = ping(1);
        } catch (CommandException ignored) {
            return 0;
        }
        return replies.isEmpty() ? 0 : parseStatsz(replies.get(0)).stats().activeServers();
    }

    /** Parses a STATSZ response. */
    public static ApiResponse.Statsz parseStatsz(CliConnection.Message reply) throws CommandException {
        try {
            if (ResponseReader.read(reply.payload()) instanceof ApiResponse.Statsz statsz) {
                return statsz;
            }
        } catch (JsonException e) {
            throw CommandException.of("Could not decode response: " + e.getMessage());
        }
        throw CommandException.of("Could not decode response: no statistics in it");
    }

    /** Requests JSZ from the meta leader. Fails with the nats.go error message if there is no response. */
    public JetStreamInfo metaLeaderJsz() throws CommandException {
        return metaLeaderJsz(session.timeoutMicros());
    }

    public JetStreamInfo metaLeaderJsz(long timeoutMicros) throws CommandException {
        Payload body = RequestWriter.write(new ApiRequest.Jsz(LEADER_ONLY, EventFilter.ALL));
        session.trace(">>> " + JSZ + ": " + body.text() + "\n");
        CliConnection.RequestResult result = session.connection().request(JSZ, Headers.NONE, body, timeoutMicros);
        if (result instanceof CliConnection.RequestResult.Success success) {
            session.trace(">>> " + success.message().payload().text() + "\n");
            return parseJsz(success.message()).data();
        }
        throw result instanceof CliConnection.RequestResult.NoResponders
                ? CommandException.noResponders()
                : CommandException.of("nats: timeout");
    }

    /** Requests VARZ from the server with the given name. */
    public ServerVariables varzByName(String name) throws CommandException {
        EventFilter filter = new EventFilter(name, "", "", true, List.of(), "");
        return varz(PING + ".VARZ", RequestWriter.write(new ApiRequest.Monitor(new MonitorOptions.Varz(), filter)));
    }

    /** Requests VARZ from the server with the given ID. */
    public ServerVariables varzById(String id) throws CommandException {
        return varz("$SYS.REQ.SERVER." + id + ".VARZ", EMPTY_OBJECT);
    }

    private ServerVariables varz(String subject, Payload body) throws CommandException {
        session.trace(">>> " + subject + ": " + body.text() + "\n");
        CliConnection.RequestResult result =
                session.connection().request(subject, Headers.NONE, body, session.timeoutMicros());
        if (!(result instanceof CliConnection.RequestResult.Success success)) {
            throw CommandException.of(NO_RESULTS);
        }
        if (!(parseMonitorResponse(success.message()).data() instanceof ServerVariables variables)) {
            throw CommandException.of("no data received in response");
        }
        return variables;
    }

    /** Parses the response of a monitoring endpoint, and fails if it is an error. */
    public static ApiResponse.Monitor parseMonitorResponse(CliConnection.Message reply) throws CommandException {
        ApiResponse response;
        try {
            response = ResponseReader.read(reply.payload());
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
        if (response instanceof ApiResponse.SystemError error) {
            throw CommandException.of(error.description() + " (0)");
        }
        if (response instanceof ApiResponse.Monitor monitor) {
            return monitor;
        }
        throw CommandException.of("no data received");
    }

    /** Parses a JSZ response. */
    static ApiResponse.Jsz parseJsz(CliConnection.Message reply) throws CommandException {
        try {
            if (ResponseReader.read(reply.payload()) instanceof ApiResponse.Jsz jsz) {
                return jsz;
            }
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
        throw CommandException.of("no data received");
    }

    public static List<ApiResponse.Jsz> parseJsz(List<CliConnection.Message> replies) throws CommandException {
        List<ApiResponse.Jsz> parsed = new ArrayList<>();
        for (CliConnection.Message reply : replies) {
            parsed.add(parseJsz(reply));
        }
        return parsed;
    }

    /** Sends a request and collects the responses (natscli {@code doReqAsync}). */
    private List<CliConnection.Message> gather(String subject, Payload body, int expected) throws CommandException {
        session.trace(">>> " + subject + ": " + body.text() + "\n");
        CliConnection connection = session.connection();
        Instant start = connection.now();
        long quietMicros = expected == 0 ? MAX_RESPONSE_GAP_MICROS : 0;
        List<CliConnection.Message> replies = connection.requestMany(
                subject,
                Headers.NONE,
                body,
                new CliConnection.ResponseLimits(expected, session.timeoutMicros(), quietMicros));
        if (replies.isEmpty() && connection.microsSince(start) < session.timeoutMicros()) {
            throw CommandException.of(NO_SYSTEM_ACCOUNT);
        }
        for (CliConnection.Message reply : replies) {
            session.trace(
                    "<<< (" + reply.payload().size() + "B) " + reply.payload().text());
            if (!reply.headers().isEmpty()) {
                session.trace("<<< Header: " + formatAsGoMap(reply.headers()));
            }
        }
        session.trace("=== Received " + replies.size() + " responses");
        return replies;
    }

    private static String formatAsGoMap(Headers headers) {
        return headers.fields().stream()
                .map(f -> f.name() + ":[" + f.value() + "]")
                .collect(Collectors.joining(" ", "map[", "]"));
    }
}
