package wavetank.sim.natscli.format;

import it.unimi.dsi.fastutil.booleans.BooleanArrayList;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jline.utils.AttributedString;
import wavetank.sim.natscli.format.TextTable.Cell;
import wavetank.sim.natscli.format.TextTable.Row;

/**
 * Table renderer of natscli v0.4.0 (go-pretty v6, rounded style). Numeric columns are right-aligned, and lines are
 * truncated to the terminal width. {@link PlainTableRenderer} renders the formats without borders.
 */
final class ModernTableRenderer {
    private static final String TRUNCATION_MARK = " ≈";

    private final TextTable table;
    private final ReportContext context;
    private final BoxStyle box;
    private final int[] widths;
    private final boolean[] rightAligned;
    private final StringBuilder out = new StringBuilder();

    private ModernTableRenderer(TextTable table, ReportContext context) {
        this.table = table;
        this.context = context;
        this.box = context.isTerminal() && context.scheme() == ColorScheme.DOUBLE ? BoxStyle.DOUBLE : BoxStyle.ROUNDED;
        this.widths = new int[table.columns()];
        this.rightAligned = numericColumns(table);
    }

    /** Renders a table, ending with a newline. */
    static String render(TextTable table, ReportContext context) {
        return context.format() == TableFormat.BOXES
                ? new ModernTableRenderer(table, context).draw()
                : PlainTableRenderer.render(table, context.format());
    }

    /** Returns, for each column, whether all its data cells are numeric. A column without data counts as numeric. */
    static boolean[] numericColumns(TextTable table) {
        boolean[] numeric = new boolean[table.columns()];
        Arrays.fill(numeric, true);
        for (Row row : table.rows()) {
            for (int column = 0; column < row.cells().size(); column++) {
                numeric[column] &= row.cells().get(column).numeric();
            }
        }
        return numeric;
    }

    private String draw() {
        measureColumns();
        if (table.title().isEmpty()) {
            appendRule(box.top());
        } else {
            appendTitle();
            appendRule(box.belowTitle());
        }
        if (!table.header().isEmpty()) {
            appendCells(toCells(table.header()));
            appendRule(box.middle());
        }
        appendRows();
        if (!table.footer().isEmpty()) {
            appendRule(box.middle());
            appendCells(table.footer());
        }
        appendRule(box.bottom());
        return out.toString();
    }

    /** Appends the data rows and separators. A separator that follows the last data row is omitted. */
    private void appendRows() {
        boolean separatorPending = false;
        for (Row row : table.rows()) {
            if (row.isSeparator()) {
                separatorPending = true;
                continue;
            }
            if (separatorPending) {
                appendRule(box.middle());
                separatorPending = false;
            }
            appendCells(row.cells());
        }
    }

    private void measureColumns() {
        widenColumnsToFit(toCells(table.header()));
        for (Row row : table.rows()) {
            widenColumnsToFit(row.cells());
        }
        widenColumnsToFit(table.footer());
    }

    private void widenColumnsToFit(List<Cell> cells) {
        for (int column = 0; column < cells.size(); column++) {
            for (String line : lines(cells.get(column))) {
                widths[column] = Math.max(widths[column], TextTable.displayWidth(line));
            }
        }
    }

    private int width() {
        int width = 1;
        for (int columnWidth : widths) {
            width += columnWidth + 3;
        }
        return width;
    }

    private void appendTitle() {
        int width = context.isTerminal() ? Math.min(width(), context.terminalWidth()) : width();
        int availableWidth = Math.max(1, width - 4);
        String line = box.horizontal().repeat(availableWidth + 2);
        appendUntruncated(
                colorize(box.top().left()) + colorize(line) + colorize(box.top().right()));
        for (String piece : wrapTitle(table.title(), availableWidth)) {
            int padding = availableWidth - TextTable.displayWidth(piece);
            int rightPadding = padding / 2;
            appendUntruncated(colorize(box.vertical()) + " " + " ".repeat(padding - rightPadding) + piece
                    + " ".repeat(rightPadding) + " " + colorize(box.vertical()));
        }
    }

    /** Splits a title into lines that fit, without regard to word boundaries. */
    private static List<String> wrapTitle(String title, int availableWidth) {
        List<String> pieces = new ArrayList<>();
        String remainingTitle = title.strip();
        while (TextTable.displayWidth(remainingTitle) > availableWidth) {
            String piece = truncate(remainingTitle, availableWidth);
            pieces.add(piece.strip());
            remainingTitle =
                    remainingTitle.substring(Math.max(1, piece.length())).strip();
        }
        pieces.add(remainingTitle);
        return pieces;
    }

    /** Returns the longest prefix that fits into the given number of columns, without escape sequences. */
    private static String truncate(String text, int columns) {
        return AttributedString.fromAnsi(text).columnSubSequence(0, columns).toString();
    }

    private void appendCells(List<Cell> cells) {
        List<List<String>> lines = new ArrayList<>();
        int height = 1;
        for (Cell cell : cells) {
            List<String> cellLines = lines(cell);
            lines.add(cellLines);
            height = Math.max(height, cellLines.size());
        }
        for (int line = 0; line < height; line++) {
            appendLine(lines, line);
        }
    }

    /**
     * Appends one output line of a row.
     *
     * @param cells the lines of each cell
     * @param lineIndex index of the line
     */
    private void appendLine(List<List<String>> cells, int lineIndex) {
        LineBuilder text = new LineBuilder();
        for (int column = 0; column < widths.length; column++) {
            boolean isEmpty =
                    column >= cells.size() || lineIndex >= cells.get(column).size();
            String content = isEmpty ? "" : cells.get(column).get(lineIndex);
            String padding = " ".repeat(widths[column] - TextTable.displayWidth(content));
            text.border(box.vertical());
            text.text(" " + (rightAligned[column] ? padding + content : content + padding) + " ", widths[column] + 2);
        }
        text.border(box.vertical());
        text.flush();
    }

    private void appendRule(BoxStyle.Joints joints) {
        LineBuilder text = new LineBuilder();
        for (int column = 0; column < widths.length; column++) {
            text.border(column == 0 ? joints.left() : joints.crossing());
            text.border(box.horizontal().repeat(widths[column] + 2));
        }
        text.border(joints.right());
        text.flush();
    }

    private static List<Cell> toCells(List<String> texts) {
        List<Cell> cells = new ArrayList<>();
        for (String text : texts) {
            cells.add(new Cell(text, false));
        }
        return cells;
    }

    private static List<String> lines(Cell cell) {
        String text = cell.text().replace("\t", "    ");
        return text.indexOf('\n') < 0 ? List.of(text) : List.of(text.split("\n", -1));
    }

    private String colorize(String border) {
        return context.isTerminal() ? context.scheme().colorize(border) : border;
    }

    private void appendUntruncated(String line) {
        out.append(line).append('\n');
    }

    /** Builder of one output line. Pieces beyond the terminal width lose their text but keep their color codes. */
    private final class LineBuilder {
        private final List<String> pieces = new ArrayList<>();
        private final IntArrayList pieceWidths = new IntArrayList();
        private final BooleanArrayList borders = new BooleanArrayList();
        private int width;

        void border(String piece) {
            add(piece, TextTable.displayWidth(piece), true);
        }

        void text(String piece, int columns) {
            add(piece, columns, false);
        }

        private void add(String piece, int columns, boolean border) {
            pieces.add(piece);
            pieceWidths.add(columns);
            borders.add(border);
            width += columns;
        }

        void flush() {
            boolean truncated = context.isTerminal() && width > context.terminalWidth();
            int availableWidth = truncated ? context.terminalWidth() - TextTable.displayWidth(TRUNCATION_MARK) : width;
            for (int index = 0; index < pieces.size(); index++) {
                String piece = pieces.get(index);
                int columns = pieceWidths.getInt(index);
                String visibleText = columns <= availableWidth ? piece : truncate(piece, availableWidth);
                out.append(borders.getBoolean(index) ? colorize(visibleText) : visibleText);
                availableWidth = Math.max(0, availableWidth - columns);
            }
            out.append(truncated ? TRUNCATION_MARK : "").append('\n');
        }
    }
}
