package wavetank.sim.json.capture;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/** Reader for the manifest of a {@code nats audit gather} archive. */
public final class AuditManifest {
    private AuditManifest() {}

    /**
     * Returns the tags (label to value) of each path in the archive.
     *
     * @throws JsonException if the bytes are not a single JSON object
     */
    public static SortedMap<String, SortedMap<String, String>> read(byte[] bytes) {
        List<Object> values = JsonObject.parseAll(bytes);
        if (values.size() != 1 || !(values.get(0) instanceof JsonObject manifest)) {
            throw new JsonException("not a JSON object");
        }
        SortedMap<String, SortedMap<String, String>> paths = new TreeMap<>();
        manifest.fields().keySet().forEach(path -> {
            SortedMap<String, String> tags = new TreeMap<>();
            manifest.objects(path).forEach(tag -> tags.put(tag.string("Name"), tag.string("Value")));
            paths.put(path, tags);
        });
        return paths;
    }
}
