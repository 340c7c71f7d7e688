package wavetank.sim.scenario.conf;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.scenario.SourceLocation;

/** A position in the text of a configuration file. */
final class ConfScanner {
    /** What {@link #peek} gives at the end of the text; the server's parser, too, takes a zero character for it. */
    static final int END = 0;

    private final String file;
    private final String text;
    private int position;
    private int line = 1;
    private int lineStart;

    ConfScanner(String file, String text) {
        this.file = file;
        this.text = text;
    }

    String file() {
        return file;
    }

    /** Where it stands; columns count characters from 1. */
    ConfLocation location() {
        return new ConfLocation(file, new SourceLocation(line, text.codePointCount(lineStart, position) + 1));
    }

    boolean isAtEnd() {
        return peek() == END;
    }

    int peek() {
        return position < text.length() ? text.codePointAt(position) : END;
    }

    /** The character after the next one. */
    int peekSecond() {
        int second = position + Character.charCount(peek());
        return position < text.length() && second < text.length() ? text.codePointAt(second) : END;
    }

    int next() {
        int c = peek();
        if (position < text.length()) {
            position += Character.charCount(c);
        }
        if (c == '\n') {
            line++;
            lineStart = position;
        }
        return c;
    }

    /** Takes a character if it is the next one. */
    boolean consume(int expected) {
        boolean matches = !isAtEnd() && peek() == expected;
        if (matches) {
            next();
        }
        return matches;
    }

    /** Takes what the pattern finds right here, and gives it; empty when that is nothing. */
    String consume(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(position, text.length());
        if (!matcher.lookingAt()) {
            return "";
        }
        String consumed = matcher.group();
        while (position < matcher.end()) {
            next();
        }
        return consumed;
    }

    // ---- kinds of characters, as the server's parser has them

    /** Space or tab. */
    static boolean isBlank(int c) {
        return c == ' ' || c == '\t';
    }

    static boolean isLineEnd(int c) {
        return c == '\n' || c == '\r';
    }

    /** Any white space of Unicode, ends of lines too. */
    static boolean isSpace(int c) {
        return isBlank(c) || isLineEnd(c) || c == 0x0B || c == 0x0C || c == 0x85 || Character.isSpaceChar(c);
    }

    static boolean isKeySeparator(int c) {
        return c == '=' || c == ':';
    }
}
