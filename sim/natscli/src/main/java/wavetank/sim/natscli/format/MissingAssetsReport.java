package wavetank.sim.natscli.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Tables of the assets that a list response reports as inaccessible or offline. Only the modern style prints them. */
public final class MissingAssetsReport {
    private static final int NAME_COLUMNS = 4;

    private MissingAssetsReport() {}

    /**
     * Renders the tables, each preceded by a blank line; empty if no asset is missing.
     *
     * @param kind {@code Streams} or {@code Consumers}
     */
    public static String render(
            String kind, List<String> missing, SortedMap<String, String> offline, ReportContext context) {
        if (!context.style().isModern()) {
            return "";
        }
        StringBuilder out = new StringBuilder();
        if (!missing.isEmpty()) {
            out.append('\n').append(inaccessibleTable(kind, missing).render(context));
        }
        if (!offline.isEmpty()) {
            out.append('\n').append(offlineTable(kind, offline).render(context));
        }
        return out.toString();
    }

    /** Builds a table of the sorted names, filled column by column. */
    private static TextTable inaccessibleTable(String kind, List<String> missing) {
        List<String> names = new ArrayList<>(missing);
        Collections.sort(names);
        int height = (names.size() + NAME_COLUMNS - 1) / NAME_COLUMNS;
        TextTable table = TextTable.titled("Inaccessible " + kind);
        for (int line = 0; line < height; line++) {
            List<String> row = new ArrayList<>();
            for (int column = 0; column < NAME_COLUMNS; column++) {
                int index = column * height + line;
                row.add(index < names.size() ? names.get(index) : "");
            }
            table.row(row);
        }
        return table;
    }

    private static TextTable offlineTable(String kind, SortedMap<String, String> offline) {
        TextTable table = TextTable.titled("Offline " + kind);
        for (Map.Entry<String, String> entry : offline.entrySet()) {
            table.row(entry.getKey(), entry.getValue());
        }
        return table;
    }
}
