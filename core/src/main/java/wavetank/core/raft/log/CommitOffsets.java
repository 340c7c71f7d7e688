package wavetank.core.raft.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Compact storage for the commit index that was sent with each log entry.
 *
 * <p>There is one slot per log entry. It holds the offset {@code index - 1 - commit}, which is the number of earlier
 * entries that were still uncommitted. One byte per slot is usually enough; more are allocated on demand. Callers use
 * null instead of an instance while all offsets are 0.
 */
final class CommitOffsets {
    /** Indexed by base-256 digit (least significant first), then by slot. */
    private byte[][] digits;

    private CommitOffsets(byte[][] digits) {
        this.digits = digits;
    }

    static long offset(@Nullable CommitOffsets offsets, int slot) {
        return offsets == null ? 0 : offsets.get(slot);
    }

    /** Sets the offset of one slot and returns the instance to use from now on, allocating it if necessary. */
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

    /** Removes the first {@code dropped} slots and moves the following {@code kept} slots to the front. */
    void dropFirst(int dropped, int kept) {
        for (byte[] bySlot : digits) {
            System.arraycopy(bySlot, dropped, bySlot, 0, kept);
        }
    }

    /** Returns a copy with the given number of slots. */
    CommitOffsets resized(int slots) {
        byte[][] copy = new byte[digits.length][];
        Arrays.setAll(copy, digit -> Arrays.copyOf(digits[digit], slots));
        return new CommitOffsets(copy);
    }
}
