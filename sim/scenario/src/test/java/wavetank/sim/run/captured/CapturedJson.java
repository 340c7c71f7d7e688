package wavetank.sim.run.captured;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import wavetank.sim.run.RunResources;

/** Helpers for comparing captured and simulated JSON responses. */
public final class CapturedJson {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private CapturedJson() {}

    /** Returns a captured response in wire format, without the whitespace that the capture added. */
    public static String compact(String resource) {
        return MAPPER.readTree(RunResources.resource(resource)).toString();
    }

    /** Formats a response without the given top-level fields, keeping the order of the others. */
    public static String without(List<String> fields, JsonNode response) {
        ObjectNode copy = (ObjectNode) response.deepCopy();
        copy.remove(fields);
        return copy.toPrettyString();
    }

    /** Parses a sequence of JSON values into an array. */
    public static JsonNode parseAll(String json) {
        List<JsonNode> values = new ArrayList<>();
        MAPPER.readerFor(JsonNode.class).<JsonNode>readValues(json).forEachRemaining(values::add);
        return CaptureFiles.array(values);
    }

    public static JsonNode parse(String json) {
        return MAPPER.readTree(json);
    }
}
