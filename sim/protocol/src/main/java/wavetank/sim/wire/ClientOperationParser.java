package wavetank.sim.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import wavetank.sim.json.ConnectOptions;
import wavetank.sim.json.WireJson;

/**
 * Incremental parser for the client protocol (NATS {@code parser.go parse}). It accepts input in chunks of any size and
 * buffers at most one control line and one message. Once it has emitted a {@link ClientOperation.Malformed}, it ignores
 * all further input.
 */
public final class ClientOperationParser {
    /** NATS {@code MAX_CONTROL_LINE_SIZE}. */
    public static final int MAX_CONTROL_LINE = 4_096;

    /** NATS {@code MAX_PAYLOAD_SIZE}. */
    public static final int MAX_PAYLOAD = 1 << 20;

    private static final String UNKNOWN_OPERATION = "Unknown Protocol Operation";
    private static final String CONTROL_LINE_TOO_LONG = "maximum control line exceeded";
    private static final String PAYLOAD_TOO_LARGE = "Maximum Payload Violation";
    private static final String CLOSE_WITHOUT_ERROR_MESSAGE = "";
    private static final byte[] NO_BYTES = new byte[0];
    private static final byte[] PUB = ascii("PUB");
    private static final byte[] HPUB = ascii("HPUB");
    private static final byte[] PING = ascii("PING");
    private static final byte[] PONG = ascii("PONG");
    private static final byte[] SUB = ascii("SUB");
    private static final byte[] UNSUB = ascii("UNSUB");
    private static final byte[] CONNECT = ascii("CONNECT");
    private static final byte[] OK = ascii("+OK");
    private static final byte[] ERR = ascii("-ERR");
    private static final byte[] INFO = ascii("INFO");

    /** The maximum number of tokens in any operation. */
    private static final int MAX_TOKENS = 5;

    private static final int INITIAL_CAPACITY = 512;

    /** Maximum length in bytes of a {@code CONNECT} line, which may carry a token or a signature. */
    private static final int MAX_CONNECT_LINE = 32_768;

    private byte[] buffer = new byte[INITIAL_CAPACITY];
    private int start;
    private int end;
    private boolean failed;

    /** Start and end offsets of the tokens in the current line. */
    private final int[] tokenStarts = new int[MAX_TOKENS];

    private final int[] tokenEnds = new int[MAX_TOKENS];
    private int tokenCount;

    /** Whether a message payload comes next. The fields below describe that message. */
    private boolean awaitsPayload;

    private String subject = "";
    private String reply = "";
    private int headerSize;
    private int totalSize;

    /** Whether the client's {@code CONNECT} declared no header support. */
    private boolean headersDisabled;

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Consumes the next chunk of input and passes each completed operation to {@code out}. */
    public void parse(byte[] bytes, int from, int length, Consumer<ClientOperation> out) {
        if (failed) {
            return;
        }
        append(bytes, from, length);
        while (!failed && (awaitsPayload ? readPayload(out) : readLine(out))) {
            // Keep parsing until the buffered input is incomplete.
        }
        compact();
    }

    private void append(byte[] bytes, int from, int length) {
        if (end + length > buffer.length) {
            compact();
        }
        if (end + length > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(end + length, buffer.length * 2));
        }
        System.arraycopy(bytes, from, buffer, end, length);
        end += length;
    }

    private void compact() {
        int remaining = end - start;
        if (buffer.length > MAX_CONTROL_LINE && remaining < INITIAL_CAPACITY) {
            buffer = Arrays.copyOf(Arrays.copyOfRange(buffer, start, end), Math.max(INITIAL_CAPACITY, remaining));
        } else {
            System.arraycopy(buffer, start, buffer, 0, remaining);
        }
        start = 0;
        end = remaining;
    }

    // ---- control lines

    private boolean readLine(Consumer<ClientOperation> out) {
        int lineFeed = start;
        while (lineFeed < end && buffer[lineFeed] != '\n') {
            lineFeed++;
        }
        int length = lineFeed - start;
        if (length > MAX_CONTROL_LINE && !(isConnect() && length <= MAX_CONNECT_LINE)) {
            fail(CONTROL_LINE_TOO_LONG, out);
            return false;
        }
        if (lineFeed == end) {
            return rejectIfUnknownOperation(out);
        }
        int lineEnd = lineFeed > start && buffer[lineFeed - 1] == '\r' ? lineFeed - 1 : lineFeed;
        int lineStart = start;
        start = lineFeed + 1;
        parseLine(lineStart, lineEnd, out);
        return true;
    }

    /**
     * Rejects an incomplete line if its first byte cannot start any operation. Always returns false, which stops the
     * parse loop.
     */
    private boolean rejectIfUnknownOperation(Consumer<ClientOperation> out) {
        if (end > start && "CPSUH+-I".indexOf(Character.toUpperCase((char) (buffer[start] & 0xff))) < 0) {
            fail(UNKNOWN_OPERATION, out);
        }
        return false;
    }

    private boolean isConnect() {
        return end - start >= 7
                && new String(buffer, start, 7, StandardCharsets.ISO_8859_1).equalsIgnoreCase("CONNECT");
    }

    private void parseLine(int from, int to, Consumer<ClientOperation> out) {
        tokenize(from, to);
        if (isOperation(PUB)) {
            parsePublish(false, out);
        } else if (isOperation(HPUB)) {
            parsePublish(true, out);
        } else if (isOperation(PING)) {
            out.accept(new ClientOperation.Ping());
        } else if (isOperation(PONG)) {
            out.accept(new ClientOperation.Pong());
        } else if (isOperation(SUB)) {
            parseSubscribe(out);
        } else if (isOperation(UNSUB)) {
            parseUnsubscribe(out);
        } else if (isOperation(CONNECT)) {
            parseConnect(Arrays.copyOfRange(buffer, tokenEnds[0], to), out);
        } else if (!isOperation(OK)
                && !isOperation(ERR)
                && !isOperation(INFO)) { // +OK, -ERR and INFO from a client are accepted and ignored.
            fail(UNKNOWN_OPERATION, out);
        }
    }

    /**
     * Finds the token boundaries of a line. The first token is the operation name; it starts at the beginning of the
     * line and may be empty.
     */
    private void tokenize(int from, int to) {
        tokenCount = 0;
        int position = from;
        do {
            int tokenStart = position;
            while (position < to && !isBlank(buffer[position])) {
                position++;
            }
            if (tokenCount < MAX_TOKENS) {
                tokenStarts[tokenCount] = tokenStart;
                tokenEnds[tokenCount] = position;
            }
            tokenCount++;
            while (position < to && isBlank(buffer[position])) {
                position++;
            }
        } while (position < to);
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b == '\t' || b == '\r';
    }

    /** Returns whether the first token equals {@code operation}, ignoring case. */
    private boolean isOperation(byte[] operation) {
        int start = tokenStarts[0];
        if (tokenEnds[0] - start != operation.length) {
            return false;
        }
        for (int i = 0; i < operation.length; i++) {
            byte b = buffer[start + i];
            if (b != operation[i] && !(b >= 'a' && b <= 'z' && b - ('a' - 'A') == operation[i])) {
                return false;
            }
        }
        return true;
    }

    private String token(int i) {
        return new String(buffer, tokenStarts[i], tokenEnds[i] - tokenStarts[i], StandardCharsets.UTF_8);
    }

    /** Parses a token as a size, or returns −1 if it is invalid (NATS {@code parseSize}). */
    private long parseSize(int i) {
        if (tokenEnds[i] == tokenStarts[i]) {
            return -1;
        }
        long value = 0;
        for (int position = tokenStarts[i]; position < tokenEnds[i]; position++) {
            int digit = buffer[position] - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            value = Math.min(value * 10 + digit, Integer.MAX_VALUE);
        }
        return value;
    }

    private void parseConnect(byte[] json, Consumer<ClientOperation> out) {
        ConnectOptions options = WireJson.readConnect(json);
        if (options == null) {
            fail(CLOSE_WITHOUT_ERROR_MESSAGE, out);
        } else {
            headersDisabled = !options.headers();
            out.accept(new ClientOperation.Connect(options));
        }
    }

    private void parseSubscribe(Consumer<ClientOperation> out) {
        if (tokenCount == 3) {
            out.accept(new ClientOperation.Subscribe(token(1), "", token(2)));
        } else if (tokenCount == 4) {
            out.accept(new ClientOperation.Subscribe(token(1), token(2), token(3)));
        } else {
            fail(CLOSE_WITHOUT_ERROR_MESSAGE, out);
        }
    }

    private void parseUnsubscribe(Consumer<ClientOperation> out) {
        if (tokenCount == 2) {
            out.accept(new ClientOperation.Unsubscribe(token(1), 0));
        } else if (tokenCount == 3) {
            out.accept(new ClientOperation.Unsubscribe(token(1), Math.max(0, parseSize(2))));
        } else {
            fail(CLOSE_WITHOUT_ERROR_MESSAGE, out);
        }
    }

    // ---- messages

    private void parsePublish(boolean hasHeaders, Consumer<ClientOperation> out) {
        int subjectCount = tokenCount - (hasHeaders ? 3 : 2);
        if ((hasHeaders && headersDisabled) || (subjectCount != 1 && subjectCount != 2)) {
            fail(CLOSE_WITHOUT_ERROR_MESSAGE, out);
            return;
        }
        long total = parseSize(tokenCount - 1);
        long headers = hasHeaders ? parseSize(tokenCount - 2) : 0;
        if (total < 0 || headers < 0 || headers > total) {
            fail(CLOSE_WITHOUT_ERROR_MESSAGE, out);
        } else if (total > MAX_PAYLOAD) {
            fail(PAYLOAD_TOO_LARGE, out);
        } else {
            headerSize = (int) headers;
            totalSize = (int) total;
            subject = token(1);
            reply = subjectCount == 2 ? token(2) : "";
            awaitsPayload = true;
        }
    }

    /** Reads a payload, which ends with CR LF or a bare LF. Returns false if it is incomplete or invalid. */
    private boolean readPayload(Consumer<ClientOperation> out) {
        int payloadEnd = start + totalSize;
        if (end <= payloadEnd) {
            return false;
        }
        int terminatorLength = buffer[payloadEnd] == '\r' ? 2 : 1;
        if (end < payloadEnd + terminatorLength) {
            return false;
        }
        if (buffer[payloadEnd + terminatorLength - 1] != '\n') {
            fail(UNKNOWN_OPERATION, out);
            return false;
        }
        byte[] headers = headerSize == 0 ? NO_BYTES : Arrays.copyOfRange(buffer, start, start + headerSize);
        byte[] body = Arrays.copyOfRange(buffer, start + headerSize, payloadEnd);
        start = payloadEnd + terminatorLength;
        awaitsPayload = false;
        out.accept(new ClientOperation.Publish(subject, reply, headers, body));
        return true;
    }

    private void fail(String error, Consumer<ClientOperation> out) {
        failed = true;
        awaitsPayload = false;
        buffer = NO_BYTES;
        start = 0;
        end = 0;
        out.accept(new ClientOperation.Malformed(error));
    }
}
