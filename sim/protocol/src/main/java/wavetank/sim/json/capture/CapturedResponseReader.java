package wavetank.sim.json.capture;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;
import wavetank.sim.json.ApiJson;
import wavetank.sim.json.MonitorDataJson;

/**
 * Reader for files of monitoring and stream info responses captured from NATS servers. A file holds concatenated JSON
 * values (compact or indented) or a JSON array.
 */
public final class CapturedResponseReader {
    private CapturedResponseReader() {}

    /**
     * Returns all responses in file order.
     *
     * @throws JsonException if the file is not valid JSON, has a duplicate field, or holds an unrecognized response
     */
    public static List<CapturedResponse> read(byte[] bytes) {
        List<CapturedResponse> responses = new ArrayList<>();
        for (Object value : JsonObject.parseAll(bytes)) {
            List<?> elements = value instanceof List<?> list ? list : List.of(value);
            elements.forEach(element -> responses.add(readResponse(element)));
        }
        return responses;
    }

    private static CapturedResponse readResponse(Object value) {
        if (!(value instanceof JsonObject in)) {
            throw new JsonException("expected a server response (a JSON object)");
        }
        JsonObject server = in.object("server");
        JsonObject data = in.object("data");
        if (server != null) {
            return readMonitorResponse(
                    ApiJson.read(server, ServerInfo.class), data == null ? new JsonObject(Map.of()) : data);
        }
        if (in.has("config") && in.has("state")) {
            StreamDetail detail = ApiJson.read(in, StreamDetail.class);
            return new CapturedResponse.Stream(detail, unknownSettings(List.of(in)));
        }
        if (in.has("server_id")) {
            return readMonitorResponse(null, in);
        }
        throw new JsonException(
                "unrecognized JSON object: expected the field 'server', 'server_id', or both 'config' and 'state'");
    }

    private static CapturedResponse readMonitorResponse(@Nullable ServerInfo sender, JsonObject data) {
        if (!data.has("server_id") || !data.has("ha_assets")) {
            return new CapturedResponse.Monitor(sender, MonitorDataJson.read(data));
        }
        List<JsonObject> streams = new ArrayList<>();
        data.objects("account_details").forEach(account -> streams.addAll(account.objects("stream_detail")));
        return new CapturedResponse.JetStream(
                sender, ApiJson.read(data, JetStreamInfo.class), unknownSettings(streams));
    }

    private static List<String> unknownSettings(List<JsonObject> streams) {
        SortedSet<String> unknown = new TreeSet<>();
        for (JsonObject stream : streams) {
            unknown.addAll(ConfigDiff.unknownStreamSettings(stream.objectOrEmpty("config")));
            stream.objects("consumer_detail")
                    .forEach(consumer ->
                            unknown.addAll(ConfigDiff.unknownConsumerSettings(consumer.objectOrEmpty("config"))));
        }
        return List.copyOf(unknown);
    }
}
