package wavetank.sim.scenario.yaml;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import wavetank.sim.model.text.Keyword;
import wavetank.sim.model.text.SpellingSuggester;

/** Basic node parsers and combinators. */
public final class NodeParsers {

    private NodeParsers() {}

    /** Creates a parser from a function and a schema. */
    public static <T> NodeParser<T> of(Function<YamlNode, T> parse, NodeSchema schema) {
        return new NodeParser<>() {
            @Override
            public T parse(YamlNode value) {
                return parse.apply(value);
            }

            @Override
            public NodeSchema schema() {
                return schema;
            }
        };
    }

    /**
     * Returns a parser that obtains its delegate only when used. Most scenario files use only a few sections, and
     * initializing the parsers for all sections would slow down startup.
     */
    public static <T> NodeParser<T> lazy(Supplier<NodeParser<T>> parser) {
        return new NodeParser<>() {
            @Override
            public T parse(YamlNode value) {
                return parser.get().parse(value);
            }

            @Override
            public NodeSchema schema() {
                return parser.get().schema();
            }
        };
    }

    /** Returns a parser for non-blank strings. */
    public static NodeParser<String> text(String... examples) {
        return of(NodeParsers::parseNonBlank, new NodeSchema.Text(List.of(), List.of(examples)));
    }

    /** Returns a parser for any string, including an empty one. */
    public static NodeParser<String> anyText(String... examples) {
        return parsed(text -> text, examples);
    }

    private static String parseNonBlank(YamlNode value) {
        String text = value.text();
        if (text.isBlank()) {
            throw value.error("expected a non-empty string");
        }
        return text;
    }

    /** Returns a parser that applies a string parser to a scalar. */
    public static <T> NodeParser<T> parsed(Function<String, T> parser, String... examples) {
        return of(value -> value.parse(parser), new NodeSchema.Text(List.of(), List.of(examples)));
    }

    /** Returns a parser for integers in an inclusive range. */
    public static NodeParser<Long> longRange(long min, long max) {
        return of(value -> parseLong(value, min, max), new NodeSchema.IntegerRange(min, max));
    }

    /** Like {@link #longRange}, but for {@code int} values. */
    public static NodeParser<Integer> intRange(int min, int max) {
        return of(value -> (int) parseLong(value, min, max), new NodeSchema.IntegerRange(min, max));
    }

    private static long parseLong(YamlNode value, long min, long max) {
        String text = value.text();
        Long n = Longs.tryParse(text.startsWith("+") ? text.substring(1) : text);
        if (n == null || n < min || n > max) {
            String bounds = max >= Integer.MAX_VALUE && min > Integer.MIN_VALUE
                    ? "of at least " + min
                    : "from " + min + " to " + max;
            throw value.error("invalid number '" + text + "': expected an integer " + bounds);
        }
        return n;
    }

    /** Returns a parser for decimal numbers in an inclusive range. */
    public static NodeParser<Double> doubleRange(double min, double max) {
        return of(value -> parseDouble(value, min, max), new NodeSchema.DecimalRange(min, max));
    }

    private static double parseDouble(YamlNode value, double min, double max) {
        String text = value.text();
        boolean isNumber = text.matches("[-+]?(\\d{1,15}(\\.\\d*)?|\\.\\d+)");
        double d = isNumber ? Double.parseDouble(text) : 0;
        if (!isNumber || d < min || d > max) {
            throw value.error("invalid number '" + text + "': expected a number from " + formatBound(min) + " to "
                    + formatBound(max));
        }
        return d;
    }

    private static String formatBound(double d) {
        return d == Math.rint(d) ? Long.toString((long) d) : Double.toString(d);
    }

    public static NodeParser<Boolean> yesNo() {
        return of(NodeParsers::parseBoolean, new NodeSchema.YesNo());
    }

    private static boolean parseBoolean(YamlNode value) {
        return switch (value.text()) {
            case "yes", "Yes", "YES", "true", "True", "TRUE" -> true;
            case "no", "No", "NO", "false", "False", "FALSE" -> false;
            default -> throw value.error("invalid boolean '" + value.text() + "': expected yes or no");
        };
    }

    /** Returns a parser for the keywords of an enum. {@code kind} names the value in error messages. */
    public static <E extends Enum<E> & Keyword> NodeParser<E> choice(String kind, Class<E> type) {
        Map<String, E> keywords = new LinkedHashMap<>();
        Arrays.stream(type.getEnumConstants()).forEach(e -> keywords.put(e.keyword(), e));
        return choice(kind, keywords);
    }

    /**
     * Returns a parser that accepts any key of {@code keywords} and returns the corresponding value. {@code kind} names
     * the value in error messages.
     */
    public static <T> NodeParser<T> choice(String kind, Map<String, T> keywords) {
        List<String> names = List.copyOf(keywords.keySet());
        return of(value -> parseChoice(kind, keywords, value), new NodeSchema.Text(names, List.of()));
    }

    private static <T> T parseChoice(String kind, Map<String, T> keywords, YamlNode value) {
        T result = keywords.get(value.text());
        if (result == null) {
            String knownKeywordsHint = " (known: " + String.join(", ", keywords.keySet()) + ")";
            String suggestion = keywords.size() <= 6
                    ? knownKeywordsHint
                    : SpellingSuggester.didYouMean(value.text(), keywords.keySet());
            throw value.error("unknown " + kind + " '" + value.text() + "'"
                    + (suggestion.isEmpty() ? knownKeywordsHint : suggestion));
        }
        return result;
    }

    /** Returns a parser for a list. */
    public static <T> NodeParser<List<T>> list(NodeParser<T> itemParser) {
        return of(value -> parseItems(itemParser, value.list()), new NodeSchema.ListOf(itemParser.schema()));
    }

    /** Returns a parser that accepts either a list or a single item, which it treats as a list of one. */
    public static <T> NodeParser<List<T>> oneOrMore(NodeParser<T> itemParser) {
        return of(
                value -> parseItems(itemParser, value.isList() ? value.list() : List.of(value)),
                new NodeSchema.AnyOf(List.of(itemParser.schema(), new NodeSchema.ListOf(itemParser.schema()))));
    }

    private static <T> List<T> parseItems(NodeParser<T> itemParser, List<YamlNode> values) {
        List<T> items = new ArrayList<>();
        for (YamlNode value : values) {
            if (value.isNull()) {
                throw value.error("a list item must not be empty");
            }
            items.add(itemParser.parse(value));
        }
        return List.copyOf(items);
    }

    /** Returns a parser that transforms the result of another. */
    public static <A, B> NodeParser<B> map(NodeParser<A> parser, Function<A, B> mapper) {
        return of(value -> mapper.apply(parser.parse(value)), parser.schema());
    }

    /** Returns a parser that uses {@code map} for map nodes and {@code other} for all other nodes. */
    public static <T> NodeParser<T> mapNodeOrElse(NodeParser<T> map, NodeParser<T> other) {
        return of(
                value -> value.isMap() ? map.parse(value) : other.parse(value),
                new NodeSchema.AnyOf(List.of(other.schema(), map.schema())));
    }
}
