package wavetank.sim.run.captured;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import wavetank.sim.run.RunResources;

/** Answers in JSON, captured or simulated, made comparable. */
public final class CapturedJson {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private CapturedJson() {}

    /** A captured answer as it went over the wire, without the blanks that the capture added. */
    public static String compact(String resource) {
        return MAPPER.readTree(RunResources.resource(resource)).toString();
    }

    /** An answer without the top-level fields that differ from run to run; its other fields in order. */
    public static String without(List<String> fields, JsonNode response) {
        ObjectNode copy = (ObjectNode) response.deepCopy();
        copy.remove(fields);
        return copy.toPrettyString();
    }

    /** All values of a text, as an array. */
    static JsonNode parseAll(String json) {
        List<JsonNode> all = new ArrayList<>();
        MAPPER.readerFor(JsonNode.class).<JsonNode>readValues(json).forEachRemaining(all::add);
        return CaptureFiles.array(all);
    }

    public static JsonNode parse(String json) {
        return MAPPER.readTree(json);
    }
}
