package wavetank.core.raft.storage;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.DoubleSupplier;

/**
 * Contents of a member's peer file (NATS {@code peers.idx}): 4 bytes for the cluster size, 4 for the peer count, 8 per
 * peer id and 2 for the NATS field {@code domainExt}. The file has no checksum.
 */
record PeerFile(long peers, int clusterSize) {
    /** The cluster size that marks a missing file. */
    static final int MISSING = -1;

    /** A file that ends before its last peer. The server treats it as missing. */
    static final PeerFile UNREADABLE = new PeerFile(0, MISSING);

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /**
     * Returns the contents that are read back after the corruption (NATS {@code decodePeerState}). A peer whose id
     * changed is dropped. The sign bit of the cluster size is never flipped.
     */
    PeerFile corrupt(FileCorruption corruption, DoubleSupplier random) {
        int count = Long.bitCount(peers);
        ByteBuffer file = ByteBuffer.allocate(HEADER_BYTES + count * Long.BYTES + Short.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(clusterSize)
                .putInt(count);
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            file.putLong(Long.numberOfTrailingZeros(remaining));
        }
        ByteBuffer corrupted =
                ByteBuffer.wrap(corruption.apply(file.array(), random)).order(ByteOrder.LITTLE_ENDIAN);
        if (corrupted.remaining() < HEADER_BYTES) {
            return UNREADABLE;
        }
        int decodedSize = corrupted.getInt() & Integer.MAX_VALUE;
        int decodedCount = corrupted.getInt();
        if (decodedCount < 0 || decodedCount > corrupted.remaining() / Long.BYTES) {
            return UNREADABLE;
        }
        long decodedPeers = 0;
        long remaining = peers;
        for (int i = 0; i < decodedCount; i++, remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            decodedPeers |= corrupted.getLong() == peer ? 1L << peer : 0;
        }
        return new PeerFile(decodedPeers, decodedSize);
    }
}
