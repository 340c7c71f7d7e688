package wavetank.sim.natscli.expr;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.LongStream;

/**
 * The binary operators of the expression language. Operands are Long, Double, Boolean, String, List, Map,
 * {@link StructValue}, Instant, Duration or {@link Nil}.
 */
final class BinaryOperators {
    private static final long MAX_RANGE_SIZE = 1_000_000;

    private BinaryOperators() {}

    /** An evaluation error without a source position. The parser adds the position. */
    static final class EvaluationException extends Exception {
        EvaluationException(String message) {
            super(message);
        }
    }

    static Object apply(String operator, Object a, Object b) throws EvaluationException {
        return switch (operator) {
            case "==" -> areEqual(a, b);
            case "!=" -> !areEqual(a, b);
            case "<", "<=", ">", ">=" -> compare(operator, a, b);
            case "in" -> isIn(a, b);
            case "matches", "contains", "startsWith", "endsWith" -> applyStringOperator(operator, a, b);
            case ".." -> range(a, b);
            default -> arithmetic(operator, a, b);
        };
    }

    static boolean areEqual(Object a, Object b) {
        if (a instanceof Double || b instanceof Double) {
            return a instanceof Number x && b instanceof Number y && x.doubleValue() == y.doubleValue();
        }
        if (a instanceof List<?> x && b instanceof List<?> y) {
            return x.size() == y.size()
                    && LongStream.range(0, x.size()).allMatch(i -> areEqual(x.get((int) i), y.get((int) i)));
        }
        return a.equals(b);
    }

    private static boolean compare(String operator, Object a, Object b) throws EvaluationException {
        int order;
        if (a instanceof Long x && b instanceof Long y) {
            order = x.compareTo(y);
        } else if (a instanceof Number x && b instanceof Number y) {
            order = Double.compare(x.doubleValue(), y.doubleValue());
        } else if (a instanceof String x && b instanceof String y) {
            order = x.compareTo(y);
        } else if (a instanceof Instant x && b instanceof Instant y) {
            order = x.compareTo(y);
        } else if (a instanceof Duration x && b instanceof Duration y) {
            order = x.compareTo(y);
        } else {
            throw typeMismatch(operator, a, b);
        }
        return switch (operator) {
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            default -> order >= 0;
        };
    }

    private static boolean isIn(Object a, Object b) throws EvaluationException {
        if (b instanceof List<?> items) {
            return items.stream().anyMatch(item -> areEqual(a, item));
        }
        if (b instanceof Map<?, ?> map) {
            return map.containsKey(a);
        }
        if (b == Nil.NIL) {
            return false;
        }
        throw typeMismatch("in", a, b);
    }

    private static boolean applyStringOperator(String operator, Object a, Object b) throws EvaluationException {
        if (!(a instanceof String text && b instanceof String part)) {
            throw typeMismatch(operator, a, b);
        }
        return switch (operator) {
            case "contains" -> text.contains(part);
            case "startsWith" -> text.startsWith(part);
            case "endsWith" -> text.endsWith(part);
            default -> compilePattern(part).matcher(text).find();
        };
    }

    private static Pattern compilePattern(String text) throws EvaluationException {
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new EvaluationException("error parsing regexp: " + e.getDescription() + ": `" + text + "`");
        }
    }

    private static Object range(Object a, Object b) throws EvaluationException {
        if (!(a instanceof Long from && b instanceof Long to)) {
            throw typeMismatch("..", a, b);
        }
        if (to - from > MAX_RANGE_SIZE) {
            throw new EvaluationException("memory budget exceeded");
        }
        return LongStream.rangeClosed(from, to).boxed().toList();
    }

    private static Object arithmetic(String operator, Object a, Object b) throws EvaluationException {
        if (a instanceof Long x
                && b instanceof Long y
                && List.of("+", "-", "*", "%").contains(operator)) {
            return integerArithmetic(operator, x, y);
        }
        if (a instanceof Number x && b instanceof Number y && !operator.equals("%")) {
            return floatArithmetic(operator, x.doubleValue(), y.doubleValue());
        }
        return addOrSubtract(operator, a, b);
    }

    private static long integerArithmetic(String operator, long x, long y) throws EvaluationException {
        if (operator.equals("%") && y == 0) {
            throw new EvaluationException("integer divide by zero");
        }
        return switch (operator) {
            case "+" -> x + y;
            case "-" -> x - y;
            case "*" -> x * y;
            default -> x % y;
        };
    }

    private static double floatArithmetic(String operator, double x, double y) {
        return switch (operator) {
            case "+" -> x + y;
            case "-" -> x - y;
            case "*" -> x * y;
            case "/" -> x / y;
            default -> Math.pow(x, y);
        };
    }

    private static Object addOrSubtract(String operator, Object a, Object b) throws EvaluationException {
        boolean plus = operator.equals("+");
        boolean minus = operator.equals("-");
        if (plus && a instanceof String x && b instanceof String y) {
            return x + y;
        } else if (minus && a instanceof Instant x && b instanceof Instant y) {
            return Duration.between(y, x);
        } else if (a instanceof Instant x && b instanceof Duration y && (plus || minus)) {
            return plus ? x.plus(y) : x.minus(y);
        } else if (a instanceof Duration x && b instanceof Duration y && (plus || minus)) {
            return plus ? x.plus(y) : x.minus(y);
        }
        throw typeMismatch(operator, a, b);
    }

    private static EvaluationException typeMismatch(String operator, Object a, Object b) {
        return new EvaluationException("invalid operation: " + typeOf(a) + " " + operator + " " + typeOf(b));
    }

    /** Returns the Go type name of a value. */
    static String typeOf(Object value) {
        if (value instanceof Long) {
            return "int";
        } else if (value instanceof Double) {
            return "float64";
        } else if (value instanceof Boolean) {
            return "bool";
        } else if (value instanceof String) {
            return "string";
        } else if (value instanceof List) {
            return "[]interface {}";
        } else if (value instanceof Map) {
            return "map[string]interface {}";
        } else if (value instanceof Duration) {
            return "time.Duration";
        } else if (value instanceof Instant) {
            return "time.Time";
        }
        return value instanceof StructValue struct ? struct.type() : "<nil>";
    }
}
