package wavetank.sim.natscli.format;

/** The characters of a table's border. Each horizontal rule has a left end, a crossing and a right end. */
record BoxStyle(String horizontal, String vertical, Joints top, Joints middle, Joints bottom) {
    record Joints(String left, String crossing, String right) {}

    static final BoxStyle ASCII =
            new BoxStyle("-", "|", new Joints("+", "+", "+"), new Joints("+", "+", "+"), new Joints("+", "+", "+"));
    static final BoxStyle ROUNDED =
            new BoxStyle("─", "│", new Joints("╭", "┬", "╮"), new Joints("├", "┼", "┤"), new Joints("╰", "┴", "╯"));
    static final BoxStyle DOUBLE =
            new BoxStyle("═", "║", new Joints("╔", "╦", "╗"), new Joints("╠", "╬", "╣"), new Joints("╚", "╩", "╝"));

    /** Returns the joints of the rule between the title and the columns. */
    Joints belowTitle() {
        return new Joints(middle.left(), top.crossing(), middle.right());
    }
}
