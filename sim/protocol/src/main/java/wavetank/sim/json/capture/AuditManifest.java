package wavetank.sim.json.capture;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/** The list of contents of the tool's audit archives. */
public final class AuditManifest {
    private AuditManifest() {}

    /**
     * For each path its tags, by label.
     *
     * @throws JsonException when it is no such list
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
