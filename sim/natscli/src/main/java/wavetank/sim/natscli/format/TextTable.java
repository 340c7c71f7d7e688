package wavetank.sim.natscli.format;

import java.util.ArrayList;
import java.util.List;

/**
 * What a table says, before an engine draws it: title, header, rows with separators between them, a footer of totals.
 *
 * <p>Cells are given as text, or as {@link Long}, {@link Integer} or {@link Cell} numbers; the modern engine aligns columns of
 * numbers to the right. Short rows end in empty cells.
 */
public final class TextTable {
    /** One cell. {@code number}: it was given as a number, not as a text that looks like one. */
    public record Cell(String text, boolean number) {
        static Cell of(Object value) {
            if (value instanceof Cell cell) {
                return cell;
            }
            return new Cell(value.toString(), value instanceof Long || value instanceof Integer);
        }
    }

    /** A row of cells; one without any cell is a separator. */
    record Row(List<Cell> cells) {
        boolean isSeparator() {
            return cells.isEmpty();
        }
    }

    private static final Row SEPARATOR = new Row(List.of());

    private final String title;
    private final List<String> header = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private List<Cell> footer = List.of();

    private TextTable(String title) {
        this.title = title;
    }

    /** A table with that title; an empty one is none. */
    public static TextTable titled(String title) {
        return new TextTable(title);
    }

    public TextTable header(List<String> names) {
        header.addAll(names);
        return this;
    }

    public TextTable header(String... names) {
        return header(List.of(names));
    }

    public TextTable row(Object... cellValues) {
        return row(List.of(cellValues));
    }

    public TextTable row(List<?> cellValues) {
        rows.add(new Row(cells(cellValues)));
        return this;
    }

    TextTable separator() {
        rows.add(SEPARATOR);
        return this;
    }

    public TextTable footer(Object... cellValues) {
        return footer(List.of(cellValues));
    }

    public TextTable footer(List<?> cellValues) {
        footer = cells(cellValues);
        return this;
    }

    String title() {
        return title;
    }

    List<String> header() {
        return header;
    }

    List<Row> rows() {
        return rows;
    }

    List<Cell> footer() {
        return footer;
    }

    /** Columns of the widest row. */
    int columns() {
        int columns = Math.max(header.size(), footer.size());
        for (Row row : rows) {
            columns = Math.max(columns, row.cells().size());
        }
        return columns;
    }

    /** Drawn by the engine of the style, with one line end after the last line. */
    public String render(ReportContext context) {
        return context.style().isModern()
                ? ModernTableRenderer.render(this, context)
                : ClassicTableRenderer.render(this, context.style());
    }

    private static List<Cell> cells(List<?> cellValues) {
        List<Cell> cells = new ArrayList<>();
        for (Object value : cellValues) {
            cells.add(Cell.of(value));
        }
        return cells;
    }
}
