package wavetank.sim.backup;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writer for S2 streams that favors speed and simplicity over compression ratio. */
final class S2Writer {
    /** Uncompressed block size in bytes, as in nats-server. */
    private static final int BLOCK = 1 << 20;

    private static final int MIN_MATCH = 4;

    /** Maximum length of a copy with an explicit offset. */
    private static final int MAX_COPY = 64;

    /** Repeat lengths (minus {@link #MIN_MATCH}) above which 1, 2 or 3 length bytes are needed. */
    private static final int[] REPEAT_FROM = {4, 1 << 8, 1 << 16};

    private static final int HASH_BITS = 14;
    private static final int HASH_FACTOR = 0x1e35a7bd;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final byte[] data;

    private S2Writer(byte[] data) {
        this.data = data;
    }

    /** Returns the frames that encode these bytes. */
    static Stream<byte[]> frames(byte[] bytes) {
        return IntStream.iterate(0, from -> from < bytes.length, from -> from + BLOCK)
                .mapToObj(from -> frame(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + BLOCK))));
    }

    /** Returns the stream identifier frame. */
    static byte[] begin() {
        return frame(S2Frame.STREAM_IDENTIFIER, S2Frame.S2.getBytes(StandardCharsets.US_ASCII));
    }

    /** Encodes at most {@link #BLOCK} bytes as one frame, uncompressed if compression does not help. */
    private static byte[] frame(byte[] block) {
        byte[] shorter = compressed(block);
        boolean helps = shorter.length < block.length;
        byte[] body = helps ? shorter : block;
        ByteBuffer checked =
                ByteBuffer.allocate(S2Frame.CHECKSUM_SIZE + body.length).order(ByteOrder.LITTLE_ENDIAN);
        checked.putInt(S2Frame.checksum(block)).put(body);
        return frame(helps ? S2Frame.COMPRESSED : S2Frame.UNCOMPRESSED, checked.array());
    }

    private static byte[] frame(int kind, byte[] body) {
        ByteBuffer frame =
                ByteBuffer.allocate(S2Frame.HEADER_SIZE + body.length).order(ByteOrder.LITTLE_ENDIAN);
        return frame.putInt(body.length << Byte.SIZE | kind).put(body).array();
    }

    static byte[] compressed(byte[] data) {
        S2Writer writer = new S2Writer(data);
        writer.size();
        writer.compress();
        return writer.out.toByteArray();
    }

    private void size() {
        int rest = data.length;
        while (rest > 0x7f) {
            out.write(rest | 0x80);
            rest >>>= 7;
        }
        out.write(rest);
    }

    /** Replaces each repeated four-byte sequence by the longest match at its previous position. */
    private void compress() {
        int[] seen = new int[1 << HASH_BITS];
        Arrays.fill(seen, -1);
        int written = 0;
        int at = 0;
        while (at + MIN_MATCH <= data.length) {
            int slot = fourAt(at) * HASH_FACTOR >>> Integer.SIZE - HASH_BITS;
            int before = seen[slot];
            seen[slot] = at;
            if (before < 0 || fourAt(before) != fourAt(at)) {
                at++;
                continue;
            }
            int length = equalFrom(before, at);
            literal(written, at);
            copy(at - before, length);
            at += length;
            written = at;
        }
        literal(written, data.length);
    }

    private int fourAt(int index) {
        return data[index] & 0xff
                | (data[index + 1] & 0xff) << 8
                | (data[index + 2] & 0xff) << 16
                | (data[index + 3] & 0xff) << 24;
    }

    private int equalFrom(int before, int at) {
        int length = Arrays.mismatch(data, before, data.length, data, at, data.length);
        return length < 0 ? data.length - at : length;
    }

    private void literal(int from, int to) {
        int code = to - from - 1;
        if (code < 0) {
            return;
        }
        if (code < 60) {
            out.write(code << 2);
        } else {
            out.write(62 << 2);
            number(code, 3);
        }
        out.write(data, from, to - from);
    }

    private void copy(int distance, int length) {
        int first = length <= MAX_COPY ? length : MAX_COPY - MIN_MATCH;
        boolean isNear = distance <= 0xffff;
        out.write(first - 1 << 2 | (isNear ? 2 : 3));
        number(distance, isNear ? 2 : 4);
        if (length > first) {
            repeat(length - first - MIN_MATCH);
        }
    }

    /** Writes a copy that reuses the previous offset. {@code code} is the length minus {@link #MIN_MATCH}. */
    private void repeat(int code) {
        int bytes = 0;
        while (bytes < REPEAT_FROM.length && code > REPEAT_FROM[bytes]) {
            bytes++;
        }
        out.write((bytes == 0 ? code : REPEAT_FROM.length + 1 + bytes) << 2 | 1);
        out.write(0);
        if (bytes > 0) {
            number(code - REPEAT_FROM[bytes - 1], bytes);
        }
    }

    private void number(int value, int bytes) {
        for (int i = 0; i < bytes; i++) {
            out.write(value >>> (i * Byte.SIZE));
        }
    }
}
