package wavetank.sim.backup;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Incremental reader for an S2 or framed Snappy stream. Its error messages match those of nats-server. */
final class S2Reader {
    static final String CORRUPT = "s2: corrupt input";
    private static final String WRONG_CHECKSUM = CORRUPT + ", crc mismatch";
    private static final String TOO_LARGE = "s2: decoded block is too large";
    private static final String UNSUPPORTED = "s2: unsupported input";

    private final List<byte[]> blocks = new ArrayList<>();
    private byte[] pending = new byte[0];
    private boolean sawIdentifier;
    private String error = "";

    /**
     * Consumes the next chunk and returns an error message, or an empty string. If the error is detected at the very
     * end of the chunk, it is reported by the next call or by {@link #finish} instead.
     */
    String feed(byte[] bytes) {
        if (!error.isEmpty()) {
            return error;
        }
        byte[] all = Arrays.copyOf(pending, pending.length + bytes.length);
        System.arraycopy(bytes, 0, all, pending.length, bytes.length);
        ByteBuffer in = ByteBuffer.wrap(all).order(ByteOrder.LITTLE_ENDIAN);
        while (error.isEmpty() && in.remaining() >= S2Frame.HEADER_SIZE) {
            int header = in.getInt(in.position());
            int kind = header & 0xff;
            int length = header >>> Byte.SIZE;
            error = validateHeader(kind, length);
            if (error.isEmpty() && in.remaining() < S2Frame.HEADER_SIZE + length) {
                break;
            }
            in.position(in.position() + S2Frame.HEADER_SIZE);
            if (error.isEmpty()) {
                byte[] body = new byte[length];
                in.get(body);
                error = readFrame(kind, body);
            }
        }
        pending = Arrays.copyOfRange(all, in.position(), all.length);
        return in.hasRemaining() ? error : "";
    }

    /** Returns the error that a frame header causes, or an empty string. */
    private String validateHeader(int kind, int length) {
        if (!sawIdentifier && kind != S2Frame.STREAM_IDENTIFIER) {
            return CORRUPT;
        }
        if (kind == S2Frame.COMPRESSED || kind == S2Frame.UNCOMPRESSED) {
            return length < S2Frame.CHECKSUM_SIZE ? CORRUPT : "";
        }
        return kind <= S2Frame.MAX_UNSKIPPABLE ? UNSUPPORTED : "";
    }

    private String readFrame(int kind, byte[] body) {
        if (kind == S2Frame.STREAM_IDENTIFIER) {
            sawIdentifier = true;
            String format = new String(body, StandardCharsets.US_ASCII);
            return format.equals(S2Frame.S2) || format.equals(S2Frame.SNAPPY) ? "" : CORRUPT;
        }
        return kind == S2Frame.COMPRESSED || kind == S2Frame.UNCOMPRESSED ? readData(kind, body) : "";
    }

    private String readData(int kind, byte[] body) {
        byte[] data = Arrays.copyOfRange(body, S2Frame.CHECKSUM_SIZE, body.length);
        byte @Nullable [] block = kind == S2Frame.UNCOMPRESSED ? data : S2Block.decode(data);
        if (block == null) {
            return CORRUPT;
        }
        if (block.length > S2Block.MAX_SIZE) {
            return TOO_LARGE;
        }
        int expected = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).getInt();
        if (S2Frame.checksum(block) != expected) {
            return WRONG_CHECKSUM;
        }
        blocks.add(block);
        return "";
    }

    /** Signals the end of input. Returns the stream's error, or an empty string. */
    String finish() {
        return error.isEmpty() && pending.length > 0 ? CORRUPT : error;
    }

    /** Returns the number of bytes decoded so far. */
    long size() {
        return blocks.stream().mapToLong(block -> block.length).sum();
    }

    /** Returns the bytes decoded so far. */
    InputStream content() {
        List<InputStream> parts = new ArrayList<>();
        blocks.forEach(block -> parts.add(new ByteArrayInputStream(block)));
        return new SequenceInputStream(Collections.enumeration(parts));
    }
}
