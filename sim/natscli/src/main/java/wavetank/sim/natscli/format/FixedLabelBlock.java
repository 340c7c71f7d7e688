package wavetank.sim.natscli.format;

/** A block of labeled values in the layout of the older CLI versions, with labels right-aligned to a fixed width. */
public final class FixedLabelBlock {
    private final StringBuilder out = new StringBuilder();
    private int labelWidth;

    /**
     * Creates a block.
     *
     * @param labelWidth label width in columns, excluding the colon
     */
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
