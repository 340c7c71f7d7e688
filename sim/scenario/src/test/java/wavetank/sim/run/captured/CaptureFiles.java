package wavetank.sim.run.captured;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import wavetank.sim.testdata.GoldenFiles;

/** Loads captured requests and responses from the test resources of this and other packages. */
public final class CaptureFiles {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final List<String> RESOURCE_ROOTS = List.of("oracle/", "natscli/oracle/", "run/captured/");

    private CaptureFiles() {}

    public static JsonNode json(String folder, String name) {
        for (String root : RESOURCE_ROOTS) {
            String path = root + folder + "/" + name + ".json";
            if (GoldenFiles.exists(path)) {
                return MAPPER.readTree(GoldenFiles.read(path));
            }
        }
        throw new AssertionError("no capture " + folder + "/" + name);
    }

    public static JsonNode array(List<JsonNode> nodes) {
        return MAPPER.createArrayNode().addAll(nodes);
    }
}
