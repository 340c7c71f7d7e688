package wavetank.sim.report;

/** A block of the older tools: labels that end in a fixed column, sections between them, all written by hand. */
final class FixedLabelBlock {
    private final StringBuilder out = new StringBuilder();
    private int labelWidth;

    /** {@code labelWidth}: columns that a label takes, its colon not counted. */
    FixedLabelBlock(int labelWidth) {
        this.labelWidth = labelWidth;
    }

    FixedLabelBlock labelWidth(int width) {
        labelWidth = width;
        return this;
    }

    FixedLabelBlock row(String label, String value) {
        out.append(" ".repeat(Math.max(0, labelWidth - label.length())))
                .append(label)
                .append(": ")
                .append(value)
                .append('\n');
        return this;
    }

    FixedLabelBlock rowIf(boolean condition, String label, String value) {
        return condition ? row(label, value) : this;
    }

    FixedLabelBlock rowIfNotEmpty(String label, String value) {
        return rowIf(!value.isEmpty(), label, value);
    }

    FixedLabelBlock line(String text) {
        out.append(text).append('\n');
        return this;
    }

    String render() {
        return out.toString();
    }
}
