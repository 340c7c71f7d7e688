package wavetank.sim.model;

/** A position in a source file. Line and column are 1-based. */
public record SourceLocation(int line, int column) implements Comparable<SourceLocation> {
    /** Placeholder for items that do not come from a file. */
    public static final SourceLocation UNKNOWN = new SourceLocation(1, 1);

    @Override
    public int compareTo(SourceLocation other) {
        return line == other.line ? Integer.compare(column, other.column) : Integer.compare(line, other.line);
    }
}
