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
 * The metadata of an object in an object store (nats.go {@code ObjectInfo}).
 *
 * @param chunkSize size in bytes of every chunk except the last
 * @param id the NUID that identifies the object's chunks
 * @param digest {@code SHA-256=} followed by URL-safe Base64; empty if the object is deleted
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

    /** Returns the metadata that marks this object as deleted. */
    public ObjectInfo asDeleted() {
        return new ObjectInfo(bucket, name, description, headers, chunkSize, id, 0, 0, "", true);
    }

    /**
     * Parses object metadata.
     *
     * @throws wavetank.sim.gocompat.JsonException if the body is not a JSON object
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

    /** Serializes as nats.go does. {@code mtime} is zero because readers use the timestamp of the stored message. */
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
