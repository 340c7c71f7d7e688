package wavetank.sim.scenario.phrase;

import java.util.regex.Pattern;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.SyntaxException;

/** Parser for the names in a scenario. The methods throw {@link SyntaxException} for an invalid name. */
public final class NameParser {
    /** NATS stream and consumer names cannot contain spaces, dots, wildcards or path separators. */
    private static final Pattern ASSET = Pattern.compile("[^\\s.*>/\\\\]{1,255}");

    private static final Pattern SERVER = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.-]*");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z_][A-Za-z0-9_-]*");

    private NameParser() {}

    /** Validates a stream or consumer name. */
    public static String validateAssetName(String kind, String text) {
        if (!ASSET.matcher(text).matches()) {
            throw new SyntaxException(
                    0, "invalid " + kind + " name '" + text + "': must not contain spaces or any of . * > / \\");
        }
        return text;
    }

    /** Validates a server, cluster or account name. */
    public static String validateServerName(String kind, String text) {
        if (!SERVER.matcher(text).matches()) {
            throw new SyntaxException(
                    0, "invalid " + kind + " name '" + text + "': expected only letters, digits, '_', '-' and '.'");
        }
        return text;
    }

    public static boolean isServerName(String text) {
        return SERVER.matcher(text).matches();
    }

    /** Validates a label declared with {@code as}. */
    public static String validateLabel(String text) {
        if (!LABEL.matcher(text).matches()) {
            throw new SyntaxException(
                    0, "invalid label '" + text + "': expected a letter followed by letters, digits, '_' or '-'");
        }
        return text;
    }

    /**
     * Parses a reference to a Raft group: a stream ({@code ORDERS}), a consumer ({@code ORDERS > WORK}) or the meta
     * group ({@code meta}).
     */
    public static GroupRef parseGroup(String text) {
        int separatorIndex = text.indexOf('>');
        if (separatorIndex < 0) {
            String name = text.strip();
            return name.equals("meta") ? new GroupRef.Meta() : new GroupRef.Stream(validateStreamReference(name));
        }
        String stream = text.substring(0, separatorIndex).strip();
        String consumer = text.substring(separatorIndex + 1).strip();
        return new GroupRef.Consumer(validateStreamReference(stream), validateAssetName("consumer", consumer));
    }

    /** Validates a reference to a stream: its name, or {@code ACCOUNT/STREAM}. */
    public static String validateStreamReference(String text) {
        int separator = text.indexOf('/');
        boolean isQualified = separator > 0 && isServerName(text.substring(0, separator));
        validateAssetName("stream", isQualified ? GroupRef.streamName(text) : text);
        return text;
    }
}
