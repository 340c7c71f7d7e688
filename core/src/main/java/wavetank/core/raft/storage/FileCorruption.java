package wavetank.core.raft.storage;

import java.util.Arrays;
import java.util.function.DoubleSupplier;

/**
 * What a disk does to a file, besides losing what was not synced (fault model, section 4.5). Nobody notices before the file is read again. Chance comes as numbers
 * in [0, 1), another one at each call.
 */
public sealed interface FileCorruption {
    /** A file that holds one record after the other. */
    interface RecordFile {
        long first();

        /** {@code first() − 1} when there are none. */
        long last();

        /** Bytes that the record takes; 0: it has been removed. */
        long size(long record);

        /** Bytes of all of them. */
        default long size() {
            long sum = 0;
            for (long record = first(); record <= last(); record++) {
                sum += size(record);
            }
            return sum;
        }
    }

    /** Is told of records that cannot be read any more. */
    interface DamageListener {
        /** {@code position}: where in the record the damage begins, in [0, 1). */
        void onDamaged(long record, double position);
    }

    /** Tells which records it hits; of those behind each other, perhaps only the first. */
    void apply(RecordFile file, DoubleSupplier random, DamageListener listener);

    /**
     * A small file without records, always written as a whole, after that.
     *
     * @throws IllegalArgumentException where only files with records can be hit in that way
     */
    default byte[] apply(byte[] file, DoubleSupplier random) {
        throw new IllegalArgumentException(this + " of a file without records");
    }

    /** Whether, of several files written one after the other, only the last one is hit. */
    default boolean affectsLastFileOnly() {
        return false;
    }

    /** {@code record}: the n-th of each file, from its end if negative; 0: any. */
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

    /** So many bytes at the end are gone; 0: any number of them, each as likely as its inverse (Zipf). */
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

    /** Half of the last record is gone. */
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

    /** Pieces of that many bytes are, each with that probability, as they were when the file was shorter; how much shorter, chance decides. */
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

    /** The last few writes went to where other records were: neither these nor what was written can be read. */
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
