package wavetank.sim.natscli.format;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import wavetank.sim.natscli.format.TextTable.Cell;
import wavetank.sim.natscli.format.TextTable.Row;

/** Table renderer for the Markdown, CSV and TSV values of {@code NATS_TABLE_FORMAT}. */
final class PlainTableRenderer {
    private PlainTableRenderer() {}

    /** Renders a table, ending with a newline. */
    static String render(TextTable table, TableFormat format) {
        return switch (format) {
            case MARKDOWN, LLM -> renderMarkdown(table);
            case CSV -> renderDelimited(table, ",", PlainTableRenderer::quoteCsv);
            case TSV -> renderDelimited(table, "\t", UnaryOperator.identity());
            default -> throw new IllegalArgumentException("not a plain format: " + format);
        };
    }

    private static String renderMarkdown(TextTable table) {
        StringBuilder out = new StringBuilder();
        if (!table.title().isEmpty()) {
            out.append("# ").append(table.title()).append('\n');
        }
        if (!table.header().isEmpty()) {
            markdownRow(out, table, table.header());
            markdownRule(out, table);
        }
        for (List<String> texts : bodyRows(table)) {
            markdownRow(out, table, texts);
        }
        return out.toString();
    }

    private static void markdownRow(StringBuilder out, TextTable table, List<String> texts) {
        out.append('|');
        for (int column = 0; column < table.columns(); column++) {
            String text = column < texts.size() ? texts.get(column) : "";
            out.append(' ')
                    .append(text.replace("|", "\\|").replace("\n", "<br/>"))
                    .append(" |");
        }
        out.append('\n');
    }

    private static void markdownRule(StringBuilder out, TextTable table) {
        out.append('|');
        for (boolean number : ModernTableRenderer.numericColumns(table)) {
            out.append(number ? " ---:|" : " --- |");
        }
        out.append('\n');
    }

    private static String renderDelimited(TextTable table, String separator, UnaryOperator<String> escape) {
        StringBuilder out = new StringBuilder();
        if (!table.title().isEmpty()) {
            out.append(table.title()).append('\n');
        }
        List<List<String>> lines = new ArrayList<>();
        if (!table.header().isEmpty()) {
            lines.add(table.header());
        }
        lines.addAll(bodyRows(table));
        for (List<String> texts : lines) {
            List<String> fields = new ArrayList<>();
            for (int column = 0; column < table.columns(); column++) {
                fields.add(column < texts.size() ? escape.apply(texts.get(column)) : "");
            }
            out.append(trimLine(String.join(separator, fields), separator)).append('\n');
        }
        return out.toString();
    }

    /** Strips trailing whitespace from TSV lines. */
    private static String trimLine(String line, String separator) {
        return separator.equals("\t") ? line.stripTrailing() : line;
    }

    /** Escapes commas and quotes with a backslash, and quotes the field if it contains any (go-pretty). */
    private static String quoteCsv(String text) {
        String escaped = text.replace(",", "\\,").replace("\"", "\\\"");
        return escaped.equals(text) ? text : '"' + escaped + '"';
    }

    private static List<List<String>> bodyRows(TextTable table) {
        List<List<String>> rows = new ArrayList<>();
        for (Row row : table.rows()) {
            if (!row.isSeparator()) {
                rows.add(texts(row.cells()));
            }
        }
        if (!table.footer().isEmpty()) {
            rows.add(texts(table.footer()));
        }
        return rows;
    }

    private static List<String> texts(List<Cell> cells) {
        List<String> texts = new ArrayList<>();
        for (Cell cell : cells) {
            texts.add(cell.text());
        }
        return texts;
    }
}
