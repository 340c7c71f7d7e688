package wavetank.sim.scenario.phrase;

import java.util.regex.Pattern;
import wavetank.sim.scenario.GroupRef;
import wavetank.sim.scenario.text.SyntaxException;

/** What may be a name. */
public final class NameParser {
    /** NATS: stream and consumer names have no space, dot, wildcard or path separator. */
    private static final Pattern ASSET = Pattern.compile("[^\\s.*>/\\\\:,\\[\\]{}]{1,255}");

    private static final Pattern SERVER = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.-]*");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z_][A-Za-z0-9_-]*");

    private NameParser() {}

    /** A stream's or consumer's name. */
    public static String assetName(String kind, String text) {
        if (!ASSET.matcher(text).matches()) {
            throw new SyntaxException(0, "bad " + kind + " name '" + text + "' (no spaces and none of . * > / \\ : ,)");
        }
        return text;
    }

    /** A server's, cluster's or account's name. */
    public static String serverName(String kind, String text) {
        if (!SERVER.matcher(text).matches()) {
            throw new SyntaxException(0, "bad " + kind + " name '" + text + "' (letters, digits, _ - and .)");
        }
        return text;
    }

    public static boolean isServerName(String text) {
        return SERVER.matcher(text).matches();
    }

    /** What {@code as} calls servers. */
    public static String label(String text) {
        if (!LABEL.matcher(text).matches()) {
            throw new SyntaxException(0, "bad name '" + text + "' (a letter, then letters, digits, _ and -)");
        }
        return text;
    }

    /** {@code ORDERS}, {@code ORDERS > WORK} or {@code meta}. */
    public static GroupRef group(String text) {
        int arrow = text.indexOf('>');
        if (arrow < 0) {
            String name = text.strip();
            return name.equals("meta") ? new GroupRef.Meta() : new GroupRef.Stream(assetName("stream", name));
        }
        String stream = text.substring(0, arrow).strip();
        String consumer = text.substring(arrow + 1).strip();
        return new GroupRef.Consumer(assetName("stream", stream), assetName("consumer", consumer));
    }

    static String streamName(String text) {
        return assetName("stream", text);
    }
}
