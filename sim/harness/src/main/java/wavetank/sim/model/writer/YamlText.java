package wavetank.sim.model.writer;

import com.google.common.base.Splitter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.topology.LatencySpec;

/** Formats YAML scalars, lists and comments. Scalars and lists are valid in both flow and block context. */
final class YamlText {
    static final int MAX_LINE_WIDTH = 120;

    private static final Pattern PLAIN_SCALAR =
            Pattern.compile("[A-Za-z$_]([A-Za-z0-9_.$*<>/= -]*[A-Za-z0-9_.$*>/=-])?");

    /** The words that some YAML parsers do not read as strings. */
    private static final Pattern RESERVED_WORDS = Pattern.compile("(?i)null|true|false|yes|no|on|off|y|n");

    private YamlText() {}

    /** Returns the string as a scalar, in double quotes unless it consists of plain words or is a subject. */
    static String string(String text) {
        if (PLAIN_SCALAR.matcher(text).matches()
                && !RESERVED_WORDS.matcher(text).matches()) {
            return text;
        }
        boolean needsOnlyQuoteEscapes = text.chars().allMatch(c -> c >= ' ' && c <= '~' && c != '\'');
        if (needsOnlyQuoteEscapes && text.indexOf('"') >= 0) {
            return "'" + text + "'";
        }
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> quoted.append(escape(c)));
        return quoted.append('"').toString();
    }

    private static String escape(int c) {
        return switch (c) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default ->
                c >= ' ' && c <= '~'
                        ? Character.toString(c)
                        : String.format(Locale.ROOT, c > 0xFFFF ? "\\U%08X" : "\\u%04X", c);
        };
    }

    /** Returns the shortest decimal notation that parses back to the same number. */
    static String decimal(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    static String latency(LatencySpec latency) {
        String text = latency.text().replace("µ", "u");
        return latency instanceof LatencySpec.Fixed || latency instanceof LatencySpec.Uniform ? text : string(text);
    }

    static String selector(ServerSelector selector) {
        return selector instanceof ServerSelector.Union union
                ? list(union.members(), YamlText::selector)
                : string(selector.text());
    }

    /** Returns a flow-style list. */
    static <T> String list(List<T> items, Function<? super T, String> formatter) {
        return items.stream().map(formatter).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Returns a word-wrapped comment with {@code indent} before each line, ending in a line feed. */
    static String comment(String indent, String comment) {
        StringBuilder text = new StringBuilder(indent).append('#');
        int column = indent.length() + 1;
        boolean isLineEmpty = true;
        for (String word : Splitter.on(' ').omitEmptyStrings().split(printable(comment))) {
            if (column + 2 + word.length() > MAX_LINE_WIDTH && !isLineEmpty) {
                text.append('\n').append(indent).append("#  ");
                column = indent.length() + 3;
            }
            text.append(' ').append(word);
            column += 1 + word.length();
            isLineEmpty = false;
        }
        return text.append('\n').toString();
    }

    /** Returns a comment to append to a line, or an empty string if there is no text. */
    static String inlineComment(String text) {
        return text.isEmpty() ? "" : " # " + printable(text).replaceAll(" +", " ");
    }

    /** Replaces line breaks and the characters that YAML forbids with spaces. */
    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FEFF}\\x{FFFE}\\x{FFFF}]", " ");
    }
}
