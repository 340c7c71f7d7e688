package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.Condition;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.FaultOptions;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.Keyword;
import wavetank.sim.scenario.phrase.ConditionParser;
import wavetank.sim.scenario.phrase.ExpectationParser;
import wavetank.sim.scenario.phrase.SelectorParser;
import wavetank.sim.scenario.phrase.TemplateParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.NodeSchema;

/**
 * Checks the scenario format reference against the parser. {@code -Dgolden.rewrite=true} regenerates its key tables.
 */
final class ScenarioFormatPageTest {
    private static final Path PAGE = Path.of("docs", "reference", "scenario-format.md");
    private static final Pattern TABLE = Pattern.compile("(?s)<!-- keys: (.+?) -->\n.*?<!-- end of keys -->");

    /** The value types that the page explains once and then refers to by name. */
    private static final Map<NodeSchema, String> NAMED_TYPES = Map.of(
            CommonParsers.DURATION.schema(), "duration",
            CommonParsers.SIGNED_DURATION.schema(), "signed duration",
            CommonParsers.SIZE.schema(), "size",
            CommonParsers.MESSAGE_SIZE.schema(), "size",
            CommonParsers.RATE.schema(), "rate",
            CommonParsers.LATENCY.schema(), "latency",
            CommonParsers.SELECTOR.schema(), "selector",
            CommonParsers.CONDITION.schema(), "condition",
            CommonParsers.COMMAND.schema(), "command",
            VerificationParser.INVARIANT.schema(), "invariant id");

    @Test
    void keyTablesMatchTheParser() throws IOException {
        String page = Files.readString(PAGE);
        List<Key<?>> documented = TABLE.matcher(page)
                .results()
                .flatMap(table -> keysOf(table.group(1)).stream())
                .toList();
        String expected = TABLE.matcher(page).replaceAll(table -> {
            StringBuilder rows = new StringBuilder("| Key | Value | Description |\n|---|---|---|\n");
            List<Key<?>> keys = keysOf(table.group(1));
            keys.forEach(key -> appendRows(rows, "", key, keys, documented));
            return Matcher.quoteReplacement("<!-- keys: " + table.group(1) + " -->\n" + rows + "<!-- end of keys -->");
        });
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(documented).containsAll(keysOf("/")).containsAll(ActionParser.ALL);
        assertThat(Files.readString(PAGE)).isEqualTo(expected);
    }

    @Test
    void listsEverySelector() throws IOException {
        assertCoversAllTypes("Selectors", SelectorParser::parse, ServerSelector.class);
    }

    @Test
    void listsEveryCondition() throws IOException {
        assertCoversAllTypes(
                "Conditions", ScenarioFormatPageTest::parseAndFormat, Condition.class, Condition.And.class);
    }

    /** Parses a condition and checks that its own text parses to the same condition. */
    private static Condition parseAndFormat(String text) {
        Condition condition = ConditionParser.parse(text);
        assertThat(ConditionParser.parse(condition.text())).isEqualTo(condition);
        return condition;
    }

    @Test
    void listsEveryExpectation() throws IOException {
        ExpectationParser parser = new ExpectationParser(new TemplateParser(label -> false));
        assertCoversAllTypes("Expectations", parser::parse, Expectation.class, Expectation.ConditionHolds.class);
        assertThat(section("Expectations"))
                .contains(keywords(Expectation.CountMetric.values()))
                .contains(keywords(Expectation.TimeMetric.values()))
                .contains(keywords(Expectation.Statistic.values()));
    }

    @Test
    void listsEveryPartitionLayoutAndFileType() throws IOException {
        assertThat(section("Actions"))
                .contains(keywords(FaultOptions.PartitionShape.values()))
                .contains(keywords(FaultOptions.FileKind.values()));
    }

    /**
     * Parses the examples in the first column of a section's table and asserts that they cover every subtype of
     * {@code type}, except those in {@code explainedInProse}.
     */
    private static void assertCoversAllTypes(
            String heading, Function<String, Object> parser, Class<?> type, Class<?>... explainedInProse)
            throws IOException {
        List<Class<?>> covered = new ArrayList<>(List.of(explainedInProse));
        Pattern.compile("(?m)^\\| `([^`]+)` \\|")
                .matcher(section(heading))
                .results()
                .forEach(row -> covered.add(parser.apply(row.group(1)).getClass()));
        assertThat(covered).contains(type.getPermittedSubclasses());
    }

    private static String section(String heading) throws IOException {
        return Splitter.on("\n## ")
                .splitToStream(Files.readString(PAGE))
                .filter(section -> section.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> keywords(Keyword... values) {
        return Arrays.stream(values).map(Keyword::keyword).toList();
    }

    /**
     * Returns the keys of a table on the page. The table's name is either a group of timeline keys, such as
     * {@code disk actions}, or the path of a map in a scenario file.
     */
    private static List<Key<?>> keysOf(String table) {
        return switch (table) {
            case "entry" -> TimelineParser.ENTRY_OPTIONS;
            case "network actions" -> List.copyOf(NetworkActionParser.ALL);
            case "process actions" -> List.copyOf(ActionParser.PROCESS_ACTIONS);
            case "disk actions" -> List.copyOf(DiskActionParser.ALL);
            case "client actions" -> List.copyOf(ClientActionParser.ALL);
            case "operations" -> List.copyOf(OperatorActionParser.ALL);
            default -> keysAt(table);
        };
    }

    private static List<Key<?>> keysAt(String path) {
        List<Key<?>> keys = nestedKeys(ScenarioSchema.SCENARIO.schema());
        for (String name : Splitter.on('/').omitEmptyStrings().split(path)) {
            Key<?> parent = keys.stream()
                    .filter(key -> key.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            keys = nestedKeys(parent.parser().schema());
        }
        return keys;
    }

    /** Returns the keys of the first map that the schema accepts, directly or as a list item. */
    private static List<Key<?>> nestedKeys(NodeSchema schema) {
        if (schema instanceof NodeSchema.Map map) {
            return map.keys();
        }
        if (schema instanceof NodeSchema.ListOf list) {
            return nestedKeys(list.item());
        }
        if (schema instanceof NodeSchema.AnyOf anyOf) {
            return anyOf.alternatives().stream()
                    .map(ScenarioFormatPageTest::nestedKeys)
                    .filter(keys -> !keys.isEmpty())
                    .findFirst()
                    .orElse(List.of());
        }
        return List.of();
    }

    /** Appends a row for the key and for its nested keys, unless those have rows or a table of their own. */
    private static void appendRows(
            StringBuilder rows, String prefix, Key<?> key, List<Key<?>> table, List<Key<?>> documented) {
        NodeSchema schema = key.parser().schema();
        rows.append("| `" + prefix + key.name() + "` | " + describe(schema) + " | " + key.description())
                .append(key.required() ? " Required. |\n" : " |\n");
        if (documented.containsAll(nestedKeys(schema)) || key.description().contains("Takes the same keys")) {
            return;
        }
        for (Key<?> nested : nestedKeys(schema)) {
            boolean isTarget = nested.equals(ActionKeys.TARGET) || nested.equals(DiskActionParser.SERVERS);
            if (!isTarget
                    && !table.contains(nested)
                    && !(table.contains(ClientActionParser.ALL.get(0)) && documented.contains(nested))) {
                appendRows(rows, prefix + key.name() + ".", nested, table, documented);
            }
        }
    }

    private static String describe(NodeSchema schema) {
        return Optional.ofNullable(NAMED_TYPES.get(schema)).orElseGet(() -> describeStructure(schema));
    }

    private static String describeStructure(NodeSchema schema) {
        if (schema instanceof NodeSchema.Text text) {
            return describeText(text);
        }
        if (schema instanceof NodeSchema.IntegerRange range) {
            return range.max() >= Integer.MAX_VALUE ? "integer ≥ " + range.min() : range.min() + " to " + range.max();
        }
        if (schema instanceof NodeSchema.DecimalRange range) {
            return "number from " + (long) range.min() + " to " + (long) range.max();
        }
        if (schema instanceof NodeSchema.ListOf) {
            return "list";
        }
        if (schema instanceof NodeSchema.AnyOf anyOf) {
            return anyOf.alternatives().stream()
                    .map(ScenarioFormatPageTest::describe)
                    .collect(Collectors.joining(" or "));
        }
        if (schema instanceof NodeSchema.Map) {
            return "map";
        }
        return schema instanceof NodeSchema.YesNo ? "boolean" : "any";
    }

    private static String describeText(NodeSchema.Text text) {
        if (text.keywords().equals(keywords(FaultOptions.FileKind.values()))) {
            return "file type";
        }
        if (!text.keywords().isEmpty()) {
            return "`" + String.join("`, `", text.keywords()) + "`";
        }
        return text.examples().isEmpty() ? "string" : "string (`" + String.join("`, `", text.examples()) + "`)";
    }
}
