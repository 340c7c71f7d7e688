package wavetank.sim.json;

import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiRequest.Empty;
import wavetank.core.api.ApiRequest.Malformed;
import wavetank.core.api.ApiRequest.Unexpected;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoDecoder;
import wavetank.sim.gocompat.GoScanner;
import wavetank.sim.gocompat.GoType;
import wavetank.sim.gocompat.JsonObject;

/**
 * Server-side parser for request bodies. The subject determines the expected shape.
 *
 * <p>{@code $JS.API} bodies are parsed strictly, as with the server's default {@code strict} JetStream option (NATS
 * {@code unmarshalRequest}). {@code $SYS.REQ} bodies and pull requests are parsed leniently.
 */
public final class RequestReader {
    private static final String SYSTEM_PREFIX = "$SYS.REQ.";

    private RequestReader() {}

    /**
     * Parses the body of a request to {@code subject}. Never throws for invalid input.
     *
     * @return {@link Empty} if the endpoint ignores its body, or if the body is absent or an empty object (except
     *     for create and update); {@link Malformed} with Go's error message; {@link Unexpected} if the endpoint takes
     *     no body but received one; otherwise the endpoint's request record
     */
    public static ApiRequest read(String subject, Payload body) {
        byte[] bytes = body.toBytes();
        if (subject.startsWith(SYSTEM_PREFIX)) {
            return readSystemRequest(subject, bytes);
        }
        String endpoint = withoutPrefix(subject);
        String[] tokens = endpoint.split("\\.", -1);
        String group = tokens[0];
        String verb = tokens.length > 1 ? tokens[1] : "";
        String subVerb = tokens.length > 2 ? tokens[2] : "";
        return switch (group) {
            case "STREAM" -> readStreamRequest(verb, subVerb, bytes);
            case "CONSUMER" -> readConsumerRequest(verb, subVerb, bytes);
            case "META" -> readOptional(bytes, RequestTypes.STEP_DOWN, mapperFor(ApiRequest.StepDown.class));
            case "SERVER" -> readRequired(bytes, RequestTypes.SERVER_REMOVE, mapperFor(ApiRequest.ServerRemove.class));
            case "DIRECT" -> readLenient(bytes, RequestTypes.MESSAGE_GET, RequestReader::readMessageGet);
            case "ACCOUNT" -> verb.equals("STREAM") && subVerb.equals("MOVE") ? readMove(bytes) : new Empty();
            case "INFO" -> new Empty();
            default -> expectNoBody(bytes);
        };
    }

    /** Strips {@code $JS.API.} or {@code $JS.<domain>.API.} from a subject. */
    private static String withoutPrefix(String subject) {
        int apiIndex = subject.indexOf("API.");
        return subject.startsWith("$JS.") && apiIndex > 0 ? subject.substring(apiIndex + "API.".length()) : subject;
    }

    private static ApiRequest readStreamRequest(String verb, String subVerb, byte[] body) {
        return switch (verb) {
            case "CREATE" -> readStrict(body, RequestTypes.STREAM, RequestReader::readStreamCreate);
            case "UPDATE" -> readStrict(body, RequestTypes.STREAM, RequestReader::readStreamUpdate);
            case "NAMES" -> readOptional(body, RequestTypes.STREAM_NAMES, mapperFor(ApiRequest.StreamPage.class));
            case "LIST" -> readOptional(body, RequestTypes.STREAM_LIST, mapperFor(ApiRequest.StreamPage.class));
            case "INFO" -> readOptional(body, RequestTypes.STREAM_INFO, mapperFor(ApiRequest.StreamDetails.class));
            case "PURGE" -> readOptional(body, RequestTypes.PURGE, mapperFor(ApiRequest.StreamPurge.class));
            case "LEADER" -> readOptional(body, RequestTypes.STEP_DOWN, mapperFor(ApiRequest.StepDown.class));
            case "PEER" -> readRequired(body, RequestTypes.PEER_REMOVE, mapperFor(ApiRequest.PeerRemove.class));
            case "MSG" -> readMessageRequest(subVerb, body);
            case "SNAPSHOT" -> readRequired(body, RequestTypes.BACKUP, mapperFor(ApiRequest.StreamBackup.class));
            case "RESTORE" -> readRequired(body, RequestTypes.RESTORE, mapperFor(ApiRequest.StreamRestore.class));
            default -> expectNoBody(body);
        };
    }

    private static ApiRequest readMove(byte[] body) {
        return readStrict(body, RequestTypes.MOVE, mapperFor(ApiRequest.StreamMove.class));
    }

    private static ApiRequest readMessageRequest(String verb, byte[] body) {
        return verb.equals("DELETE")
                ? readRequired(body, RequestTypes.MESSAGE_DELETE, mapperFor(ApiRequest.MessageDelete.class))
                : readRequired(body, RequestTypes.MESSAGE_GET, RequestReader::readMessageGet);
    }

    private static ApiRequest readConsumerRequest(String verb, String subVerb, byte[] body) {
        return switch (verb) {
            case "CREATE" -> readStrict(body, RequestTypes.CONSUMER, mapperFor(ApiRequest.ConsumerCreate.class));
            case "DURABLE" ->
                subVerb.equals("CREATE")
                        ? readStrict(body, RequestTypes.CONSUMER, mapperFor(ApiRequest.ConsumerCreate.class))
                        : expectNoBody(body);
            case "NAMES", "LIST" ->
                readOptional(body, RequestTypes.CONSUMERS, mapperFor(ApiRequest.ConsumerPage.class));
            case "LEADER" -> readOptional(body, RequestTypes.STEP_DOWN, mapperFor(ApiRequest.StepDown.class));
            case "MSG" -> readPullRequest(body);
            case "PAUSE" -> readOptional(body, RequestTypes.PAUSE, in -> new ApiRequest.Pause(in.time("pause_until")));
            case "RESET" -> readLenient(body, RequestTypes.RESET, mapperFor(ApiRequest.Reset.class));
            case "UNPIN" ->
                toRequest(GoDecoder.decodeLenient(body, RequestTypes.UNPIN), mapperFor(ApiRequest.Unpin.class));
            default -> expectNoBody(body);
        };
    }

    /**
     * Returns {@link Empty} if the body is empty and {@link Unexpected} otherwise. Used for endpoints that take no
     * body.
     */
    static ApiRequest expectNoBody(byte[] body) {
        return isEmpty(body) ? new Empty() : new Unexpected();
    }

    /**
     * Parses an optional body, which is ignored unless it starts like a JSON object or array (NATS
     * {@code isJSONObjectOrArray}).
     */
    private static ApiRequest readOptional(byte[] body, GoType.Struct type, Function<JsonObject, ApiRequest> mapper) {
        GoScanner scanner = new GoScanner(body);
        boolean startsLikeJson = !scanner.atEnd() && (body[scanner.offset()] == '{' || body[scanner.offset()] == '[');
        return startsLikeJson ? readRequired(body, type, mapper) : new Empty();
    }

    /** Parses a required body. An empty one yields {@link Empty}, which the handler rejects. */
    private static ApiRequest readRequired(byte[] body, GoType.Struct type, Function<JsonObject, ApiRequest> mapper) {
        return isEmpty(body) ? new Empty() : readStrict(body, type, mapper);
    }

    private static ApiRequest readStrict(byte[] body, GoType.Struct type, Function<JsonObject, ApiRequest> mapper) {
        return toRequest(GoDecoder.decodeStrict(body, type), mapper);
    }

    static ApiRequest readLenient(byte[] body, GoType.Struct type, Function<JsonObject, ApiRequest> mapper) {
        return body.length == 0 ? new Empty() : toRequest(GoDecoder.decodeLenient(body, type), mapper);
    }

    private static ApiRequest toRequest(GoDecoder.Result result, Function<JsonObject, ApiRequest> mapper) {
        String error = result.error();
        return error == null ? mapper.apply(result.value()) : new Malformed(error);
    }

    /** Returns whether the body has no bytes or is an object without fields (NATS {@code isEmptyRequest}). */
    private static boolean isEmpty(byte[] body) {
        if (body.length == 0) {
            return true;
        }
        GoScanner scanner = new GoScanner(body);
        if (scanner.atEnd() || body[scanner.offset()] != '{' || !scanner.skipValue() || !scanner.atEnd()) {
            return false;
        }
        return JsonObject.parse(body).fields().isEmpty();
    }

    private static ApiRequest readStreamCreate(JsonObject in) {
        return new ApiRequest.StreamCreate(ApiJson.read(in, StreamConfig.class), in.bool("pedantic"));
    }

    private static ApiRequest readStreamUpdate(JsonObject in) {
        return new ApiRequest.StreamUpdate(ApiJson.read(in, StreamConfig.class), in.bool("pedantic"));
    }

    private static ApiRequest readMessageGet(JsonObject in) {
        return new ApiRequest.MessageGet(
                in.number("seq"),
                in.string("last_by_subj"),
                in.string("next_by_subj"),
                in.timeOrNull("start_time"),
                in.bool("no_hdr"),
                new ApiRequest.MultiGet(
                        in.integer("batch"),
                        in.integer("max_bytes"),
                        in.strings("multi_last"),
                        in.number("up_to_seq"),
                        in.timeOrNull("up_to_time")));
    }

    /**
     * Parses the body of a pull request, which is a batch size or a JSON object. Any other body, including an empty
     * one, requests one message (NATS {@code nextReqFromMsg}).
     */
    private static ApiRequest readPullRequest(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        if (text.startsWith("{")) {
            byte[] stripped = text.getBytes(StandardCharsets.UTF_8);
            return toRequest(GoDecoder.decodeLenient(stripped, RequestTypes.NEXT), RequestReader::readPullOptions);
        }
        return new ApiRequest.Next(text.matches("[+-]?[0-9]{1,9}") ? Integer.parseInt(text) : 1, 0, false, 0, 0);
    }

    private static ApiRequest readPullOptions(JsonObject in) {
        return new ApiRequest.Next(
                in.integer("batch"),
                in.number("expires"),
                in.bool("no_wait"),
                in.integer("max_bytes"),
                in.number("idle_heartbeat"),
                new ApiRequest.Priority(
                        true,
                        in.string("group"),
                        in.number("min_pending"),
                        in.number("min_ack_pending"),
                        in.string("id"),
                        in.integer("priority")));
    }

    /**
     * Parses a {@code $SYS.REQ} request. The last subject token names the endpoint; {@code $SYS.REQ.SERVER.PING} is an
     * alias for STATSZ.
     */
    private static ApiRequest readSystemRequest(String subject, byte[] body) {
        String endpoint = subject.substring(subject.lastIndexOf('.') + 1);
        return switch (endpoint) {
            case "PING", "STATSZ" ->
                body.length == 0
                        ? new ApiRequest.Statsz(EventFilter.ALL)
                        : readLenient(body, RequestTypes.STATSZ, in -> new ApiRequest.Statsz(readFilter(in)));
            case "JSZ" ->
                body.length == 0
                        ? new ApiRequest.Jsz(JszOptions.NONE, EventFilter.ALL)
                        : readLenient(
                                body,
                                RequestTypes.JSZ,
                                in -> new ApiRequest.Jsz(ApiJson.read(in, JszOptions.class), readFilter(in)));
            default -> MonitorRequestJson.read(endpoint, body);
        };
    }

    static EventFilter readFilter(JsonObject in) {
        return ApiJson.read(in, EventFilter.class);
    }

    private static Function<JsonObject, ApiRequest> mapperFor(Class<? extends ApiRequest> type) {
        return in -> ApiJson.read(in, type);
    }
}
