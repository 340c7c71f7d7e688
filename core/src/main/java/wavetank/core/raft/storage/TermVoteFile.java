package wavetank.core.raft.storage;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.DoubleSupplier;

/**
 * Contents of the term and vote file (NATS {@code tav.idx}): 8 bytes for the term and, if the node has voted, 8 bytes
 * for the vote. The file has no checksum.
 */
record TermVoteFile(long term, byte vote) {
    /** A vote whose peer id was corrupted and matches no server. */
    static final byte UNKNOWN_PEER = -2;

    /**
     * Returns the term and vote that are read back after the corruption (NATS {@code readTermVote}). The sign bit of
     * the term is never flipped, because no later term could exceed the result.
     */
    TermVoteFile corrupt(FileCorruption corruption, DoubleSupplier random) {
        ByteBuffer file = ByteBuffer.allocate(Long.BYTES + (vote == NO_PEER ? 0 : Long.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(term);
        if (file.hasRemaining()) {
            file.putLong(vote);
        }
        ByteBuffer corrupted =
                ByteBuffer.wrap(corruption.apply(file.array(), random)).order(ByteOrder.LITTLE_ENDIAN);
        long decodedTerm = corrupted.remaining() < Long.BYTES ? 0 : corrupted.getLong() & Long.MAX_VALUE;
        byte decodedVote = NO_PEER;
        if (corrupted.remaining() >= Long.BYTES) {
            decodedVote = corrupted.getLong() == vote ? vote : UNKNOWN_PEER;
        }
        return new TermVoteFile(decodedTerm, decodedVote);
    }
}
