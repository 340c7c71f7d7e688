package wavetank.sim.natscli.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A block of labeled values with aligned colons (the natscli v0.4.0 {@code columns} package). Rows, section titles and
 * plain lines appear in insertion order.
 */
public final class ColumnBlock {
    private enum Kind {
        ROW,
        SECTION,
        LINE
    }

    private record Item(Kind kind, String label, String value, int indent) {}

    private final String heading;
    private final List<Item> items = new ArrayList<>();
    private int indent;

    /** Creates a block. An empty heading is omitted. */
    public ColumnBlock(String heading) {
        this.heading = heading;
    }

    /** Adds a row. An empty label continues the previous row. */
    public ColumnBlock row(String label, String value) {
        items.add(new Item(Kind.ROW, label, value, indent));
        return this;
    }

    public ColumnBlock rowIf(boolean condition, String label, String value) {
        return condition ? row(label, value) : this;
    }

    public ColumnBlock rowIfNotEmpty(String label, String value) {
        return rowIf(!value.isEmpty(), label, value);
    }

    public ColumnBlock section(String title) {
        items.add(new Item(Kind.SECTION, title, "", indent));
        return this;
    }

    public ColumnBlock line(String text) {
        items.add(new Item(Kind.LINE, text, "", indent));
        return this;
    }

    /** Sets the indentation, in columns, of the items added later. */
    public ColumnBlock indent(int columns) {
        indent = columns;
        return this;
    }

    /**
     * Adds a blank line unless the block is empty. If a section title follows, it does not add its own blank line,
     * except in Markdown.
     */
    public ColumnBlock blankLine() {
        return items.isEmpty() ? this : line("");
    }

    /** Renders the block, ending with a newline. */
    public String render(ReportContext context) {
        if (context.format() == TableFormat.LLM) {
            return renderMarkdown();
        }
        StringBuilder out = new StringBuilder();
        if (!heading.isEmpty()) {
            out.append(heading).append("\n\n");
        }
        String colon = context.isTerminal() ? context.scheme().colorize(":") : ":";
        int labelWidth = maxLabelWidth();
        Item previous = null;
        for (Item item : items) {
            if (item.kind() == Kind.ROW) {
                appendRow(out, item, labelWidth, colon);
            } else if (item.kind() == Kind.SECTION) {
                appendSection(out, item, previous);
            } else if (previous == null
                    || previous.kind() != Kind.SECTION
                    || !item.label().isEmpty()) {
                out.append(item.label()).append('\n');
            }
            previous = item;
        }
        return out.toString();
    }

    private String renderMarkdown() {
        StringBuilder out = new StringBuilder();
        if (!heading.isEmpty()) {
            out.append("# ").append(heading).append("\n\n");
        }
        Item previous = null;
        for (Item item : items) {
            if (item.kind() == Kind.ROW) {
                out.append(item.label().isEmpty() ? "- " : "- **" + item.label() + ":** ")
                        .append(item.value())
                        .append('\n');
            } else if (item.kind() == Kind.SECTION) {
                out.append(previous == null || previous.kind() == Kind.SECTION ? "## " : "\n## ")
                        .append(item.label())
                        .append("\n\n");
            } else {
                out.append(item.label()).append('\n');
            }
            previous = item;
        }
        return out.toString();
    }

    private static void appendRow(StringBuilder out, Item item, int labelWidth, String colon) {
        out.append(" ".repeat(item.indent() + labelWidth - utf8Length(item.label()) + 2))
                .append(item.label())
                .append(item.label().isEmpty() ? " " : colon)
                .append(' ')
                .append(item.value())
                .append('\n');
    }

    private static void appendSection(StringBuilder out, Item item, @Nullable Item previous) {
        out.append(needsBlankLineAfter(previous) ? "\n" : "")
                .append(" ".repeat(item.indent()))
                .append(item.label())
                .append(item.label().endsWith(":") ? "\n\n" : ":\n\n");
    }

    /** Returns whether a section title after this item needs a blank line before it. */
    private static boolean needsBlankLineAfter(@Nullable Item previous) {
        return previous != null
                && previous.kind() != Kind.SECTION
                && !(previous.kind() == Kind.LINE && previous.label().isEmpty());
    }

    private int maxLabelWidth() {
        int labelWidth = 0;
        for (Item item : items) {
            if (item.kind() == Kind.ROW) {
                labelWidth = Math.max(labelWidth, utf8Length(item.label()));
            }
        }
        return labelWidth;
    }

    /** Measures a label in bytes, as the real CLI does. */
    private static int utf8Length(String label) {
        return label.getBytes(StandardCharsets.UTF_8).length;
    }
}
