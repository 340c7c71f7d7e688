package wavetank.sim.json.natscli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * What an object store keeps of an object besides its chunks (nats.go {@code ObjectInfo}).
 *
 * @param chunkSize bytes of each chunk but the last
 * @param id names its chunks
 * @param digest {@code SHA-256=} and Base64 for URLs; empty where it is deleted
 */
public record ObjectInfo(
        String bucket,
        String name,
        String description,
        Headers headers,
        long chunkSize,
        String id,
        long size,
        long chunks,
        String digest,
        boolean deleted) {

    /** The same without its content. */
    public ObjectInfo asDeleted() {
        return new ObjectInfo(bucket, name, description, headers, chunkSize, id, 0, 0, "", true);
    }

    /**
     * Reads one.
     *
     * @throws wavetank.sim.gocompat.JsonException when the bytes are no JSON object
     */
    public static ObjectInfo read(Payload body) {
        JsonObject in = JsonObject.parse(body.toBytes());
        return new ObjectInfo(
                in.string("bucket"),
                in.string("name"),
                in.string("description"),
                readHeaders(in.objectOrEmpty("headers")),
                in.objectOrEmpty("options").number("max_chunk_size"),
                in.string("nuid"),
                in.number("size"),
                in.number("chunks"),
                in.string("digest"),
                in.bool("deleted"));
    }

    private static Headers readHeaders(JsonObject in) {
        Headers headers = Headers.NONE;
        for (String name : in.fields().keySet()) {
            for (String value : in.strings(name)) {
                headers = headers.with(name, value);
            }
        }
        return headers;
    }

    /** As the client library writes it: the time is that of the message that holds it. */
    public Payload write() {
        return Payload.of(GoJsonWriter.object(out -> {
            out.string("name", name);
            out.stringUnlessEmpty("description", description);
            if (!headers.isEmpty()) {
                out.object("headers", nested -> valuesByName().forEach(nested::strings));
            }
            out.object("options", nested -> nested.number("max_chunk_size", chunkSize));
            out.string("bucket", bucket);
            out.string("nuid", id);
            out.number("size", size);
            out.time("mtime", ApiTime.ZERO);
            out.number("chunks", chunks);
            out.stringUnlessEmpty("digest", digest);
            out.boolUnlessFalse("deleted", deleted);
        }));
    }

    private Map<String, List<String>> valuesByName() {
        Map<String, List<String>> values = new LinkedHashMap<>();
        headers.fields().forEach(header -> values.computeIfAbsent(header.name(), name -> new ArrayList<>())
                .add(header.value()));
        return values;
    }
}
