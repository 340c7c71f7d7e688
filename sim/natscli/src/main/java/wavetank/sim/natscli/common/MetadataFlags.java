package wavetank.sim.natscli.common;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parser of the {@code --metadata key=value} flag. */
public final class MetadataFlags {
    /** Prefix of the keys that the server sets. */
    private static final String RESERVED_PREFIX = "_nats.";

    private MetadataFlags() {}

    public static SortedMap<String, String> parse(List<String> pairs) {
        SortedMap<String, String> metadata = new TreeMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("[:=]", 2);
            metadata.put(parts[0], parts[1]);
        }
        return withoutReservedKeys(metadata);
    }

    /** Returns a copy without the keys that the server sets. */
    public static SortedMap<String, String> withoutReservedKeys(SortedMap<String, String> metadata) {
        SortedMap<String, String> userEntries = new TreeMap<>(metadata);
        userEntries.keySet().removeIf(key -> key.startsWith(RESERVED_PREFIX));
        return userEntries;
    }
}
