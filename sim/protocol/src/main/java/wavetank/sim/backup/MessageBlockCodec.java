package wavetank.sim.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.WallClock;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Converts between a stream's messages and the message blocks of a file store (NATS {@code recoverMsgs},
 * {@code recoverFullState}).
 */
final class MessageBlockCodec {
    /** The stream contents recovered from its blocks. */
    record Recovered(long lastSeq, long lastTimeNanos, List<StoredMessage> messages) {}

    /** Approximate size of a block in bytes. */
    private static final int BLOCK_BYTES = 4 << 20;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final String stream;
    private final WallClock clock;

    MessageBlockCodec(String stream, WallClock clock) {
        this.stream = stream;
        this.clock = clock;
    }

    // ---- writing

    /** Partitions messages into blocks. */
    static List<List<StoredMessage>> splitIntoBlocks(List<StoredMessage> messages) {
        List<List<StoredMessage>> files = new ArrayList<>();
        int from = 0;
        long size = 0;
        for (int i = 0; i < messages.size(); i++) {
            size += messages.get(i).payload().size();
            if (size >= BLOCK_BYTES) {
                files.add(messages.subList(from, i + 1));
                from = i + 1;
                size = 0;
            }
        }
        files.add(messages.subList(from, messages.size()));
        return files;
    }

    /**
     * Encodes block number {@code index}.
     *
     * @param lastSeq the stream's last sequence if this is its last block, otherwise 0
     */
    byte[] writeBlock(int index, List<StoredMessage> messages, long lastSeq, long lastTimeMicros) {
        List<BlockFile.Entry> entries = new ArrayList<>();
        messages.forEach(message -> entries.add(toEntry(message)));
        long lastMessageSeq =
                messages.isEmpty() ? 0 : messages.get(messages.size() - 1).seq();
        if (lastSeq > lastMessageSeq) {
            entries.add(BlockFile.Entry.erased(lastSeq, toUnixNanos(lastTimeMicros)));
        }
        return new BlockFile(stream, index).write(entries);
    }

    private BlockFile.Entry toEntry(StoredMessage message) {
        return new BlockFile.Entry(
                BlockFile.Kind.MESSAGE,
                message.seq(),
                toUnixNanos(message.timeMicros()),
                message.subject(),
                message.headers(),
                message.payload());
    }

    private long toUnixNanos(long micros) {
        if (micros == StreamStore.NO_TIME) {
            return 0;
        }
        Instant time = clock.instant(micros);
        return time.getEpochSecond() * NANOS_PER_SECOND + time.getNano();
    }

    // ---- reading

    /**
     * Recovers the messages that have not been deleted, from block files keyed by block number.
     *
     * @param index the store's index, or null if it is missing or stale
     */
    Recovered read(SortedMap<Integer, byte[]> files, @Nullable BlockIndex index) {
        NavigableMap<Long, StoredMessage> messages = new TreeMap<>();
        List<Long> deleted = new ArrayList<>();
        long[] lastSeqAndTime = {0, 0};
        files.forEach((number, file) -> {
            BlockIndex.Block indexed = index == null ? null : index.blocks().get(number);
            for (BlockFile.Entry entry : new BlockFile(stream, number).read(file)) {
                if (entry.seq() > lastSeqAndTime[0]) {
                    lastSeqAndTime[0] = entry.seq();
                    lastSeqAndTime[1] = entry.timeNanos();
                }
                if (entry.kind() == BlockFile.Kind.TOMBSTONE) {
                    deleted.add(entry.seq());
                } else if (entry.kind() == BlockFile.Kind.MESSAGE
                        && (indexed == null || indexed.contains(entry.seq()))) {
                    messages.put(entry.seq(), toMessage(entry));
                }
            }
        });
        deleted.forEach(messages::remove);
        List<StoredMessage> remaining = List.copyOf(messages.values());
        return index == null
                ? new Recovered(lastSeqAndTime[0], lastSeqAndTime[1], remaining)
                : new Recovered(index.lastSeq(), index.lastTimeNanos(), remaining);
    }

    private StoredMessage toMessage(BlockFile.Entry entry) {
        return new StoredMessage(
                entry.seq(), entry.subject(), entry.headers(), entry.body(), toVirtualMicros(entry.timeNanos()));
    }

    /** Converts Unix ns to virtual µs. */
    long toVirtualMicros(long nanos) {
        Instant time = Instant.EPOCH.plusNanos(nanos).truncatedTo(ChronoUnit.MICROS);
        return nanos == 0 ? StreamStore.NO_TIME : clock.micros(time);
    }
}
