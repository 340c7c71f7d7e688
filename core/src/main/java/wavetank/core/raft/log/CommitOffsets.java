package wavetank.core.raft.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The commit that came with each entry of a log, by slot: how far it lies below the index before the entry. That is how many append entries were in flight,
 * so one byte each does, mostly; more are taken when they are needed. Null stands for entries that all came one by one, at a distance of 0.
 */
final class CommitOffsets {
    /** By digit of base 256, the lowest first, and by slot. */
    private byte[][] digits;

    private CommitOffsets(byte[][] digits) {
        this.digits = digits;
    }

    static long offset(@Nullable CommitOffsets offsets, int slot) {
        return offsets == null ? 0 : offsets.get(slot);
    }

    /** Those commits, of so many slots, with that distance put into one. */
    static @Nullable CommitOffsets with(@Nullable CommitOffsets offsets, int slots, int slot, long offset) {
        CommitOffsets result = offsets == null && offset != 0 ? new CommitOffsets(new byte[1][slots]) : offsets;
        if (result != null) {
            result.put(slot, offset);
        }
        return result;
    }

    private long get(int slot) {
        long offset = 0;
        for (int digit = 0; digit < digits.length; digit++) {
            offset |= Byte.toUnsignedLong(digits[digit][slot]) << digit * Byte.SIZE;
        }
        return offset;
    }

    private void put(int slot, long offset) {
        long remaining = offset;
        for (int digit = 0; digit < digits.length || remaining != 0; digit++) {
            if (digit == digits.length) {
                digits = Arrays.copyOf(digits, digit + 1);
                digits[digit] = new byte[digits[0].length];
            }
            digits[digit][slot] = (byte) remaining;
            remaining >>>= Byte.SIZE;
        }
    }

    /** The first {@code dropped} are gone, and the {@code kept} behind them move up. */
    void dropFirst(int dropped, int kept) {
        for (byte[] bySlot : digits) {
            System.arraycopy(bySlot, dropped, bySlot, 0, kept);
        }
    }

    /** A copy with so many slots. */
    CommitOffsets resized(int slots) {
        byte[][] copy = new byte[digits.length][];
        Arrays.setAll(copy, digit -> Arrays.copyOf(digits[digit], slots));
        return new CommitOffsets(copy);
    }
}
