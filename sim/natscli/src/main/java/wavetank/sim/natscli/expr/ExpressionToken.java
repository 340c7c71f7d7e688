package wavetank.sim.natscli.expr;

/**
 * One word of an expression.
 *
 * @param text as written; of a string what it stands for
 * @param offset where it begins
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
