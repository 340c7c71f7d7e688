package wavetank.sim.backup;

import java.util.zip.CRC32C;

/**
 * Constants of the S2 stream format, which uses <a
 * href="https://github.com/google/snappy/blob/main/framing_format.txt">Snappy framing</a>: a type byte, a three-byte
 * length, then the body. Data frames start with a checksum.
 */
final class S2Frame {
    static final int HEADER_SIZE = 4;
    static final int CHECKSUM_SIZE = 4;

    static final int COMPRESSED = 0x00;
    static final int UNCOMPRESSED = 0x01;

    /** A reader must reject unknown frame types up to this value and may skip higher ones. */
    static final int MAX_UNSKIPPABLE = 0x7f;

    static final int STREAM_IDENTIFIER = 0xff;

    /** The body of a {@link #STREAM_IDENTIFIER} frame in an S2 stream. */
    static final String S2 = "S2sTwO";

    static final String SNAPPY = "sNaPpY";

    private static final int MASK_ROTATION = 17;
    private static final int MASK = 0xa282ead8;

    private S2Frame() {}

    static int checksum(byte[] data) {
        CRC32C crc = new CRC32C();
        crc.update(data);
        return Integer.rotateLeft((int) crc.getValue(), MASK_ROTATION) + MASK;
    }
}
