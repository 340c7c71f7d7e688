package wavetank.sim.model.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splitting and quoting of command lines by POSIX shell quoting rules. A <code>${…}</code> placeholder is never split,
 * even if it contains spaces.
 */
public final class ShellWords {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\p{L}\\p{N}_.,:/@%+=-]+");

    private final String text;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean inWord;
    private int position;

    private ShellWords(String text) {
        this.text = text;
    }

    /**
     * Splits a line into words, honoring single quotes, double quotes and backslash escapes.
     *
     * @throws SyntaxException if a quote or placeholder is unterminated
     */
    public static List<String> split(String line) {
        return new ShellWords(line).splitAll();
    }

    /** Quotes a word if a shell would otherwise split or expand it. */
    public static String quote(String word) {
        return NEEDS_NO_QUOTES.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private List<String> splitAll() {
        while (position < text.length()) {
            char c = text.charAt(position);
            if (Character.isWhitespace(c)) {
                endWord();
                position++;
            } else {
                inWord = true;
                readToken(c);
            }
        }
        endWord();
        return List.copyOf(words);
    }

    private void readToken(char c) {
        if (text.startsWith("${", position)) {
            appendUpTo(findClosing('}', position + 2) + 1);
        } else if (c == '\'') {
            int end = findClosing('\'', position + 1);
            word.append(text, position + 1, end);
            position = end + 1;
        } else if (c == '"') {
            position++;
            readDoubleQuoted();
        } else if (c == '\\' && position + 1 < text.length()) {
            word.append(text.charAt(position + 1));
            position += 2;
        } else {
            appendUpTo(position + 1);
        }
    }

    private void readDoubleQuoted() {
        int start = position - 1;
        while (position < text.length() && text.charAt(position) != '"') {
            if (text.startsWith("${", position)) {
                appendUpTo(findClosing('}', position + 2) + 1);
            } else if (text.charAt(position) == '\\'
                    && position + 1 < text.length()
                    && "\"\\$`".indexOf(text.charAt(position + 1)) >= 0) {
                word.append(text.charAt(position + 1));
                position += 2;
            } else {
                appendUpTo(position + 1);
            }
        }
        if (position == text.length()) {
            throw new SyntaxException(start, "unterminated double quote");
        }
        position++;
    }

    private int findClosing(char delimiter, int from) {
        int end = text.indexOf(delimiter, from);
        if (end < 0) {
            throw new SyntaxException(position, delimiter == '}' ? "unterminated ${" : "unterminated single quote");
        }
        return end;
    }

    private void appendUpTo(int end) {
        word.append(text, position, end);
        position = end;
    }

    private void endWord() {
        if (inWord) {
            words.add(word.toString());
            word.setLength(0);
            inWord = false;
        }
    }
}
