package wavetank.sim.importer;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import wavetank.sim.model.topology.AccountSpec;

/** Keeps real names and changes only those that are invalid or ambiguous in a scenario. */
final class SanitizingNameMapper implements NameMapper {
    /** The global account, used by servers that have no accounts configured. */
    private static final String GLOBAL_ACCOUNT = "$G";

    private final Map<String, String> names = new LinkedHashMap<>();
    private final Set<String> usedNames = new TreeSet<>();
    private final ImportNotes notes;

    SanitizingNameMapper(ImportNotes notes) {
        this.notes = notes;
        usedNames.add("account admin");
    }

    @Override
    public String server(String name) {
        return uniqueName("server", "clusters", name, name);
    }

    @Override
    public String cluster(String name) {
        return uniqueName("cluster", "clusters", name, name);
    }

    @Override
    public String account(String name) {
        return uniqueName("account", "clusters", name, name.equals(GLOBAL_ACCOUNT) ? AccountSpec.APP : name);
    }

    @Override
    public String stream(String account, String name) {
        boolean isMapped = names.containsKey(key("stream", account + " > " + name));
        boolean isTaken = !isMapped && usedNames.contains(key("stream", sanitizeAssetName(name)));
        return uniqueName(
                "stream", "streams", account + " > " + name, sanitizeAssetName(isTaken ? name + "_" + account : name));
    }

    /**
     * Sanitizes a consumer name without making it unique. Consumer names only have to be unique within their stream,
     * which the real cluster already ensures.
     */
    @Override
    public String consumer(String name) {
        return sanitizeAssetName(name);
    }

    @Override
    public String subject(String pattern) {
        return pattern;
    }

    @Override
    public String tag(String tag) {
        return tag;
    }

    @Override
    public boolean keepsFreeText() {
        return true;
    }

    private String uniqueName(String kind, String section, String realName, String preferred) {
        return names.computeIfAbsent(key(kind, realName), key -> {
            String sanitized = kind.equals("stream") ? preferred : sanitizeIdentifier(preferred);
            String candidate = sanitized;
            for (int i = 2;
                    !usedNames.add(key(kind, kind.equals("account") ? candidate.toLowerCase(Locale.ROOT) : candidate));
                    i++) {
                candidate = sanitized + "_" + i;
            }
            if (!realName.endsWith(candidate)) {
                notes.add(
                        section,
                        "renamed because the original name is invalid or ambiguous in a scenario",
                        realName + " = " + candidate);
                if (kind.equals("stream")) {
                    notes.addInline(candidate, "original name: " + realName);
                }
            }
            return candidate;
        });
    }

    private static String key(String kind, String name) {
        return kind + " " + name;
    }

    private static String sanitizeIdentifier(String name) {
        String word = name.replaceAll("[^\\p{L}\\p{N}_.-]", "_").replaceFirst("^[.-]", "_");
        return word.isEmpty() ? "_" : word;
    }

    private static String sanitizeAssetName(String name) {
        String asset = name.replaceAll("[\\s.*>/\\\\:,\\[\\]{}]", "_");
        return asset.isEmpty() ? "_" : asset;
    }
}
