package wavetank.sim.importer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.capture.AuditManifest;

/**
 * Reader for {@code nats audit gather} archives. An archive is a ZIP file whose manifest tags each entry; entry paths
 * are not significant.
 */
final class AuditArchive {
    /**
     * One archive entry. {@code tags} is keyed by label, such as {@code cluster}, {@code server} or {@code account}.
     */
    record Artifact(String path, SortedMap<String, String> tags, Payload json) {}

    private static final String MANIFEST = "capture/misc/manifest.json";

    /** Size limit of an entry in bytes. A larger one would describe a cluster too big to simulate. */
    private static final int MAX_ARTIFACT_BYTES = 1 << 28;

    private AuditArchive() {}

    static boolean isZip(byte[] bytes) {
        return bytes.length >= 4 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3 && bytes[3] == 4;
    }

    /**
     * Returns the entries whose artifact type matches {@code typeFilter}, sorted by path.
     *
     * @throws CaptureException if the archive is corrupt; the caller prepends the file name to the message
     */
    static List<Artifact> artifacts(byte[] zip, Predicate<String> typeFilter) {
        Payload manifest = readEntries(zip, MANIFEST::equals).get(MANIFEST);
        if (manifest == null) {
            throw new CaptureException(
                    "ZIP file has no " + MANIFEST + ": the file is truncated or is not a 'nats audit gather' archive");
        }
        SortedMap<String, SortedMap<String, String>> tags = readTags(manifest);
        tags.values().removeIf(artifactTags -> !typeFilter.test(artifactTags.getOrDefault("artifact_type", "")));
        SortedMap<String, Payload> contents = readEntries(zip, tags.keySet()::contains);
        List<Artifact> artifacts = new ArrayList<>();
        tags.forEach((path, artifactTags) -> {
            Payload json = contents.get(path);
            if (json == null) {
                throw new CaptureException(path + " is listed in the manifest but missing from the archive");
            }
            artifacts.add(new Artifact(path, artifactTags, json));
        });
        return artifacts;
    }

    private static SortedMap<String, SortedMap<String, String>> readTags(Payload manifest) {
        try {
            return AuditManifest.read(manifest.toBytes());
        } catch (JsonException e) {
            throw new CaptureException(MANIFEST + ": " + e.getMessage());
        }
    }

    private static SortedMap<String, Payload> readEntries(byte[] zip, Predicate<String> pathFilter) {
        SortedMap<String, Payload> entries = new TreeMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (pathFilter.test(entry.getName())) {
                    entries.put(entry.getName(), readEntry(in, entry.getName()));
                }
            }
            return entries;
        } catch (IOException | IllegalArgumentException e) {
            throw new CaptureException("corrupt ZIP file (" + e.getMessage() + "): copy the archive again");
        }
    }

    private static Payload readEntry(ZipInputStream in, String path) throws IOException {
        byte[] content = in.readNBytes(MAX_ARTIFACT_BYTES);
        if (content.length == MAX_ARTIFACT_BYTES) {
            throw new CaptureException(path + " exceeds the size limit of 256 MiB");
        }
        return Payload.of(content);
    }
}
