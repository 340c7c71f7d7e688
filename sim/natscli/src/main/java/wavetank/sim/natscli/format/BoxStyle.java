package wavetank.sim.natscli.format;

/** The characters of a table's frame. A line of joints is left end, crossing, right end. */
record BoxStyle(String horizontal, String vertical, Joints top, Joints middle, Joints bottom) {
    record Joints(String left, String crossing, String right) {}

    static final BoxStyle ASCII =
            new BoxStyle("-", "|", new Joints("+", "+", "+"), new Joints("+", "+", "+"), new Joints("+", "+", "+"));
    static final BoxStyle ROUNDED =
            new BoxStyle("─", "│", new Joints("╭", "┬", "╮"), new Joints("├", "┼", "┤"), new Joints("╰", "┴", "╯"));
    static final BoxStyle DOUBLE =
            new BoxStyle("═", "║", new Joints("╔", "╦", "╗"), new Joints("╠", "╬", "╣"), new Joints("╚", "╩", "╝"));

    /** Joints of the line between a title and the columns below it. */
    Joints belowTitle() {
        return new Joints(middle.left(), top.crossing(), middle.right());
    }
}
