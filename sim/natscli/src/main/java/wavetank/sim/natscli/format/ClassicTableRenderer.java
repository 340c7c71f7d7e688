package wavetank.sim.natscli.format;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.natscli.format.TextTable.Cell;
import wavetank.sim.natscli.format.TextTable.Row;

/**
 * Table renderer of the older CLI versions (xlab/tablewriter). All cells are left-aligned, and the footer is an
 * ordinary row below a separator. Borders are ASCII up to natscli 0.0.23 and rounded from 0.0.24.
 */
final class ClassicTableRenderer {
    private final TextTable table;
    private final BoxStyle box;
    private final int[] widths;
    private final StringBuilder out = new StringBuilder();

    private ClassicTableRenderer(TextTable table, BoxStyle box) {
        this.table = table;
        this.box = box;
        this.widths = new int[table.columns()];
    }

    /** Renders a table, ending with a newline. */
    static String render(TextTable table, CliStyle style) {
        return new ClassicTableRenderer(table, style.isAscii() ? BoxStyle.ASCII : BoxStyle.ROUNDED).draw();
    }

    private String draw() {
        measure();
        if (table.title().isEmpty()) {
            appendRule(box.top());
        } else {
            appendRule(
                    new BoxStyle.Joints(
                            box.top().left(), box.horizontal(), box.top().right()),
                    horizontalLine());
            appendTitle();
            appendRule(box.belowTitle());
        }
        if (!table.header().isEmpty()) {
            appendCells(table.header());
            appendRule(box.middle());
        }
        for (Row row : table.rows()) {
            if (row.isSeparator()) {
                appendRule(box.middle());
            } else {
                appendCells(texts(row.cells()));
            }
        }
        if (!table.footer().isEmpty()) {
            appendRule(box.middle());
            appendCells(texts(table.footer()));
        }
        appendRule(box.bottom());
        return out.toString();
    }

    private void measure() {
        widen(table.header());
        for (Row row : table.rows()) {
            widen(texts(row.cells()));
        }
        widen(texts(table.footer()));
        int extraTitleWidth = TextTable.displayWidth(table.title()) + 2 - innerWidth();
        if (extraTitleWidth > 0 && !table.title().isEmpty()) {
            widths[widths.length - 1] += extraTitleWidth;
        }
    }

    private void widen(List<String> texts) {
        for (int column = 0; column < texts.size(); column++) {
            widths[column] = Math.max(widths[column], TextTable.displayWidth(texts.get(column)));
        }
    }

    /** Returns the width between the outer borders. */
    private int innerWidth() {
        int width = widths.length - 1;
        for (int columnWidth : widths) {
            width += columnWidth + 2;
        }
        return width;
    }

    private String horizontalLine() {
        return box.horizontal().repeat(innerWidth());
    }

    /** Appends the centered title. If the padding is odd, the extra space goes to the right. */
    private void appendTitle() {
        int padding = innerWidth() - TextTable.displayWidth(table.title());
        int leftPadding = padding / 2;
        out.append(box.vertical())
                .append(" ".repeat(leftPadding))
                .append(table.title())
                .append(" ".repeat(padding - leftPadding))
                .append(box.vertical())
                .append('\n');
    }

    private void appendCells(List<String> texts) {
        for (int column = 0; column < widths.length; column++) {
            String text = column < texts.size() ? texts.get(column) : "";
            out.append(box.vertical())
                    .append(' ')
                    .append(text)
                    .append(" ".repeat(widths[column] - TextTable.displayWidth(text) + 1));
        }
        out.append(box.vertical()).append('\n');
    }

    private void appendRule(BoxStyle.Joints joints) {
        StringBuilder middle = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            middle.append(column == 0 ? "" : joints.crossing())
                    .append(box.horizontal().repeat(widths[column] + 2));
        }
        appendRule(joints, middle.toString());
    }

    private void appendRule(BoxStyle.Joints joints, String middle) {
        out.append(joints.left()).append(middle).append(joints.right()).append('\n');
    }

    private static List<String> texts(List<Cell> cells) {
        List<String> texts = new ArrayList<>();
        for (Cell cell : cells) {
            texts.add(cell.text());
        }
        return texts;
    }
}
