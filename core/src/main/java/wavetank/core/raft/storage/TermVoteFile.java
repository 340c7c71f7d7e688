package wavetank.core.raft.storage;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.DoubleSupplier;
import wavetank.core.raft.RaftView;

/** What stands in the file with term and vote (NATS {@code tav.idx}): 8 bytes for the term, 8 more if there is a vote, and no checksum. */
public record TermVoteFile(long term, byte vote) {
    /** A vote for an id that nobody has. */
    public static final byte UNKNOWN_PEER = -2;

    /** How it reads after that (NATS {@code readTermVote}). The highest bit of the term stays: a run would be over with it, for nothing comes after that. */
    TermVoteFile corrupt(FileCorruption corruption, DoubleSupplier random) {
        ByteBuffer file = ByteBuffer.allocate(Long.BYTES + (vote == RaftView.NO_PEER ? 0 : Long.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(term);
        if (file.hasRemaining()) {
            file.putLong(vote);
        }
        ByteBuffer corrupted =
                ByteBuffer.wrap(corruption.apply(file.array(), random)).order(ByteOrder.LITTLE_ENDIAN);
        long decodedTerm = corrupted.remaining() < Long.BYTES ? 0 : corrupted.getLong() & Long.MAX_VALUE;
        byte decodedVote = RaftView.NO_PEER;
        if (corrupted.remaining() >= Long.BYTES) {
            decodedVote = corrupted.getLong() == vote ? vote : UNKNOWN_PEER;
        }
        return new TermVoteFile(decodedTerm, decodedVote);
    }
}
