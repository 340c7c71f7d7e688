package wavetank.sim.gocompat;

/**
 * JSON syntax checker that finds the end of a value and reports errors with the messages of Go's {@code encoding/json}
 * scanner. The input may hold several concatenated values.
 */
public final class GoScanner {
    /**
     * Maximum nesting depth. Go allows 10,000 levels, but the Jackson parser that runs after this scanner has a lower
     * limit.
     */
    static final int MAX_DEPTH = 400;

    private final byte[] bytes;
    private int position;
    private String error = "";

    public GoScanner(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the byte offset just past the last value, or just past the offending byte after an error. */
    public int offset() {
        return position;
    }

    /** Returns the error at {@link #offset()}, or an empty string if the input ended prematurely. */
    String error() {
        return error;
    }

    /** Skips whitespace and returns whether the input is exhausted. */
    public boolean atEnd() {
        skipWhitespace();
        return position == bytes.length;
    }

    private void skipWhitespace() {
        while (position < bytes.length && isWhitespace(bytes[position])) {
            position++;
        }
    }

    /** Skips one value and returns false if it is malformed. */
    public boolean skipValue() {
        return scanValue(0);
    }

    private static boolean isWhitespace(int c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private boolean fail(String context) {
        if (position < bytes.length) {
            error = "invalid character " + GoText.quoteByte(bytes[position] & 0xff) + " " + context;
            position++;
        }
        return false;
    }

    /** Returns the next byte without consuming it, or 0 at the end. Valid JSON never contains a raw 0 byte. */
    private int peek() {
        return position < bytes.length ? bytes[position] : 0;
    }

    private boolean scanValue(int depth) {
        skipWhitespace();
        int c = peek();
        if (c == '{' || c == '[') {
            if (depth == MAX_DEPTH) {
                return fail("exceeded max depth");
            }
            position++;
            return c == '{' ? scanObject(depth + 1) : scanArray(depth + 1);
        }
        if (c == '"') {
            position++;
            return scanString();
        }
        if (c == '-' || isDigit(c)) {
            return scanNumber();
        }
        return scanLiteral(c);
    }

    private boolean scanLiteral(int first) {
        return switch (first) {
            case 't' -> scanKeyword("true");
            case 'f' -> scanKeyword("false");
            case 'n' -> scanKeyword("null");
            default -> fail("looking for beginning of value");
        };
    }

    private boolean scanKeyword(String keyword) {
        position++;
        for (int i = 1; i < keyword.length(); i++, position++) {
            if (peek() != keyword.charAt(i)) {
                return fail("in literal " + keyword + " (expecting '" + keyword.charAt(i) + "')");
            }
        }
        return true;
    }

    private boolean scanObject(int depth) {
        skipWhitespace();
        if (peek() == '}') {
            position++;
            return true;
        }
        while (true) {
            skipWhitespace();
            if (peek() != '"') {
                return fail("looking for beginning of object key string");
            }
            position++;
            if (!scanString() || !scanColon() || !scanValue(depth)) {
                return false;
            }
            skipWhitespace();
            int c = peek();
            if (c != ',' && c != '}') {
                return fail("after object key:value pair");
            }
            position++;
            if (c == '}') {
                return true;
            }
        }
    }

    private boolean scanColon() {
        skipWhitespace();
        if (peek() != ':') {
            return fail("after object key");
        }
        position++;
        return true;
    }

    private boolean scanArray(int depth) {
        skipWhitespace();
        if (peek() == ']') {
            position++;
            return true;
        }
        while (true) {
            if (!scanValue(depth)) {
                return false;
            }
            skipWhitespace();
            int c = peek();
            if (c != ',' && c != ']') {
                return fail("after array element");
            }
            position++;
            if (c == ']') {
                return true;
            }
        }
    }

    private boolean scanString() {
        while (position < bytes.length) {
            int c = bytes[position];
            if (c >= 0 && c < ' ') {
                return fail("in string literal");
            }
            position++;
            if (c == '"') {
                return true;
            }
            if (c == '\\' && !scanEscape()) {
                return false;
            }
        }
        return false;
    }

    private boolean scanEscape() {
        int c = peek();
        if (c == 0 || "\"\\/bfnrtu".indexOf(c) < 0) {
            return fail("in string escape code");
        }
        position++;
        for (int i = 0; c == 'u' && i < 4; i++, position++) {
            if (peek() <= 0 || Character.digit(peek(), 16) < 0) {
                return fail("in \\u hexadecimal character escape");
            }
        }
        return true;
    }

    private boolean scanNumber() {
        if (peek() == '-') {
            position++;
        }
        if (!isDigit(peek())) {
            return fail("in numeric literal");
        }
        if (peek() == '0') {
            position++;
        } else {
            scanDigits();
        }
        return scanFraction() && scanExponent();
    }

    private boolean scanFraction() {
        if (peek() != '.') {
            return true;
        }
        position++;
        return isDigit(peek()) ? scanDigits() : fail("after decimal point in numeric literal");
    }

    private boolean scanExponent() {
        if (peek() != 'e' && peek() != 'E') {
            return true;
        }
        position++;
        if (peek() == '+' || peek() == '-') {
            position++;
        }
        return isDigit(peek()) ? scanDigits() : fail("in exponent of numeric literal");
    }

    private boolean scanDigits() {
        while (isDigit(peek())) {
            position++;
        }
        return true;
    }
}
