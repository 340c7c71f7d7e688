package wavetank.core.raft.log;

import java.util.Arrays;

/** Runs of equal terms in a log, oldest first: the index at which each begins, and its term. */
final class TermRuns {
    private static final int STRIDE = 2;

    private long[] runs = new long[2 * STRIDE];
    private int count;

    boolean isEmpty() {
        return count == 0;
    }

    /** Adds a run after all others. */
    void push(long start, long term) {
        if (runs.length == count * STRIDE) {
            runs = Arrays.copyOf(runs, runs.length * 2);
        }
        runs[count * STRIDE] = start;
        runs[count * STRIDE + 1] = term;
        count++;
    }

    void pop() {
        count--;
    }

    long lastStart() {
        return start(count - 1);
    }

    long lastTerm() {
        return runs[(count - 1) * STRIDE + 1];
    }

    private long start(int run) {
        return runs[run * STRIDE];
    }

    /** The term at an index in one of them. */
    long termAt(long index) {
        for (int run = count - 1; run >= 0; run--) {
            if (start(run) <= index) {
                return runs[run * STRIDE + 1];
            }
        }
        throw new AssertionError("no term run holds index " + index);
    }

    /** Forgets those that end below {@code index}. {@code next}: where the run after all of them begins. */
    void dropBefore(long index, long next) {
        int dropped = 0;
        while (dropped < count && (dropped + 1 < count ? start(dropped + 1) : next) <= index) {
            dropped++;
        }
        if (dropped > 0) {
            System.arraycopy(runs, dropped * STRIDE, runs, 0, (count - dropped) * STRIDE);
            count -= dropped;
        }
    }

    void clear() {
        count = 0;
    }

    TermRuns copy() {
        TermRuns copy = new TermRuns();
        copy.runs = runs.clone();
        copy.count = count;
        return copy;
    }
}
