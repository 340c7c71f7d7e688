package wavetank.sim.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Page;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.MonitorData;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/**
 * Reads answers on the client's side. An answer says itself what it is, by its {@code type} or by its members, so one method reads
 * all. Members that this version does not know are passed over, missing ones read as zero.
 */
public final class ResponseReader {
    private ResponseReader() {}

    /**
     * The record of an answer: {@link ApiResponse.Failed}, {@link ApiResponse.SystemError} or
     * {@link ApiResponse.PubFailed} where the answer is an error.
     *
     * @throws JsonException when the bytes are no JSON object, or none of the answers known here
     */
    public static ApiResponse read(Payload body) {
        JsonObject in = JsonObject.parse(body.toBytes());
        if (in.has("type")) {
            return readTyped(in);
        }
        if (in.has("server")) {
            return readSystemResponse(in);
        }
        if (in.has("stream") || in.has("error")) {
            return readPubAck(in);
        }
        throw new JsonException("not an answer of the JetStream API");
    }

    /** The error of an answer whose other members nobody asks for; null = it is none, and then it need not be taken apart. */
    public static @Nullable ApiError readError(Payload body) {
        if (!body.text().contains("\"error\"")) {
            return null;
        }
        return ClusterJson.readError(JsonObject.parse(body.toBytes()).object("error"));
    }

    /**
     * The data of JSZ without its envelope, as the monitoring port's {@code /jsz} serves it.
     *
     * @throws JsonException when the bytes are no JSON object
     */
    public static JetStreamInfo readJetStreamInfo(Payload body) {
        return MonitorJson.readJetStream(JsonObject.parse(body.toBytes()));
    }

    /**
     * The data of any other monitoring service without its envelope, as the monitoring port serves it, and IDZ.
     *
     * @throws JsonException when the bytes are no JSON object
     */
    public static MonitorData readMonitorData(Payload body) {
        return MonitorDataJson.read(JsonObject.parse(body.toBytes()));
    }

    private static ApiResponse readTyped(JsonObject in) {
        String fullType = in.string("type");
        String type = fullType.startsWith(ResponseWriter.TYPE_PREFIX)
                ? fullType.substring(ResponseWriter.TYPE_PREFIX.length())
                : fullType;
        ApiError error = ClusterJson.readError(in.object("error"));
        if (error != null) {
            return new ApiResponse.Failed(type, error, readPageOrNull(in));
        }
        return switch (type) {
            case "stream_create_response", "stream_update_response", "stream_info_response" ->
                new ApiResponse.Stream(type, StreamJson.readInfo(in), in.bool("did_create"), readPageOrNull(in));
            case "consumer_create_response", "consumer_info_response" ->
                new ApiResponse.Consumer(type, ConsumerJson.readInfo(in));
            case "consumer_reset_response" ->
                new ApiResponse.ConsumerReset(ConsumerJson.readInfo(in), in.number("reset_seq"));
            case "consumer_unpin_response" -> new ApiResponse.Unpinned();
            case "stream_names_response" -> new ApiResponse.StreamNames(readPage(in), in.strings("streams"));
            case "consumer_names_response" -> new ApiResponse.ConsumerNames(readPage(in), in.strings("consumers"));
            case "stream_list_response" ->
                new ApiResponse.StreamList(
                        readPage(in),
                        StreamJson.readInfos(in, "streams"),
                        in.strings("missing"),
                        in.stringMap("offline"));
            case "consumer_list_response" ->
                new ApiResponse.ConsumerList(
                        readPage(in),
                        ConsumerJson.readInfos(in, "consumers"),
                        in.strings("missing"),
                        in.stringMap("offline"));
            case "account_info_response" -> new ApiResponse.Account(MonitorJson.readAccount(in));
            case "stream_purge_response" -> new ApiResponse.Purged(in.number("purged"));
            case "stream_snapshot_response" ->
                new ApiResponse.Backup(
                        StreamJson.readConfig(in.objectOrEmpty("config")),
                        StreamJson.readState(in.objectOrEmpty("state")));
            case "stream_restore_response" -> new ApiResponse.Restore(in.string("deliver_subject"));
            case "stream_msg_get_response" -> readMessage(in.objectOrEmpty("message"));
            default -> readSuccess(in, type);
        };
    }

    private static ApiResponse readSuccess(JsonObject in, String type) {
        if (in.bool("success")) {
            return new ApiResponse.Success(type);
        }
        throw new JsonException("unknown answer type " + GoText.quote(in.string("type")));
    }

    private static ApiResponse readSystemResponse(JsonObject in) {
        var server = MonitorJson.readServer(in.objectOrEmpty("server"));
        JsonObject statsz = in.object("statsz");
        JsonObject error = in.object("error");
        JsonObject data = in.object("data");
        if (statsz != null) {
            return new ApiResponse.Statsz(server, StatszJson.read(statsz));
        }
        if (error != null) {
            return new ApiResponse.SystemError(
                    server, in.has("data"), error.integer("code"), error.string("description"));
        }
        if (data != null && data.has("server_id") && data.has("ha_assets")) {
            return new ApiResponse.Jsz(server, MonitorJson.readJetStream(data));
        }
        return data == null
                ? new ApiResponse.Monitor(server, new MonitorData.NoData())
                : new ApiResponse.Monitor(server, MonitorDataJson.read(data));
    }

    private static ApiResponse readPubAck(JsonObject in) {
        ApiError error = ClusterJson.readError(in.object("error"));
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

    private static Page readPage(JsonObject in) {
        return new Page(in.integer("total"), in.integer("offset"), in.integer("limit"));
    }

    private static @Nullable Page readPageOrNull(JsonObject in) {
        return in.has("total") ? readPage(in) : null;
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
