package wavetank.sim.natscli.expr;

import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** A parsed boolean expression that filters streams, consumers or connections. */
public final class FilterExpression {
    private final String source;
    private final Node root;

    private FilterExpression(String source, Node root) {
        this.source = source;
        this.root = root;
    }

    /** A node of the syntax tree. */
    @FunctionalInterface
    interface Node {
        Object evaluate(Scope scope);
    }

    /**
     * The evaluation context.
     *
     * @param item the current list element, written {@code #}
     */
    record Scope(Map<String, Object> variables, Instant now, Object item) {
        Scope withItem(Object other) {
            return new Scope(variables, now, other);
        }
    }

    /**
     * Parses an expression.
     *
     * @param variables the variables that it may use
     * @throws ExpressionException if the syntax is invalid or a variable is unknown
     */
    public static FilterExpression parse(String source, Set<String> variables) {
        return new FilterExpression(source, new ExpressionParser(source, variables).parse());
    }

    /** Parses an expression that may use any variable. Unknown variables evaluate to nil. */
    public static FilterExpression parseAllowingUnknownNames(String source) {
        return new FilterExpression(source, new ExpressionParser(source, Set.of()).parseAllowingUnknownNames());
    }

    /**
     * Evaluates the expression.
     *
     * @throws ExpressionException on a type error or another evaluation error
     */
    public boolean test(Map<String, Object> bindings, Instant now) {
        return toBoolean(source, root.evaluate(new Scope(bindings, now, Nil.NIL)));
    }

    /** Converts a value to a boolean; nil is false. */
    static boolean toBoolean(String source, Object value) {
        if (value instanceof Boolean bool) {
            return bool;
        }
        if (value == Nil.NIL) {
            return false;
        }
        throw ExpressionException.at(source, 0, "invalid operation: bool(" + BinaryOperators.typeOf(value) + ")");
    }
}
