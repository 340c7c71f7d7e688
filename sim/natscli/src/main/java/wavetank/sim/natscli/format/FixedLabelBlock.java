package wavetank.sim.natscli.format;

/** A block of the older tools: labels that end in a fixed column, sections between them, all written by hand. */
public final class FixedLabelBlock {
    private final StringBuilder out = new StringBuilder();
    private int labelWidth;

    /** {@code labelWidth}: columns that a label takes, its colon not counted. */
    public FixedLabelBlock(int labelWidth) {
        this.labelWidth = labelWidth;
    }

    public FixedLabelBlock labelWidth(int width) {
        labelWidth = width;
        return this;
    }

    public FixedLabelBlock row(String label, String value) {
        out.append(" ".repeat(Math.max(0, labelWidth - label.length())))
                .append(label)
                .append(": ")
                .append(value)
                .append('\n');
        return this;
    }

    public FixedLabelBlock rowIf(boolean condition, String label, String value) {
        return condition ? row(label, value) : this;
    }

    public FixedLabelBlock rowIfNotEmpty(String label, String value) {
        return rowIf(!value.isEmpty(), label, value);
    }

    public FixedLabelBlock line(String text) {
        out.append(text).append('\n');
        return this;
    }

    public String render() {
        return out.toString();
    }
}
