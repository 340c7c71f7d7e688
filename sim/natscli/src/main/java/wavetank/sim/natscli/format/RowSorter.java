package wavetank.sim.natscli.format;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The order of rows. */
public final class RowSorter {
    private RowSorter() {}

    /** Rows that are equal stay as they are; the other way round they are reversed too, as the real tool's few ones are. */
    public static <T> void sort(List<T> rows, Comparator<? super T> order, boolean reverse) {
        rows.sort(order);
        if (reverse) {
            Collections.reverse(rows);
        }
    }
}
