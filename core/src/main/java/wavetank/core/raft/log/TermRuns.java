package wavetank.core.raft.log;

import java.util.Arrays;

/** Run-length encoding of a log's terms: the start index and term of each run, oldest first. */
final class TermRuns {
    private static final int STRIDE = 2;

    private long[] runs = new long[2 * STRIDE];
    private int count;

    boolean isEmpty() {
        return count == 0;
    }

    /** Appends a run. */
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

    /** Returns the term at {@code index}, which a run must cover. */
    long termAt(long index) {
        for (int run = count - 1; run >= 0; run--) {
            if (start(run) <= index) {
                return runs[run * STRIDE + 1];
            }
        }
        throw new AssertionError("no term run covers index " + index);
    }

    /**
     * Drops the runs that end before {@code index}.
     *
     * @param nextRunStart the start index of the run that follows the last one stored here
     */
    void dropBefore(long index, long nextRunStart) {
        int dropped = 0;
        while (dropped < count && (dropped + 1 < count ? start(dropped + 1) : nextRunStart) <= index) {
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
