package wavetank.sim.backup;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The index of a file store's message blocks, {@code msgs/index.db} (NATS {@code writeFullState}). Messages removed by
 * limits remain in their blocks; only the index records their removal.
 */
record BlockIndex(
        long lastSeq, long lastTimeNanos, SortedMap<Integer, Block> blocks, int lastBlockNumber, long lastChecksum) {
    /**
     * The sequences of the messages that still exist in a block: {@code firstSeq} to {@code lastSeq} inclusive, except
     * those in {@code deleted}, whose bit 0 stands for sequence {@code base}.
     */
    record Block(long firstSeq, long lastSeq, long base, BitSet deleted) {
        boolean contains(long seq) {
            boolean isDeleted = seq >= base && seq - base < deleted.length() && deleted.get((int) (seq - base));
            return seq >= firstSeq && seq <= lastSeq && !isDeleted;
        }
    }

    private static final byte MAGIC = 11;
    private static final int FIRST_VERSION_WITH_TTL = 2;
    private static final int FIRST_VERSION_WITH_SCHEDULES = 3;
    private static final int LATEST_VERSION = 4;

    /**
     * Returns whether the blocks are unchanged since the index was written. Otherwise the index is stale and must be
     * ignored.
     */
    boolean matches(SortedMap<Integer, byte[]> files) {
        byte[] lastBlock = files.get(lastBlockNumber);
        return files.keySet().equals(blocks.keySet())
                && lastBlock != null
                && (lastBlock.length < HighwayHash.BYTES
                        || ByteBuffer.wrap(lastBlock)
                                        .order(ByteOrder.LITTLE_ENDIAN)
                                        .getLong(lastBlock.length - HighwayHash.BYTES)
                                == lastChecksum);
    }

    /** Parses the index of the named stream, or returns null if it is corrupt or has an unknown version. */
    static @Nullable BlockIndex read(String stream, byte[] file) {
        int end = file.length - HighwayHash.BYTES;
        if (end < 2 || file[0] != MAGIC || file[1] < 1 || file[1] > LATEST_VERSION) {
            return null;
        }
        byte[] checksum = new HighwayHash(stream).checksum(Arrays.copyOf(file, end));
        if (!Arrays.equals(checksum, 0, checksum.length, file, end, file.length)) {
            return null;
        }
        try {
            return new Reader(ByteBuffer.wrap(file, 2, end - 2).order(ByteOrder.LITTLE_ENDIAN), file[1]).readIndex();
        } catch (BufferUnderflowException e) {
            return null;
        }
    }

    private record Reader(ByteBuffer in, int version) {
        BlockIndex readIndex() {
            readUvarint(); // message count
            readUvarint(); // size in bytes
            readUvarint(); // first sequence
            readVarint(); // time of the first message
            long lastSeq = readUvarint();
            long lastTime = readVarint();
            skipSubjects();
            SortedMap<Integer, Block> blocks = new TreeMap<>();
            for (long remaining = readUvarint(); remaining > 0; remaining--) {
                blocks.put((int) readUvarint(), readBlock());
            }
            int lastBlockNumber = (int) readUvarint();
            return new BlockIndex(lastSeq, lastTime, blocks, lastBlockNumber, in.getLong());
        }

        private void skipSubjects() {
            for (long remaining = readUvarint(); remaining > 0; remaining--) {
                in.get(new byte[(int) Math.min(readUvarint(), in.remaining())]);
                long messages = readUvarint();
                readUvarint(); // first block with this subject
                if (messages > 1 || version >= LATEST_VERSION) {
                    readUvarint(); // last block with this subject
                }
            }
        }

        private Block readBlock() {
            readUvarint(); // size in bytes
            long firstSeq = readUvarint();
            readVarint(); // time of the first message
            long lastSeq = readUvarint();
            readVarint(); // time of the last message
            boolean hasDeleted = readUvarint() > 0;
            for (int sinceVersion : new int[] {FIRST_VERSION_WITH_TTL, FIRST_VERSION_WITH_SCHEDULES}) {
                if (version >= sinceVersion) {
                    readUvarint(); // number of messages with a TTL or a schedule
                }
            }
            return new Block(firstSeq, lastSeq, firstSeq, hasDeleted ? readDeleted(firstSeq) : new BitSet());
        }

        /** Reads an AVL tree of bit sets, with nodes in any order (NATS {@code avl.SequenceSet}). */
        private BitSet readDeleted(long base) {
            BitSet deleted = new BitSet();
            in.get(); // magic
            int words = in.get() == 1 ? 64 : 32;
            int nodes = in.getInt();
            in.getInt(); // number of sequences
            for (int node = 0; node < nodes; node++) {
                long from = in.getLong() - base;
                for (int word = 0; word < words; word++) {
                    mark(deleted, from + (long) word * Long.SIZE, in.getLong());
                }
                in.getShort(); // height
            }
            return deleted;
        }

        private static void mark(BitSet deleted, long from, long bits) {
            for (long remaining = bits; remaining != 0; remaining &= remaining - 1) {
                long index = from + Long.numberOfTrailingZeros(remaining);
                if (index >= 0 && index < Integer.MAX_VALUE) {
                    deleted.set((int) index);
                }
            }
        }

        /** Reads an unsigned varint. */
        private long readUvarint() {
            long value = 0;
            for (int shift = 0; shift < Long.SIZE; shift += 7) {
                byte next = in.get();
                value |= (long) (next & 0x7f) << shift;
                if (next >= 0) {
                    return value;
                }
            }
            throw new BufferUnderflowException();
        }

        /** Reads a zigzag-encoded varint. */
        private long readVarint() {
            long value = readUvarint();
            return value >>> 1 ^ -(value & 1);
        }
    }
}
