package wavetank.sim.importer;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.capture.CapturedResponse;
import wavetank.sim.json.capture.CapturedResponseReader;

/**
 * A file of one capture.
 *
 * @param name as messages call it
 */
public record CaptureFile(String name, Payload content) {
    private static final Set<String> ARTIFACT_TYPES =
            new TreeSet<>(List.of("jetstream_info", "variables", "routes", "gateways", "stream_info"));

    /** What an archive calls the cluster of a server that is in none. */
    private static final String NO_CLUSTER = "unclustered";

    static final String EXPECTED_INPUT =
            "an archive of 'nats audit gather' or the output of" + " 'nats server request jetstream --all' is wanted";

    /** Without its folder: where somebody keeps it is nobody's business. */
    String shortName() {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    void addTo(CapturedResponses sightings) {
        try {
            byte[] bytes = content.toBytes();
            if (AuditArchive.isZip(bytes)) {
                AuditArchive.artifacts(bytes, ARTIFACT_TYPES::contains).forEach(artifact -> add(artifact, sightings));
            } else if (!isJson(bytes)) {
                throw new CaptureException("no capture: " + EXPECTED_INPUT);
            } else {
                List<CapturedResponse> responses = read("", content);
                CapturedResponses.Origin origin = new CapturedResponses.Origin("", "", "");
                responses.forEach(response -> sightings.add(response, origin));
            }
        } catch (CaptureException e) {
            throw new CaptureException(name + ": " + e.getMessage());
        }
    }

    private void add(AuditArchive.Artifact artifact, CapturedResponses responses) {
        SortedMap<String, String> tags = artifact.readTags();
        CapturedResponses.Origin origin = new CapturedResponses.Origin(
                tags.getOrDefault("account", ""), tags.getOrDefault("server", ""), cluster(tags));
        read(artifact.path() + ": ", artifact.json()).forEach(response -> responses.add(response, origin));
    }

    private static String cluster(SortedMap<String, String> tags) {
        String cluster = tags.getOrDefault("cluster", "");
        return cluster.equals(NO_CLUSTER) ? "" : cluster;
    }

    /** {@code path}: what errors begin with. */
    private static List<CapturedResponse> read(String path, Payload json) {
        try {
            return CapturedResponseReader.read(json.toBytes());
        } catch (JsonException e) {
            throw new CaptureException(path + e.getMessage());
        }
    }

    /** Whether it begins as answers do. */
    private static boolean isJson(byte[] bytes) {
        for (byte b : bytes) {
            if (!Character.isWhitespace(b)) {
                return b == '{' || b == '[';
            }
        }
        return false;
    }
}
