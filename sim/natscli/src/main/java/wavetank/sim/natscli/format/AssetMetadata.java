package wavetank.sim.natscli.format;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.common.DigitParser;

/** The metadata of a stream or consumer, separated into server entries ({@code _nats.*}) and user entries. */
public final class AssetMetadata {
    private static final String PREFIX = "_nats.";

    private final SortedMap<String, String> metadata;

    public AssetMetadata(SortedMap<String, String> metadata) {
        this.metadata = metadata;
    }

    /** Returns the version of the hosting server, or an empty string if it is unknown. */
    public String hostVersion() {
        return value("_nats.ver");
    }

    /** Returns the API level that the asset requires, or an empty string if it is unknown. */
    String requiredLevel() {
        return value("_nats.req.level");
    }

    /** Formats the API levels as {@code 0 hosted at level 4}; empty if the server's level is unknown. */
    public String apiLevels() {
        String hosted = value("_nats.level");
        return hosted.isEmpty() ? "" : requiredLevelOrZero() + " hosted at level " + hosted;
    }

    /** Returns the required API level, or {@code "0"} if it is unknown. */
    public String requiredLevelOrZero() {
        return requiredLevel().isEmpty() ? "0" : requiredLevel();
    }

    /** Returns the user entries, sorted by key. */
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

    /** Returns the API level that an asset's metadata requires; 0 if it is unknown. */
    public static int requiredApiLevel(SortedMap<String, String> metadata) {
        return (int) DigitParser.parse(new AssetMetadata(metadata).requiredLevel(), DigitParser.MAX_INT_DIGITS, 0);
    }
}
