package wavetank.core.consumer;

import it.unimi.dsi.fastutil.bytes.ByteArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.storage.FileCorruption;

/**
 * A consumer state file (NATS {@code o.dat}) with injected corruption. This class also encodes and decodes the file
 * format.
 *
 * <p>The file has a two-byte header followed by varints: the ack floors, the delivered sequences, and the sequences of
 * the pending and redelivered messages as offsets from the ack floors. It has no checksum, so most corruption goes
 * undetected.
 */
public final class ConsumerStateFile {
    private static final byte MAGIC = 22;
    private static final byte VERSION = 2;
    private static final int VARINT_BITS = 7;
    private static final int CONTINUATION_BIT = 1 << VARINT_BITS;

    private final byte[] original;
    private final byte[] corrupted;

    private ConsumerStateFile(byte[] original, byte[] corrupted) {
        this.original = original;
        this.corrupted = corrupted;
    }

    /** Encodes the state and corrupts the resulting file. {@code random} supplies values in [0, 1). */
    public static ConsumerStateFile corrupt(ConsumerState state, FileCorruption corruption, DoubleSupplier random) {
        byte[] file = encode(state.snapshot());
        return new ConsumerStateFile(file, corruption.apply(file, random));
    }

    /**
     * Returns the state that a server recovers from the file, or null if the file is unreadable. If {@code state} has
     * changed since the corruption, the file has been overwritten and {@code state} is returned.
     */
    public @Nullable ConsumerState read(ConsumerState state) {
        if (!Arrays.equals(encode(state.snapshot()), original)) {
            return state;
        }
        ConsumerSnapshot snapshot = decode(corrupted);
        return snapshot == null ? null : ConsumerState.of(snapshot);
    }

    static byte[] encode(ConsumerSnapshot state) {
        return encode(state, 0);
    }

    /**
     * Encodes a consumer state. {@code epoch} is the Unix time, in seconds, that corresponds to a timestamp of 0 in the
     * state.
     */
    public static byte[] encode(ConsumerSnapshot state, long epoch) {
        Writer file = new Writer();
        file.bytes.add(MAGIC);
        file.bytes.add(VERSION);
        file.writeVarint(state.ackFloorConsumerSeq());
        file.writeVarint(state.ackFloorStreamSeq());
        file.writeVarint(state.deliveredConsumerSeq());
        file.writeVarint(state.deliveredStreamSeq());
        file.writeVarint(state.pending().size());
        if (!state.pending().isEmpty()) {
            file.writeSignedVarint(epoch);
        }
        for (Map.Entry<Long, ConsumerState.Pending> entry : state.pending().entrySet()) {
            file.writeVarint(entry.getKey() - state.ackFloorStreamSeq());
            file.writeVarint(entry.getValue().consumerSeq() - state.ackFloorConsumerSeq());
            file.writeSignedVarint(-entry.getValue().timeMicros() / Micros.SECOND);
        }
        file.writeVarint(state.redelivered().size());
        for (Map.Entry<Long, Integer> entry : state.redelivered().entrySet()) {
            file.writeVarint(entry.getKey() - state.ackFloorStreamSeq());
            file.writeVarint(entry.getValue());
        }
        return file.bytes.toByteArray();
    }

    /** Decodes a file, or returns null if it is unreadable. */
    static @Nullable ConsumerSnapshot decode(byte[] file) {
        return decode(file, 0);
    }

    /**
     * Decodes a file, or returns null if it is unreadable. The resulting timestamps are relative to {@code epoch}, a
     * Unix time in seconds.
     */
    public static @Nullable ConsumerSnapshot decode(byte[] file, long epoch) {
        return new Reader(file, epoch).read();
    }

    private static final class Writer {
        final ByteArrayList bytes = new ByteArrayList();

        void writeVarint(long value) {
            long remaining = value;
            while ((remaining & -CONTINUATION_BIT) != 0) {
                bytes.add((byte) (remaining | CONTINUATION_BIT));
                remaining >>>= VARINT_BITS;
            }
            bytes.add((byte) remaining);
        }

        /** Writes a zigzag-encoded number of seconds. */
        void writeSignedVarint(long seconds) {
            writeVarint(seconds << 1 ^ seconds >> Long.SIZE - 1);
        }
    }

    /** The decoder of the file format (NATS {@code decodeConsumerState}). */
    private static final class Reader {
        private final byte[] bytes;
        private final long epoch;
        private int position = 2;

        /** Whether a varint was missing or unterminated. */
        private boolean isTruncated;

        Reader(byte[] bytes, long epoch) {
            this.bytes = bytes;
            this.epoch = epoch;
        }

        @Nullable
        ConsumerSnapshot read() {
            if (bytes.length < 2 || bytes[0] != MAGIC || bytes[1] != VERSION) {
                return null;
            }
            long ackFloorConsumerSeq = readVarint();
            long ackFloorStreamSeq = readVarint();
            long deliveredConsumerSeq = readVarint();
            long deliveredStreamSeq = readVarint();
            if (isTruncated
                    || (ackFloorConsumerSeq | ackFloorStreamSeq | deliveredConsumerSeq | deliveredStreamSeq) < 0) {
                return null;
            }
            SortedMap<Long, ConsumerState.Pending> pending = new TreeMap<>();
            long pendingCount = readVarint();
            long base = pendingCount == 0 ? 0 : readSignedVarint() - epoch;
            for (long i = 0; i != pendingCount; i++) {
                long streamSeq = ackFloorStreamSeq + readVarint();
                long consumerSeq = ackFloorConsumerSeq + readVarint();
                long seconds = base - readSignedVarint();
                if (isTruncated || streamSeq <= 0) {
                    return null;
                }
                pending.put(streamSeq, new ConsumerState.Pending(consumerSeq, seconds * Micros.SECOND));
            }
            SortedMap<Long, Integer> redelivered = new TreeMap<>();
            long redeliveredCount = readVarint();
            for (long i = 0; i != redeliveredCount && !isTruncated; i++) {
                long streamSeq = readVarint();
                long count = readVarint();
                if (streamSeq > 0 && count > 0) {
                    redelivered.put(ackFloorStreamSeq + streamSeq, (int) Math.min(count, Integer.MAX_VALUE));
                }
            }
            return new ConsumerSnapshot(
                    deliveredConsumerSeq,
                    deliveredStreamSeq,
                    ackFloorConsumerSeq,
                    ackFloorStreamSeq,
                    pending,
                    redelivered);
        }

        private long readVarint() {
            long value = 0;
            for (int shift = 0; shift < Long.SIZE && position < bytes.length; shift += VARINT_BITS) {
                byte next = bytes[position++];
                value |= (long) (next & CONTINUATION_BIT - 1) << shift;
                if (next >= 0) {
                    return value;
                }
            }
            isTruncated = true;
            return 0;
        }

        private long readSignedVarint() {
            long value = readVarint();
            return value >>> 1 ^ -(value & 1);
        }
    }
}
