package wavetank.sim.natscli.format;

import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.WCWidth;

/**
 * The content of a table, independent of its rendering: a title, a header, rows with optional separators, and a footer.
 *
 * <p>A cell value is a string, a {@link Long}, an {@link Integer} or a {@link Cell}. The modern style right-aligns
 * numeric columns. Short rows are padded with empty cells.
 */
public final class TextTable {
    /**
     * One cell.
     *
     * @param numeric whether the value was a number rather than a string
     */
    public record Cell(String text, boolean numeric) {
        static Cell of(Object value) {
            if (value instanceof Cell cell) {
                return cell;
            }
            return new Cell(value.toString(), value instanceof Long || value instanceof Integer);
        }
    }

    /** A row of cells. A row without cells is a separator. */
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

    /** Creates a table. An empty title is omitted. */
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

    /** Returns the number of cells in the widest row. */
    int columns() {
        int columns = Math.max(header.size(), footer.size());
        for (Row row : rows) {
            columns = Math.max(columns, row.cells().size());
        }
        return columns;
    }

    /** Renders the table in the context's style, ending with a newline. */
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

    /**
     * Returns the number of terminal columns that a string takes. Escape sequences and control characters take none.
     */
    static int displayWidth(String text) {
        String visible = text.indexOf('\u001b') < 0 ? text : AttributedString.stripAnsi(text);
        int columns = 0;
        for (int i = 0; i < visible.length(); ) {
            int codePoint = visible.codePointAt(i);
            columns += codePoint >= ' ' && codePoint <= '~' ? 1 : Math.max(0, WCWidth.wcwidth(codePoint));
            i += Character.charCount(codePoint);
        }
        return columns;
    }
}
