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
 * An input file for the importer, with monitoring data captured from a real cluster: a {@code nats audit gather}
 * archive or JSON responses.
 *
 * @param name the file name used in error messages
 */
public record CaptureFile(String name, Payload content) {
    private static final Set<String> ARTIFACT_TYPES =
            new TreeSet<>(List.of("jetstream_info", "variables", "routes", "gateways", "stream_info"));

    /** The cluster tag that an audit archive gives to a standalone server. */
    private static final String NO_CLUSTER = "unclustered";

    static final String EXPECTED_INPUT =
            "expected a 'nats audit gather' archive or the output of" + " 'nats server request jetstream --all'";

    /** Returns the name without its directory, so that local paths do not end up in the scenario. */
    String shortName() {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    void addTo(CapturedResponses collected) {
        try {
            byte[] bytes = content.toBytes();
            if (AuditArchive.isZip(bytes)) {
                AuditArchive.artifacts(bytes, ARTIFACT_TYPES::contains).forEach(artifact -> add(artifact, collected));
            } else if (!startsLikeJson(bytes)) {
                throw new CaptureException("not a capture: " + EXPECTED_INPUT);
            } else {
                List<CapturedResponse> responses = read("", content);
                CapturedResponses.Origin origin = new CapturedResponses.Origin("", "", "");
                responses.forEach(response -> collected.add(response, origin));
            }
        } catch (CaptureException e) {
            throw new CaptureException(name + ": " + e.getMessage());
        }
    }

    private void add(AuditArchive.Artifact artifact, CapturedResponses responses) {
        SortedMap<String, String> tags = artifact.tags();
        CapturedResponses.Origin origin = new CapturedResponses.Origin(
                tags.getOrDefault("account", ""), tags.getOrDefault("server", ""), cluster(tags));
        read(artifact.path() + ": ", artifact.json()).forEach(response -> responses.add(response, origin));
    }

    private static String cluster(SortedMap<String, String> tags) {
        String cluster = tags.getOrDefault("cluster", "");
        return cluster.equals(NO_CLUSTER) ? "" : cluster;
    }

    /** Parses the responses in a file or archive entry. */
    private static List<CapturedResponse> read(String errorPrefix, Payload json) {
        try {
            return CapturedResponseReader.read(json.toBytes());
        } catch (JsonException e) {
            throw new CaptureException(errorPrefix + e.getMessage());
        }
    }

    /** Returns whether the content starts like a JSON object or array. */
    private static boolean startsLikeJson(byte[] bytes) {
        for (byte b : bytes) {
            if (!Character.isWhitespace(b)) {
                return b == '{' || b == '[';
            }
        }
        return false;
    }
}
