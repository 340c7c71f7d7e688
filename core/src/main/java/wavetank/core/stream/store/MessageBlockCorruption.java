package wavetank.core.stream.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.LongPredicate;
import wavetank.core.api.stream.Retention;
import wavetank.core.raft.storage.FileCorruption;

/**
 * A model of corruption in the message block files of a store. Corruption goes unnoticed until the files are read at
 * the next start. Each block is then truncated before its first unreadable record (NATS {@code rebuildState}).
 */
public final class MessageBlockCorruption {
    /** NATS {@code defaultLargeBlockSize}, {@code defaultMediumBlockSize}. */
    private static final long LARGE_BLOCK_BYTES = 8L << 20;

    private static final long MEDIUM_BLOCK_BYTES = 4L << 20;

    /**
     * An unreadable message. {@code inHeader} is set if the corruption is in the record header, which is checked
     * against the index, and not only in the payload.
     */
    private record CorruptRecord(long seq, boolean inHeader) {}

    private record Block(StreamStore store, long first, long last) implements FileCorruption.RecordFile {
        @Override
        public long size(long seq) {
            StoredMessage message = store.get(seq);
            return message == null ? 0 : message.size(store.config().storage());
        }
    }

    private final List<CorruptRecord> corruptRecords = new ArrayList<>();

    /**
     * Corrupts every block of the store, or only the last one if this kind of corruption affects only the last file.
     * {@code random} supplies values in [0, 1).
     */
    public void corrupt(StreamStore store, FileCorruption corruption, DoubleSupplier random) {
        List<Block> blocks = blocks(store);
        int from = corruption.affectsLastFileOnly() ? Math.max(0, blocks.size() - 1) : 0;
        for (Block block : blocks.subList(from, blocks.size())) {
            corruption.apply(block, random, (seq, offsetFraction) -> markCorrupt(store, seq, offsetFraction));
        }
    }

    private void markCorrupt(StreamStore store, long seq, double offsetFraction) {
        StoredMessage message = store.get(seq);
        if (message != null) {
            int size = message.size(store.config().storage());
            corruptRecords.add(new CorruptRecord(
                    seq, offsetFraction * size < size - message.payload().size()));
        }
    }

    /**
     * Reads the blocks at startup and truncates the corrupt ones.
     *
     * @param hasValidIndex whether the previous process shut down cleanly, in which case its index is trusted and
     *     payload corruption goes undetected
     * @return the number of messages lost
     */
    public long recover(StreamStore store, boolean hasValidIndex) {
        long lost = 0;
        for (Block range : unreadableRanges(store, hasValidIndex)) {
            lost += store.dropCorruptRange(range.first, range.last);
        }
        corruptRecords.clear();
        return lost;
    }

    /** Returns a test for the sequences that {@link #recover} would drop. It does not change the store. */
    public LongPredicate unreadableSequences(StreamStore store, boolean hasValidIndex) {
        List<Block> ranges = unreadableRanges(store, hasValidIndex);
        return seq -> ranges.stream().anyMatch(range -> seq >= range.first && seq <= range.last);
    }

    /** Returns, for each corrupt block, the part from its first unreadable record to its end. */
    private List<Block> unreadableRanges(StreamStore store, boolean hasValidIndex) {
        List<Block> ranges = new ArrayList<>();
        for (Block block : corruptRecords.isEmpty() ? List.<Block>of() : blocks(store)) {
            long truncateAt = Long.MAX_VALUE;
            for (CorruptRecord record : corruptRecords) {
                boolean isDetected =
                        record.seq >= block.first && record.seq <= block.last && (record.inHeader || !hasValidIndex);
                truncateAt = isDetected ? Math.min(truncateAt, record.seq) : truncateAt;
            }
            if (truncateAt <= block.last) {
                ranges.add(new Block(store, truncateAt, block.last));
            }
        }
        return ranges;
    }

    /** Derives the block boundaries, assuming that the stored messages were written consecutively. */
    private static List<Block> blocks(StreamStore store) {
        long blockBytes = store.config().retention() == Retention.LIMITS ? LARGE_BLOCK_BYTES : MEDIUM_BLOCK_BYTES;
        List<Block> blocks = new ArrayList<>();
        long from = Math.max(1, store.firstSeq());
        long bytes = 0;
        for (long seq = from; seq <= store.lastSeq(); seq++) {
            StoredMessage message = store.get(seq);
            bytes += message == null ? 0 : message.size(store.config().storage());
            if (bytes >= blockBytes || seq == store.lastSeq()) {
                blocks.add(new Block(store, from, seq));
                from = seq + 1;
                bytes = 0;
            }
        }
        return blocks;
    }
}
