package wavetank.sim.natscli.expr;

/**
 * A token of an expression.
 *
 * @param text the source text, or the unescaped value of a string literal
 * @param offset start position in the source
 */
record ExpressionToken(Kind kind, String text, int offset) {
    enum Kind {
        NUMBER("Number"),
        STRING("String"),
        NAME("Identifier"),
        OPERATOR("Operator"),
        BRACKET("Bracket"),
        END("EOF");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    boolean is(String operator) {
        return (kind == Kind.OPERATOR || kind == Kind.BRACKET) && text.equals(operator);
    }

    @Override
    public String toString() {
        return kind == Kind.END ? kind.label : kind.label + "(\"" + text + "\")";
    }
}
