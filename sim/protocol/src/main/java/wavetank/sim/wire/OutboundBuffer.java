package wavetank.sim.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Buffer of serialized protocol operations, such as {@code MSG} and {@code PING}, that a server has yet to send to one
 * client.
 */
public final class OutboundBuffer {
    private static final VarHandle LONG_VIEW =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
    private static final byte[] LINE_END = {'\r', '\n'};
    private static final byte[] PING = ascii("PING\r\n");
    private static final byte[] PONG = ascii("PONG\r\n");
    private static final byte[] OK = ascii("+OK\r\n");
    private static final int INITIAL_CAPACITY = 256;

    private final Runnable onNonEmpty;
    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int size;
    private long digest = FNV_OFFSET_BASIS;

    /**
     * Creates an empty buffer.
     *
     * @param onNonEmpty called whenever the buffer goes from empty to non-empty
     */
    public OutboundBuffer(Runnable onNonEmpty) {
        this.onNonEmpty = onNonEmpty;
    }

    /**
     * Returns a hash of everything written so far. Each operation is hashed separately, so the result does not depend
     * on when the buffer was drained.
     */
    public long digest() {
        return digest;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the buffered bytes and empties the buffer. */
    public byte[] drain() {
        byte[] drained = Arrays.copyOf(bytes, size);
        size = 0;
        if (bytes.length > ClientOperationParser.MAX_CONTROL_LINE) {
            bytes = new byte[INITIAL_CAPACITY];
        }
        return drained;
    }

    public void info(byte[] json) {
        int start = size;
        appendUtf8("INFO ");
        append(json);
        appendUtf8(" \r\n");
        finishOperation(start);
    }

    public void ping() {
        appendLine(PING);
    }

    public void pong() {
        appendLine(PONG);
    }

    public void ok() {
        appendLine(OK);
    }

    private void appendLine(byte[] line) {
        int start = size;
        append(line);
        finishOperation(start);
    }

    public void error(String text) {
        int start = size;
        appendUtf8("-ERR '");
        appendUtf8(text);
        appendUtf8("'\r\n");
        finishOperation(start);
    }

    /** Writes {@code MSG}, or {@code HMSG} if there is a header block. {@code reply} may be empty. */
    public void message(String subject, String sid, String reply, byte[] headers, byte[] body) {
        int start = size;
        boolean withoutHeaders = headers.length == 0;
        appendUtf8(withoutHeaders ? "MSG " : "HMSG ");
        appendUtf8(subject);
        appendUtf8(" ");
        appendUtf8(sid);
        if (!reply.isEmpty()) {
            appendUtf8(" ");
            appendUtf8(reply);
        }
        if (!withoutHeaders) {
            appendUtf8(" ");
            appendUtf8(Integer.toString(headers.length));
        }
        appendUtf8(" ");
        appendUtf8(Integer.toString(headers.length + body.length));
        append(LINE_END);
        append(headers);
        append(body);
        append(LINE_END);
        finishOperation(start);
    }

    /**
     * Adds the operation that starts at {@code start} to the digest, and notifies the listener if the buffer was empty.
     */
    private void finishOperation(int start) {
        long hash = digest;
        int position = start;
        for (; position + Long.BYTES <= size; position += Long.BYTES) {
            hash = (hash ^ (long) LONG_VIEW.get(bytes, position)) * FNV_PRIME;
            hash ^= hash >>> 32;
        }
        for (; position < size; position++) {
            hash = (hash ^ bytes[position]) * FNV_PRIME;
        }
        digest = hash;
        if (start == 0) {
            onNonEmpty.run();
        }
    }

    private void appendUtf8(String text) {
        int length = text.length();
        ensureCapacity(3 * length);
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                append(text.substring(i).getBytes(StandardCharsets.UTF_8));
                return;
            }
            bytes[size++] = (byte) c;
        }
    }

    private void append(byte[] data) {
        ensureCapacity(data.length);
        System.arraycopy(data, 0, bytes, size, data.length);
        size += data.length;
    }

    private void ensureCapacity(int additional) {
        if (size + additional > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + additional, 2 * bytes.length));
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
