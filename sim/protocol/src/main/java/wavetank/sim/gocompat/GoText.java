package wavetank.sim.gocompat;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** String formatting that matches Go's {@code strconv.Quote} and {@code json.Indent}. */
public final class GoText {
    private static final int INDENT_WIDTH = 2;

    private GoText() {}

    /** Returns the string in double quotes, with non-printable characters escaped. */
    public static String quote(String text) {
        if (needsNoEscaping(text)) {
            return '"' + text + '"';
        }
        StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
        text.codePoints().forEach(c -> quoted.append(c == '"' ? "\\\"" : escape(c)));
        return quoted.append('"').toString();
    }

    /** Returns whether the string is printable ASCII without quotes or backslashes, which is the common case. */
    private static boolean needsNoEscaping(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\' || c >= 0x7f) {
                return false;
            }
        }
        return true;
    }

    /** Returns a byte in single quotes, as it appears in the errors of Go's JSON scanner. */
    static String quoteByte(int value) {
        if (value == '\'') {
            return "'\\''";
        }
        return value == '"' ? "'\"'" : "'" + escape(value) + "'";
    }

    private static String escape(int c) {
        return switch (c) {
            case '\\' -> "\\\\";
            case 7 -> "\\a";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case 11 -> "\\v";
            default -> escapeNumeric(c);
        };
    }

    private static String escapeNumeric(int c) {
        if (c < ' ' || c == 0x7f) {
            return String.format(Locale.ROOT, "\\x%02x", c);
        }
        if (Character.isISOControl(c) || c == 0xa0 || c == 0xad || !Character.isDefined(c)) {
            return c < 0x10000 ? String.format(Locale.ROOT, "\\u%04x", c) : String.format(Locale.ROOT, "\\U%08x", c);
        }
        return Character.toString(c);
    }

    /** Indents compact UTF-8 JSON by two spaces per level (Go {@code json.MarshalIndent}). */
    public static String indent(byte[] compact) {
        return indent(new String(compact, StandardCharsets.UTF_8));
    }

    /** Indents valid JSON by two spaces per level. */
    public static String indent(String json) {
        return indent(json, INDENT_WIDTH);
    }

    /** Indents valid JSON by {@code width} spaces per level, without a trailing newline (Go {@code json.Indent}). */
    public static String indent(String json, int width) {
        StringBuilder out = new StringBuilder(json.length() * 2);
        int depth = 0;
        boolean inString = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (inString) {
                out.append(c);
                if (c == '\\') {
                    out.append(json.charAt(++i));
                } else if (c == '"') {
                    inString = false;
                }
            } else if (c == '{' || c == '[') {
                if (json.charAt(i + 1) == (c == '{' ? '}' : ']')) {
                    out.append(c).append(json.charAt(++i));
                } else {
                    newLine(out.append(c), ++depth * width);
                }
            } else if (c == '}' || c == ']') {
                newLine(out, --depth * width);
                out.append(c);
            } else if (c == ',') {
                newLine(out.append(c), depth * width);
            } else if (!Character.isWhitespace(c)) {
                inString = c == '"';
                out.append(c);
                if (c == ':') {
                    out.append(" ");
                }
            }
        }
        return out.toString();
    }

    private static void newLine(StringBuilder out, int spaces) {
        out.append('\n').append(" ".repeat(spaces));
    }
}
