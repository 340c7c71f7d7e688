package wavetank.sim.scenario;

/** Where something stands in a file; line and column count from 1. */
public record SourceLocation(int line, int column) implements Comparable<SourceLocation> {
    /** For what no file says. */
    public static final SourceLocation UNKNOWN = new SourceLocation(1, 1);

    @Override
    public int compareTo(SourceLocation other) {
        return line == other.line ? Integer.compare(column, other.column) : Integer.compare(line, other.line);
    }
}
