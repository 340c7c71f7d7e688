package wavetank.sim.natscli.expr;

import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** An expression that is true or false of a row. */
public final class FilterExpression {
    private final String source;
    private final Node root;

    private FilterExpression(String source, Node root) {
        this.source = source;
        this.root = root;
    }

    /** What a part of an expression gives. */
    @FunctionalInterface
    interface Node {
        Object evaluate(Scope scope);
    }

    /** What an expression can speak of; {@code item}: what {@code #} stands for. */
    record Scope(Map<String, Object> variables, Instant now, Object item) {
        Scope withItem(Object other) {
            return new Scope(variables, now, other);
        }
    }

    /**
     * Reads it.
     *
     * @param variables of which it may speak
     * @throws ExpressionException when it is none, or speaks of something else
     */
    public static FilterExpression parse(String source, Set<String> variables) {
        return new FilterExpression(source, new ExpressionParser(source, variables).parse());
    }

    /** One that may speak of anything; what is not there is nil. */
    public static FilterExpression of(String source) {
        return new FilterExpression(source, new ExpressionParser(source, Set.of()).parseAllowingUnknownNames());
    }

    /**
     * Whether it holds.
     *
     * @throws ExpressionException when it makes no sense of these values
     */
    public boolean test(Map<String, Object> bindings, Instant now) {
        return toBoolean(source, root.evaluate(new Scope(bindings, now, Nil.NIL)));
    }

    /** Nothing is false. */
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
