package wavetank.core.raft;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The commit that came with each entry of a log, by slot: how far it lies below the index before the entry. That is how many append entries were in flight,
 * so one byte each does, mostly; more are taken when they are needed. Null stands for entries that all came one by one, at a distance of 0.
 */
final class CarriedCommits {
    /** By digit of base 256, the lowest first, and by slot. */
    private byte[][] digits;

    private CarriedCommits(byte[][] digits) {
        this.digits = digits;
    }

    static long distance(@Nullable CarriedCommits commits, int slot) {
        return commits == null ? 0 : commits.at(slot);
    }

    /** Those commits, of so many slots, with that distance put into one. */
    static @Nullable CarriedCommits with(@Nullable CarriedCommits commits, int slots, int slot, long distance) {
        CarriedCommits all = commits == null && distance != 0 ? new CarriedCommits(new byte[1][slots]) : commits;
        if (all != null) {
            all.put(slot, distance);
        }
        return all;
    }

    private long at(int slot) {
        long distance = 0;
        for (int digit = 0; digit < digits.length; digit++) {
            distance |= Byte.toUnsignedLong(digits[digit][slot]) << digit * Byte.SIZE;
        }
        return distance;
    }

    private void put(int slot, long distance) {
        long rest = distance;
        for (int digit = 0; digit < digits.length || rest != 0; digit++) {
            if (digit == digits.length) {
                digits = Arrays.copyOf(digits, digit + 1);
                digits[digit] = new byte[digits[0].length];
            }
            digits[digit][slot] = (byte) rest;
            rest >>>= Byte.SIZE;
        }
    }

    /** The first {@code dropped} are gone, and the {@code kept} behind them move up. */
    void dropFirst(int dropped, int kept) {
        for (byte[] bySlot : digits) {
            System.arraycopy(bySlot, dropped, bySlot, 0, kept);
        }
    }

    /** A copy with so many slots. */
    CarriedCommits resized(int slots) {
        byte[][] copy = new byte[digits.length][];
        Arrays.setAll(copy, digit -> Arrays.copyOf(digits[digit], slots));
        return new CarriedCommits(copy);
    }
}
