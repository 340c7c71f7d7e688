package wavetank.sim.backup;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * 64-bit HighwayHash ("Fast strong hash functions: SipHash/HighwayHash", Alakuijala, Cox, Wassenberg, 2016). As in all
 * nats-server files, the key is the SHA-256 of a name.
 */
final class HighwayHash {
    static final int BYTES = 8;

    private static final int LANES = 4;
    private static final int PACKET_BYTES = LANES * Long.BYTES;
    private static final int HALF_LANE_BITS = 32;
    private static final long LOW_HALF_MASK = 0xffffffffL;
    private static final int FINAL_ROUNDS = 4;

    private static final long[] INIT_0 = {
        0xdbe6d5d5fe4cce2fL, 0xa4093822299f31d0L, 0x13198a2e03707344L, 0x243f6a8885a308d3L
    };
    private static final long[] INIT_1 = {
        0x3bd39e10cb0ef593L, 0xc0acf169b5f18a8cL, 0xbe5466cf34e90c6cL, 0x452821e638d01377L
    };

    /**
     * The zipper merge permutation, least significant byte first. Indexes 0 to 7 select from the even lane, 8 to 15
     * from the odd lane.
     */
    private static final int[] EVEN_LANE_BYTES = {3, 12, 2, 5, 14, 1, 15, 0};

    private static final int[] ODD_LANE_BYTES = {11, 4, 10, 13, 9, 6, 8, 7};

    private final long[] key = new long[LANES];
    private final long[] v0 = new long[LANES];
    private final long[] v1 = new long[LANES];
    private final long[] mul0 = new long[LANES];
    private final long[] mul1 = new long[LANES];

    HighwayHash(String name) {
        littleEndian(sha256(name)).asLongBuffer().get(key);
    }

    private static byte[] sha256(String name) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the 8-byte little-endian checksum of the concatenated parts. */
    byte[] checksum(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return littleEndian(new byte[BYTES]).putLong(hash(all.toByteArray())).array();
    }

    private long hash(byte[] data) {
        for (int i = 0; i < LANES; i++) {
            mul0[i] = INIT_0[i];
            mul1[i] = INIT_1[i];
            v0[i] = INIT_0[i] ^ key[i];
            v1[i] = INIT_1[i] ^ Long.rotateLeft(key[i], HALF_LANE_BITS);
        }
        ByteBuffer packets = littleEndian(data);
        while (packets.remaining() >= PACKET_BYTES) {
            update(packets.getLong(), packets.getLong(), packets.getLong(), packets.getLong());
        }
        if (packets.hasRemaining()) {
            updateRemainder(data, packets.position());
        }
        for (int i = 0; i < FINAL_ROUNDS; i++) {
            update(swapHalves(v0[2]), swapHalves(v0[3]), swapHalves(v0[0]), swapHalves(v0[1]));
        }
        return v0[0] + v1[0] + mul0[0] + mul1[0];
    }

    private static long swapHalves(long lane) {
        return Long.rotateLeft(lane, HALF_LANE_BITS);
    }

    private void update(long a, long b, long c, long d) {
        v1[0] += a;
        v1[1] += b;
        v1[2] += c;
        v1[3] += d;
        for (int i = 0; i < LANES; i++) {
            v1[i] += mul0[i];
            mul0[i] ^= (v1[i] & LOW_HALF_MASK) * (v0[i] >>> HALF_LANE_BITS);
            v0[i] += mul1[i];
            mul1[i] ^= (v0[i] & LOW_HALF_MASK) * (v1[i] >>> HALF_LANE_BITS);
        }
        zipperMerge(v1, v0);
        zipperMerge(v0, v1);
    }

    /** Adds a byte permutation of each lane pair in {@code from} to the same pair in {@code to}. */
    private static void zipperMerge(long[] from, long[] to) {
        for (int i = 0; i < LANES; i += 2) {
            long even = from[i];
            long odd = from[i + 1];
            to[i] += selectBytes(even, odd, EVEN_LANE_BYTES);
            to[i + 1] += selectBytes(even, odd, ODD_LANE_BYTES);
        }
    }

    private static long selectBytes(long even, long odd, int[] byteIndexes) {
        long lane = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            long source = byteIndexes[i] < Long.BYTES ? even : odd;
            lane |= (source >>> (byteIndexes[i] % Long.BYTES * Byte.SIZE) & 0xff) << (i * Byte.SIZE);
        }
        return lane;
    }

    /** Hashes the final partial packet, mixing its length into the state. */
    private void updateRemainder(byte[] data, int from) {
        int size = data.length - from;
        for (int i = 0; i < LANES; i++) {
            v0[i] += ((long) size << HALF_LANE_BITS) + size;
            v1[i] = rotateHalves(v1[i], size);
        }
        byte[] packet = new byte[PACKET_BYTES];
        int alignedSize = size & ~3;
        int trailingBytes = size & 3;
        System.arraycopy(data, from, packet, 0, alignedSize);
        if (size >= PACKET_BYTES / 2) {
            System.arraycopy(data, data.length - 4, packet, PACKET_BYTES - 4, 4);
        } else if (trailingBytes > 0) {
            packet[PACKET_BYTES / 2] = data[from + alignedSize];
            packet[PACKET_BYTES / 2 + 1] = data[from + alignedSize + (trailingBytes >> 1)];
            packet[PACKET_BYTES / 2 + 2] = data[data.length - 1];
        }
        ByteBuffer lanes = littleEndian(packet);
        update(lanes.getLong(), lanes.getLong(), lanes.getLong(), lanes.getLong());
    }

    private static long rotateHalves(long lane, int distance) {
        long high = Integer.rotateLeft((int) (lane >>> HALF_LANE_BITS), distance) & LOW_HALF_MASK;
        return high << HALF_LANE_BITS | Integer.rotateLeft((int) lane, distance) & LOW_HALF_MASK;
    }
}
