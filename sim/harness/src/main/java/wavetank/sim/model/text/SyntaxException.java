package wavetank.sim.model.text;

/** Thrown when a string cannot be parsed. The message states what is invalid and what was expected. */
public final class SyntaxException extends RuntimeException {
    private final int offset;

    /** Creates an exception. {@code offset} is the 0-based position of the error, in UTF-16 code units. */
    public SyntaxException(int offset, String message) {
        super(message);
        this.offset = offset;
    }

    public int offset() {
        return offset;
    }

    /**
     * Returns a copy whose offset is relative to an enclosing string in which the parsed text begins at {@code start}.
     */
    public SyntaxException shiftedBy(int start) {
        return new SyntaxException(offset + start, String.valueOf(getMessage()));
    }
}
