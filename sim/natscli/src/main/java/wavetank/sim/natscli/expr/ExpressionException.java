package wavetank.sim.natscli.expr;

/** Thrown for an invalid expression. The message includes the source line and a caret at the error position. */
public final class ExpressionException extends RuntimeException {
    private ExpressionException(String message) {
        super(message);
    }

    static ExpressionException at(String source, int offset, String problem) {
        int start = source.lastIndexOf('\n', offset - 1) + 1;
        long line = source.substring(0, start).lines().count() + 1;
        String text = source.substring(start).lines().findFirst().orElse("");
        int column = offset - start;
        return new ExpressionException(
                problem + " (" + line + ":" + (column + 1) + ")\n | " + text + "\n | " + ".".repeat(column) + "^");
    }
}
