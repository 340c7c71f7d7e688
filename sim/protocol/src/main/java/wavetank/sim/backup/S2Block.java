package wavetank.sim.backup;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decoder for a compressed S2 block: the decoded length, followed by literals and back-references. S2 extends the <a
 * href="https://github.com/google/snappy/blob/main/format_description.txt">Snappy format</a>: a copy with offset 0
 * repeats the previous offset and may be longer.
 */
final class S2Block {
    static final int MAX_SIZE = 4 << 20;

    private static final int MIN_COPY_LENGTH = 4;

    /** The first literal length code that is followed by 1 to 4 length bytes. */
    private static final int LONG_LITERAL = 60;

    /** The first repeat length code that is followed by 1 to 3 length bytes. */
    private static final int LONG_REPEAT = 5;

    /** The value that is added to a repeat length stored in 1, 2 or 3 bytes. */
    private static final int[] REPEAT_BASE = {MIN_COPY_LENGTH, 1 << 8, 1 << 16};

    private final byte[] in;
    private int position;
    private byte[] out = new byte[0];
    private int outPosition;
    private int distance;

    private S2Block(byte[] in) {
        this.in = in;
    }

    /** Returns the decoded bytes, or null if the block is corrupt. */
    static byte @Nullable [] decode(byte[] block) {
        S2Block decoder = new S2Block(block);
        try {
            return decoder.decode() ? decoder.out : null;
        } catch (IndexOutOfBoundsException e) {
            return null; // truncated inside a tag
        }
    }

    private boolean decode() {
        int size = readDecodedSize();
        if (size < 0 || size > MAX_SIZE) {
            return false;
        }
        out = new byte[size];
        while (position < in.length) {
            int tag = in[position++] & 0xff;
            boolean isValid = (tag & 3) == 0 ? readLiteral(tag >> 2) : readCopy(tag);
            if (!isValid) {
                return false;
            }
        }
        return outPosition == size;
    }

    /** Reads the varint length, or returns −1 if it is too long. */
    private int readDecodedSize() {
        int size = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            byte next = in[position++];
            size |= (next & 0x7f) << shift;
            if (next >= 0) {
                return size;
            }
        }
        return -1;
    }

    private int readLittleEndian(int bytes) {
        int value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= (in[position++] & 0xff) << (i * Byte.SIZE);
        }
        return value;
    }

    private boolean readLiteral(int code) {
        int length = (code < LONG_LITERAL ? code : readLittleEndian(code - LONG_LITERAL + 1)) + 1;
        if (length <= 0 || length > out.length - outPosition || length > in.length - position) {
            return false;
        }
        System.arraycopy(in, position, out, outPosition, length);
        position += length;
        outPosition += length;
        return true;
    }

    private boolean readCopy(int tag) {
        int length;
        if ((tag & 3) == 1) {
            int shortDistance = (tag & 0xe0) << 3 | readLittleEndian(1);
            int code = tag >> 2 & 7;
            length = (shortDistance == 0 ? readRepeatLength(code) : code) + MIN_COPY_LENGTH;
            distance = shortDistance == 0 ? distance : shortDistance;
        } else {
            length = (tag >> 2) + 1;
            distance = readLittleEndian((tag & 3) == 2 ? 2 : 4);
        }
        if (distance <= 0 || distance > outPosition || length > out.length - outPosition) {
            return false;
        }
        copyFrom(outPosition - distance, length);
        return true;
    }

    private int readRepeatLength(int code) {
        return code < LONG_REPEAT ? code : readLittleEndian(code - LONG_REPEAT + 1) + REPEAT_BASE[code - LONG_REPEAT];
    }

    /** Copies byte by byte, because source and destination may overlap. */
    private void copyFrom(int from, int length) {
        if (distance == 1) {
            Arrays.fill(out, outPosition, outPosition + length, out[from]);
        } else {
            for (int i = 0; i < length; i++) {
                out[outPosition + i] = out[from + i];
            }
        }
        outPosition += length;
    }
}
