package wavetank.sim.scenario.conf;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.SourceLocation;

/** A character scanner over a configuration file that tracks line and column. */
final class ConfScanner {
    /**
     * Returned by {@link #peek} at the end of the input. The server's parser also treats a NUL character as the end.
     */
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

    /** Returns the current location. Columns count code points, starting at 1. */
    ConfLocation location() {
        return new ConfLocation(file, new SourceLocation(line, text.codePointCount(lineStart, position) + 1));
    }

    boolean isAtEnd() {
        return peek() == END;
    }

    int peek() {
        return position < text.length() ? text.codePointAt(position) : END;
    }

    /** Returns the character after the next one. */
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

    /** Consumes the next character if it is the expected one, and returns whether it was. */
    boolean consume(int expected) {
        boolean matches = !isAtEnd() && peek() == expected;
        if (matches) {
            next();
        }
        return matches;
    }

    /**
     * Consumes and returns the match of the pattern at the current position, or returns an empty string if there is
     * none.
     */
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

    // Character classes, as defined by the server's parser

    /** Returns whether the character is a space or a tab. */
    static boolean isBlank(int c) {
        return c == ' ' || c == '\t';
    }

    static boolean isLineEnd(int c) {
        return c == '\n' || c == '\r';
    }

    /** Returns whether the character is Unicode whitespace, including line terminators. */
    static boolean isSpace(int c) {
        return isBlank(c) || isLineEnd(c) || c == 0x0B || c == 0x0C || c == 0x85 || Character.isSpaceChar(c);
    }

    static boolean isKeySeparator(int c) {
        return c == '=' || c == ':';
    }
}
