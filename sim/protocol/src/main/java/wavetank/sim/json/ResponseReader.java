package wavetank.sim.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountInfo;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Page;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/**
 * Client-side parser for responses. The kind of response is inferred from its {@code type} field or from the fields
 * present. Unknown fields are ignored and missing fields read as zero values.
 */
public final class ResponseReader {
    private ResponseReader() {}

    /**
     * Parses a response. Errors become {@link ApiResponse.Failed}, {@link ApiResponse.SystemError} or
     * {@link ApiResponse.PubFailed}.
     *
     * @throws JsonException if the body is not a JSON object or not a recognized response
     */
    public static ApiResponse read(Payload body) {
        JsonObject in = JsonObject.parse(body.toBytes());
        if (in.has("type")) {
            return readByTypeField(in);
        }
        if (in.has("server")) {
            return readSystemResponse(in);
        }
        if (in.has("stream") || in.has("error")) {
            return readPubAck(in);
        }
        throw new JsonException("not a JetStream API response");
    }

    /**
     * Returns the error in a response, or null if it has none. A body that does not contain the text {@code "error"} is
     * not parsed.
     */
    public static @Nullable ApiError readError(Payload body) {
        if (!body.text().contains("\"error\"")) {
            return null;
        }
        return ApiJson.readOrNull(JsonObject.parse(body.toBytes()), "error", ApiError.class);
    }

    /**
     * Parses JSZ data without the server envelope, as served by the HTTP endpoint {@code /jsz}.
     *
     * @throws JsonException if the body is not a JSON object
     */
    public static JetStreamInfo readJetStreamInfo(Payload body) {
        return ApiJson.read(JsonObject.parse(body.toBytes()), JetStreamInfo.class);
    }

    /**
     * Parses monitoring data that has no server envelope: an IDZ response, or the HTTP response of any monitoring
     * endpoint.
     *
     * @throws JsonException if the body is not a JSON object
     */
    public static MonitorData readMonitorData(Payload body) {
        return MonitorDataJson.read(JsonObject.parse(body.toBytes()));
    }

    private static ApiResponse readByTypeField(JsonObject in) {
        String fullType = in.string("type");
        String type = fullType.startsWith(ResponseWriter.TYPE_PREFIX)
                ? fullType.substring(ResponseWriter.TYPE_PREFIX.length())
                : fullType;
        ApiError error = ApiJson.readOrNull(in, "error", ApiError.class);
        if (error != null) {
            return new ApiResponse.Failed(type, error, readPageOrNull(in));
        }
        return switch (type) {
            case "stream_create_response", "stream_update_response", "stream_info_response" ->
                new ApiResponse.Stream(
                        type, ApiJson.read(in, StreamInfo.class), in.bool("did_create"), readPageOrNull(in));
            case "consumer_create_response", "consumer_info_response" ->
                new ApiResponse.Consumer(type, ConsumerInfoJson.read(in));
            case "consumer_reset_response" ->
                new ApiResponse.ConsumerReset(ConsumerInfoJson.read(in), in.number("reset_seq"));
            case "consumer_unpin_response" -> new ApiResponse.Unpinned();
            case "stream_names_response" -> ApiJson.read(in, ApiResponse.StreamNames.class);
            case "consumer_names_response" -> ApiJson.read(in, ApiResponse.ConsumerNames.class);
            case "stream_list_response" -> ApiJson.read(in, ApiResponse.StreamList.class);
            case "consumer_list_response" -> ApiJson.read(in, ApiResponse.ConsumerList.class);
            case "account_info_response" -> new ApiResponse.Account(ApiJson.read(in, AccountInfo.class));
            case "stream_purge_response" -> ApiJson.read(in, ApiResponse.Purged.class);
            case "stream_snapshot_response" -> ApiJson.read(in, ApiResponse.Backup.class);
            case "stream_restore_response" -> ApiJson.read(in, ApiResponse.Restore.class);
            case "stream_msg_get_response" -> readMessage(in.objectOrEmpty("message"));
            default -> readSuccess(in, type);
        };
    }

    private static ApiResponse readSuccess(JsonObject in, String type) {
        if (in.bool("success")) {
            return new ApiResponse.Success(type);
        }
        throw new JsonException("unknown response type " + GoText.quote(in.string("type")));
    }

    private static ApiResponse readSystemResponse(JsonObject in) {
        var server = ApiJson.read(in.objectOrEmpty("server"), ServerInfo.class);
        JsonObject statsz = in.object("statsz");
        JsonObject error = in.object("error");
        JsonObject data = in.object("data");
        if (statsz != null) {
            return new ApiResponse.Statsz(server, ServerBinding.readStatsz(statsz));
        }
        if (error != null) {
            return new ApiResponse.SystemError(
                    server, in.has("data"), error.integer("code"), error.string("description"));
        }
        if (data != null && data.has("server_id") && data.has("ha_assets")) {
            return new ApiResponse.Jsz(server, ApiJson.read(data, JetStreamInfo.class));
        }
        return data == null
                ? new ApiResponse.Monitor(server, new MonitorData.NoData())
                : new ApiResponse.Monitor(server, MonitorDataJson.read(data));
    }

    private static ApiResponse readPubAck(JsonObject in) {
        ApiError error = ApiJson.readOrNull(in, "error", ApiError.class);
        if (error != null) {
            return new ApiResponse.PubFailed(in.string("stream"), error);
        }
        return new ApiResponse.PubAck(
                in.string("stream"),
                in.string("domain"),
                in.number("seq"),
                in.bool("duplicate"),
                in.string("batch"),
                in.integer("count"),
                in.string("val"));
    }

    private static @Nullable Page readPageOrNull(JsonObject in) {
        return in.has("total") ? ApiJson.read(in, Page.class) : null;
    }

    private static ApiResponse.StoredMessage readMessage(JsonObject in) {
        return new ApiResponse.StoredMessage(
                in.string("subject"),
                in.number("seq"),
                parseHeaders(new String(decodeBase64(in.string("hdrs")), StandardCharsets.UTF_8)),
                Payload.of(decodeBase64(in.string("data"))),
                in.time("time"));
    }

    private static byte[] decodeBase64(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new JsonException("illegal base64 data");
        }
    }

    private static Headers parseHeaders(String block) {
        List<Headers.Header> fields = new ArrayList<>();
        for (String line : block.split("\r\n", -1)) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.add(new Headers.Header(
                        line.substring(0, colon), line.substring(colon + 1).strip()));
            }
        }
        return new Headers(fields);
    }
}
