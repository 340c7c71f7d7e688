package wavetank.sim.natscli.format;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Sorting of table rows. */
public final class RowSorter {
    private RowSorter() {}

    /** Sorts stably and then optionally reverses the list, ties included. This matches the real CLI on short lists. */
    public static <T> void sort(List<T> rows, Comparator<? super T> order, boolean reverse) {
        rows.sort(order);
        if (reverse) {
            Collections.reverse(rows);
        }
    }
}
