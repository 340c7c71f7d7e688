package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces names by pseudonyms that are numbered in order of appearance, such as {@code n1} and {@code S2}. A saved
 * mapping keeps the pseudonyms stable across captures. Wildcards and subject tokens that start with {@code $} are kept.
 */
final class PseudonymMapper implements NameMapper {
    private static final String SEPARATOR = " = ";

    private static final Pattern TAG_SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]");

    private static final Map<String, String> PREFIXES = prefixes();

    private final Map<String, String> pseudonyms = new LinkedHashMap<>();
    private final SortedMap<String, Integer> counts = new TreeMap<>();

    private static Map<String, String> prefixes() {
        Map<String, String> prefixes = new LinkedHashMap<>();
        prefixes.put("cluster", "c");
        prefixes.put("server", "n");
        prefixes.put("account", "A");
        prefixes.put("stream", "S");
        prefixes.put("consumer", "W");
        prefixes.put("token", "t");
        prefixes.put("zone", "z");
        prefixes.put("tag", "tag");
        return prefixes;
    }

    /**
     * Creates a mapper.
     *
     * @param savedMapping the result of {@link #toLines} for an earlier capture, or an empty list
     */
    PseudonymMapper(List<String> savedMapping) {
        for (String line : savedMapping) {
            int space = line.indexOf(' ');
            int separatorIndex = line.indexOf(SEPARATOR);
            String prefix = space < 0 ? null : PREFIXES.get(line.substring(0, space));
            if (prefix == null
                    || separatorIndex <= space
                    || !line.substring(space + 1, separatorIndex).matches(prefix + "\\d{1,8}")) {
                throw new CaptureException("invalid line in the names file: '" + line
                        + "' (expected KIND NAME = REAL NAME," + " such as server n1 = nats-0)");
            }
            String kind = line.substring(0, space);
            pseudonyms.put(
                    kind + " " + unescape(line.substring(separatorIndex + SEPARATOR.length())),
                    line.substring(space + 1, separatorIndex));
            counts.merge(
                    kind, Integer.parseInt(line.substring(space + 1 + prefix.length(), separatorIndex)), Math::max);
        }
    }

    /** Returns the mapping as lines of the form {@code KIND NAME = REAL NAME}. */
    List<String> toLines() {
        List<String> lines = new ArrayList<>();
        pseudonyms.forEach((kindAndRealName, pseudonym) -> {
            int space = kindAndRealName.indexOf(' ');
            lines.add(kindAndRealName.substring(0, space + 1)
                    + pseudonym
                    + SEPARATOR
                    + escape(kindAndRealName.substring(space + 1)));
        });
        return lines;
    }

    private static String escape(String name) {
        return name.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
    }

    private static String unescape(String name) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '\\' && i + 1 < name.length()) {
                i++;
                c = name.charAt(i) == 'n' ? '\n' : name.charAt(i) == 'r' ? '\r' : name.charAt(i);
            }
            text.append(c);
        }
        return text.toString();
    }

    private String pseudonym(String kind, String realName) {
        return pseudonyms.computeIfAbsent(
                kind + " " + realName, key -> PREFIXES.get(kind) + counts.merge(kind, 1, Integer::sum));
    }

    @Override
    public String server(String name) {
        return pseudonym("server", name);
    }

    @Override
    public String cluster(String name) {
        return pseudonym("cluster", name);
    }

    @Override
    public String account(String name) {
        return pseudonym("account", name);
    }

    @Override
    public String stream(String account, String name) {
        return pseudonym("stream", account + " > " + name);
    }

    @Override
    public String consumer(String name) {
        return pseudonym("consumer", name);
    }

    @Override
    public String subject(String pattern) {
        List<String> tokens = new ArrayList<>();
        for (String token : pattern.split("\\.", -1)) {
            boolean needsPseudonym =
                    !token.isEmpty() && "*>".indexOf(token) < 0 && !token.startsWith("$") && !token.startsWith("{{");
            tokens.add(needsPseudonym ? pseudonym("token", token) : token);
        }
        return String.join(".", tokens);
    }

    /**
     * Maps the parts before and after the first separator (as in {@code az:a}) independently, because
     * {@code unique_tag} matches by prefix.
     */
    @Override
    public String tag(String tag) {
        Matcher separator = TAG_SEPARATOR.matcher(tag);
        if (!separator.find()) {
            return pseudonym("tag", tag);
        }
        String value = tag.substring(separator.end());
        return pseudonym("tag", tag.substring(0, separator.start()))
                + separator.group()
                + (value.isEmpty() ? "" : pseudonym("zone", value));
    }

    @Override
    public boolean keepsFreeText() {
        return false;
    }
}
