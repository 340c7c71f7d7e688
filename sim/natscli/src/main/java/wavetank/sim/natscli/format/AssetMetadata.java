package wavetank.sim.natscli.format;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What servers write into the metadata of streams and consumers, told apart from what users wrote. */
public final class AssetMetadata {
    private static final String PREFIX = "_nats.";

    private final SortedMap<String, String> metadata;

    public AssetMetadata(SortedMap<String, String> metadata) {
        this.metadata = metadata;
    }

    /** Version of the server that hosts the asset, empty when unknown. */
    public String hostVersion() {
        return value("_nats.ver");
    }

    /** API level that the asset requires; empty when unknown. */
    public String requiredLevel() {
        return value("_nats.req.level");
    }

    /** {@code 0 hosted at level 4}; empty when the server did not tell its level. */
    public String apiLevels() {
        String hosted = value("_nats.level");
        return hosted.isEmpty() ? "" : requiredLevelOrZero() + " hosted at level " + hosted;
    }

    /** The required API level as reports show it. */
    public String requiredLevelOrZero() {
        return requiredLevel().isEmpty() ? "0" : requiredLevel();
    }

    /** The users' own entries, by key. */
    public SortedMap<String, String> userEntries() {
        SortedMap<String, String> entries = new TreeMap<>();
        for (Map.Entry<String, String> entry : metadata.entrySet()) {
            if (!entry.getKey().startsWith(PREFIX)) {
                entries.put(entry.getKey(), entry.getValue());
            }
        }
        return Collections.unmodifiableSortedMap(entries);
    }

    private String value(String key) {
        return metadata.getOrDefault(key, "");
    }
}
