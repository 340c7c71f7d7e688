package wavetank.sim.natscli.expr;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.expr.BinaryOperators.EvaluationException;

/** The built-in functions of the expression language. */
final class BuiltinFunctions {
    /** Functions that take a list and a closure. */
    static final Set<String> HIGHER_ORDER = Set.of("all", "any", "count", "filter", "map", "none", "one");

    private static final int VARIADIC = -1;

    /** The number of arguments of each function that is not in {@link #HIGHER_ORDER}. */
    private static final Map<String, Integer> ARITIES = Map.ofEntries(
            Map.entry("abs", 1),
            Map.entry("date", 1),
            Map.entry("duration", 1),
            Map.entry("first", 1),
            Map.entry("float", 1),
            Map.entry("hasPrefix", 2),
            Map.entry("hasSuffix", 2),
            Map.entry("int", 1),
            Map.entry("last", 1),
            Map.entry("len", 1),
            Map.entry("lower", 1),
            Map.entry("max", VARIADIC),
            Map.entry("min", VARIADIC),
            Map.entry("now", 0),
            Map.entry("split", 2),
            Map.entry("string", 1),
            Map.entry("trim", 1),
            Map.entry("upper", 1));

    private BuiltinFunctions() {}

    static boolean isDefined(String name) {
        return ARITIES.containsKey(name) || HIGHER_ORDER.contains(name);
    }

    static Object applyPredicate(String name, Stream<Object> items, Predicate<Object> predicate) {
        return switch (name) {
            case "all" -> items.allMatch(predicate);
            case "any" -> items.anyMatch(predicate);
            case "none" -> items.noneMatch(predicate);
            case "one" -> items.filter(predicate).count() == 1;
            case "count" -> items.filter(predicate).count();
            default -> items.filter(predicate).toList();
        };
    }

    static Object call(String name, List<Object> args, Instant now) throws EvaluationException {
        int arity = ARITIES.getOrDefault(name, VARIADIC);
        if (arity != VARIADIC && args.size() != arity) {
            throw new EvaluationException(
                    (args.size() < arity ? "not enough" : "too many") + " arguments to call " + name);
        }
        return switch (name) {
            case "now" -> now;
            case "max", "min" -> minOrMax(name, args);
            case "hasPrefix" -> BinaryOperators.apply("startsWith", args.get(0), args.get(1));
            case "hasSuffix" -> BinaryOperators.apply("endsWith", args.get(0), args.get(1));
            case "split" ->
                List.<Object>of((Object[])
                        requireString(name, args.get(0)).split(Pattern.quote(requireString(name, args.get(1))), -1));
            default -> callUnary(name, args.get(0));
        };
    }

    private static Object callUnary(String name, Object value) throws EvaluationException {
        return switch (name) {
            case "len" -> length(value);
            case "abs" -> value instanceof Long number ? Math.abs(number) : Math.abs(toDouble(name, value));
            case "int" -> toLong(value);
            case "float" -> toDouble(name, value);
            case "string" -> value == Nil.NIL ? "<nil>" : value.toString();
            case "first", "last" -> firstOrLast(name, value);
            case "date" -> parseDate(requireString(name, value));
            case "duration" -> parseDuration(requireString(name, value));
            case "lower" -> requireString(name, value).toLowerCase(Locale.ROOT);
            case "upper" -> requireString(name, value).toUpperCase(Locale.ROOT);
            default -> requireString(name, value).strip();
        };
    }

    private static long length(Object value) throws EvaluationException {
        if (value instanceof String text) {
            return text.codePointCount(0, text.length());
        } else if (value instanceof List<?> list) {
            return list.size();
        } else if (value instanceof Map<?, ?> map) {
            return map.size();
        }
        throw invalidArgument("len", value);
    }

    private static Object minOrMax(String name, List<Object> args) throws EvaluationException {
        List<?> items = args.size() == 1 && args.get(0) instanceof List<?> list ? list : args;
        Comparator<Object> byValue = Comparator.comparingDouble(item -> ((Number) item).doubleValue());
        for (Object item : items) {
            toDouble(name, item);
        }
        return items.stream()
                .map(Object.class::cast)
                .max(name.equals("max") ? byValue : byValue.reversed())
                .orElse(Nil.NIL);
    }

    private static Object firstOrLast(String name, Object value) throws EvaluationException {
        if (!(value instanceof List<?> list)) {
            throw invalidArgument(name, value);
        }
        return list.isEmpty() ? Nil.NIL : list.get(name.equals("first") ? 0 : list.size() - 1);
    }

    private static long toLong(Object value) throws EvaluationException {
        return value instanceof Long number ? number : (long) toDouble("int", value);
    }

    private static double toDouble(String name, Object value) throws EvaluationException {
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        try {
            return Double.parseDouble(requireString(name, value));
        } catch (NumberFormatException e) {
            throw new EvaluationException("invalid operation: " + name + "(" + value + ")");
        }
    }

    private static String requireString(String name, Object value) throws EvaluationException {
        if (value instanceof String text) {
            return text;
        }
        throw invalidArgument(name, value);
    }

    private static Duration parseDuration(String text) throws EvaluationException {
        try {
            return Duration.ofNanos(FiskDurations.parse(text));
        } catch (FiskDurations.InvalidDurationException e) {
            throw new EvaluationException("time: invalid duration \"" + text + "\"");
        }
    }

    private static Instant parseDate(String text) throws EvaluationException {
        try {
            return text.contains("T")
                    ? Instant.parse(text)
                    : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (DateTimeParseException e) {
            throw new EvaluationException("invalid date " + text);
        }
    }

    private static EvaluationException invalidArgument(String name, Object value) {
        return new EvaluationException(
                "invalid argument for " + name + " (type " + BinaryOperators.typeOf(value) + ")");
    }
}
