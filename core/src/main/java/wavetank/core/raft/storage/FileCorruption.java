package wavetank.core.raft.storage;

import java.util.Arrays;
import java.util.function.DoubleSupplier;

/**
 * A way in which a disk corrupts a file. Corruption goes undetected until the file is read again.
 *
 * <p>The methods take their randomness from a supplier of independent values in [0, 1).
 */
public sealed interface FileCorruption {
    /** A file of consecutively numbered records. */
    interface RecordFile {
        long first();

        /** Returns the number of the last record, or {@code first() - 1} if the file is empty. */
        long last();

        /** Returns the size of a record in bytes, or 0 if it has been removed. */
        long size(long record);

        /** Returns the total size of all records in bytes. */
        default long size() {
            long sum = 0;
            for (long record = first(); record <= last(); record++) {
                sum += size(record);
            }
            return sum;
        }
    }

    /** Receives the records that have become unreadable. */
    interface DamageListener {
        /**
         * Reports a damaged record.
         *
         * @param position relative position in [0, 1) at which the damage starts
         */
        void onDamaged(long record, double position);
    }

    /**
     * Reports the records that this corruption damages. For a run of consecutive records it may report only the first.
     */
    void apply(RecordFile file, DoubleSupplier random, DamageListener listener);

    /**
     * Returns a corrupted copy of a small file that has no record structure.
     *
     * @throws IllegalArgumentException if this kind of corruption applies only to record files
     */
    default byte[] apply(byte[] file, DoubleSupplier random) {
        throw new IllegalArgumentException(this + " applies only to files with records");
    }

    /** Returns whether only the last file of a sequence of files is affected. */
    default boolean affectsLastFileOnly() {
        return false;
    }

    /**
     * Flips random bits.
     *
     * @param bits the number of bits to flip
     * @param record the 1-based position of the record to damage in each file, counted from the end if negative, or
     *     0 to choose a random record for each bit
     */
    record BitFlips(int bits, long record) implements FileCorruption {
        @Override
        public void apply(RecordFile file, DoubleSupplier random, DamageListener listener) {
            long count = file.last() - file.first() + 1;
            for (int i = 0; i < bits; i++) {
                long randomRecord = (long) (random.getAsDouble() * count);
                double position = random.getAsDouble();
                long target = record == 0 ? randomRecord : record > 0 ? record - 1 : count + record;
                if (target >= 0 && target < count) {
                    listener.onDamaged(file.first() + target, position);
                }
            }
        }

        @Override
        public byte[] apply(byte[] file, DoubleSupplier random) {
            byte[] corrupted = file.clone();
            for (int i = 0; i < bits; i++) {
                int bit = (int) (random.getAsDouble() * corrupted.length * Byte.SIZE);
                corrupted[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            }
            return corrupted;
        }
    }

    /**
     * Removes the end of the file.
     *
     * @param bytes the number of bytes to remove, or 0 for a random number with a Zipf distribution
     */
    record Truncation(long bytes) implements FileCorruption {
        @Override
        public void apply(RecordFile file, DoubleSupplier random, DamageListener listener) {
            long remaining = bytesToRemove(file.size(), random);
            for (long record = file.last(); remaining > 0 && record >= file.first(); record--) {
                remaining -= file.size(record);
                if (remaining <= 0 || record == file.first()) {
                    listener.onDamaged(record, 0);
                }
            }
        }

        @Override
        public byte[] apply(byte[] file, DoubleSupplier random) {
            return Arrays.copyOf(file, (int) Math.max(0, file.length - bytesToRemove(file.length, random)));
        }

        private long bytesToRemove(long size, DoubleSupplier random) {
            return bytes > 0 ? bytes : (long) StrictMath.pow((double) size, random.getAsDouble());
        }

        @Override
        public boolean affectsLastFileOnly() {
            return true;
        }
    }

    /** Removes half of the last record, or half of a file without records. */
    record TornTail() implements FileCorruption {
        @Override
        public void apply(RecordFile file, DoubleSupplier random, DamageListener listener) {
            if (file.last() >= file.first()) {
                listener.onDamaged(file.last(), 0);
            }
        }

        @Override
        public byte[] apply(byte[] file, DoubleSupplier random) {
            return Arrays.copyOf(file, file.length / 2);
        }

        @Override
        public boolean affectsLastFileOnly() {
            return true;
        }
    }

    /**
     * Reverts chunks of the file to an earlier state in which the file had a random shorter length.
     *
     * @param bytes the chunk size
     * @param probability the probability that each chunk is reverted
     */
    record StaleChunks(long bytes, double probability) implements FileCorruption {
        @Override
        public void apply(RecordFile file, DoubleSupplier random, DamageListener listener) {
            long size = file.size();
            long staleSize = (long) (random.getAsDouble() * size);
            long record = file.first();
            long recordStart = 0;
            for (long chunk = 0; chunk < size; chunk += bytes) {
                long from = Math.max(chunk, staleSize);
                long to = Math.min(chunk + bytes, size);
                if (random.getAsDouble() >= probability || from >= to) {
                    continue;
                }
                while (recordStart + file.size(record) <= from) {
                    recordStart += file.size(record++);
                }
                listener.onDamaged(record, (double) (from - recordStart) / file.size(record));
                if (recordStart + file.size(record) < to) {
                    listener.onDamaged(record + 1, 0);
                }
            }
        }
    }

    /**
     * Writes the most recent records to the positions of randomly chosen records. Both the misplaced and the
     * overwritten records become unreadable.
     */
    record MisdirectedWrites(int writes) implements FileCorruption {
        @Override
        public void apply(RecordFile file, DoubleSupplier random, DamageListener listener) {
            long count = file.last() - file.first() + 1;
            for (int i = 0; i < Math.min(writes, count); i++) {
                listener.onDamaged(file.last() - i, 0);
                listener.onDamaged(file.first() + (long) (random.getAsDouble() * count), 0);
            }
        }
    }
}
