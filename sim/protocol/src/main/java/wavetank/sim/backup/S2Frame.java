package wavetank.sim.backup;

import java.util.zip.CRC32C;

/**
 * What S2 streams are made of (<a href="https://github.com/google/snappy/blob/main/framing_format.txt">Snappy's framing format</a>): a byte that says what follows, its length in three
 * bytes, then that. Data begin with a checksum.
 */
final class S2Frame {
    static final int HEADER_SIZE = 4;
    static final int CHECKSUM_SIZE = 4;

    static final int COMPRESSED = 0x00;
    static final int UNCOMPRESSED = 0x01;

    /** Frames up to here must be understood, those above may be left out. */
    static final int MAX_UNSKIPPABLE = 0x7f;

    static final int STREAM_IDENTIFIER = 0xff;

    /** What a {@link #STREAM_IDENTIFIER} frame says: S2, or Snappy. */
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
