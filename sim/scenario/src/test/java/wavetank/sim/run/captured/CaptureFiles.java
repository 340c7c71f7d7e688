package wavetank.sim.run.captured;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Loads captured requests and responses from the test resources of this and other packages. */
public final class CaptureFiles {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final List<String> RESOURCE_ROOTS = List.of("/oracle/", "/natscli/oracle/", "/run/captured/");

    private CaptureFiles() {}

    public static JsonNode json(String folder, String name) {
        for (String root : RESOURCE_ROOTS) {
            try (InputStream in = CaptureFiles.class.getResourceAsStream(root + folder + "/" + name + ".json")) {
                if (in != null) {
                    return MAPPER.readTree(in.readAllBytes());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new AssertionError("no capture " + folder + "/" + name);
    }

    public static JsonNode array(List<JsonNode> nodes) {
        return MAPPER.createArrayNode().addAll(nodes);
    }
}
