package wavetank.sim.natscli.args;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests command line parsing and error messages against the behavior of fisk v0.8.1, the argument parser of the real
 * {@code nats} CLI.
 */
class CommandLineParserTest {
    private static final CliCommand<String> PROGRAM = CliCommand.<String>named("tool", "A tool")
            .flags(
                    CliFlag.bool("help", "Show help").withShortName('h'),
                    CliFlag.bool("version", "Show version"),
                    CliFlag.of(ValueType.DURATION, "timeout", "Time to wait")
                            .withDefault("5s")
                            .withEnvVar("TOOL_TIMEOUT"))
            .subcommand(CliCommand.<String>named("stream", "Streams")
                    .aliases("str", "s")
                    .flags(CliFlag.bool("all", "All of them").withShortName('a'))
                    .subcommand(CliCommand.<String>named("add", "Adds one")
                            .aliases("new")
                            .arguments(
                                    PositionalArgument.string("name", "Its name")
                                            .asRequired(),
                                    PositionalArgument.of(ValueType.INT, "limit", "How many"))
                            .flags(
                                    CliFlag.of(ValueType.INT64, "replicas", "How many replicas")
                                            .withShortName('r'),
                                    CliFlag.string("tag", "Tags")
                                            .withShortName('t')
                                            .asRepeatable(),
                                    CliFlag.negatable("ack", "Acknowledge").withDefault("true"),
                                    CliFlag.choice("sort", "Order", "name", "size"),
                                    CliFlag.of(ValueType.KEY_VALUE, "meta", "Metadata"),
                                    CliFlag.of(ValueType.FILE, "config", "File"),
                                    CliFlag.bool("json", "JSON").withShortName('j'))
                            .action("add")));

    private static ParseResult<String> parse(Map<String, String> environment, String... args) {
        return new CommandLineParser<>(PROGRAM, name -> environment.getOrDefault(name, ""), "existing.json"::equals, 80)
                .parse(List.of(args));
    }

    private static ParsedArgs parseArgs(String... args) {
        ParseResult<String> result = parse(Map.of(), args);
        assertThat(result).isInstanceOf(ParseResult.Run.class);
        return ((ParseResult.Run<String>) result).args();
    }

    private static String parseError(String... args) {
        ParseResult<String> result = parse(Map.of(), args);
        assertThat(result).isInstanceOf(ParseResult.Invalid.class);
        ParseResult.Invalid<String> invalid = (ParseResult.Invalid<String>) result;
        return invalid.message() + (invalid.usage().isEmpty() ? "" : " + usage");
    }

    @Test
    void resolvesCommandAliases() {
        assertThat(((ParseResult.Run<String>) parse(Map.of(), "s", "new", "X")).path())
                .containsExactly("stream", "add");
    }

    @Test
    void acceptsFlagsInAnyPosition() {
        ParsedArgs args = parseArgs("--timeout", "2s", "stream", "-a", "add", "--replicas=3", "X");
        assertThat(args.durationNanos("timeout")).isEqualTo(2_000_000_000L);
        assertThat(args.isTrue("all")).isTrue();
        assertThat(args.number("replicas")).isEqualTo(3);
        assertThat(args.argument("name")).isEqualTo("X");
    }

    @Test
    void combinesShortFlagsAndAttachedValues() {
        ParsedArgs args = parseArgs("stream", "add", "-ajr5", "X");
        assertThat(args.isTrue("all")).isTrue();
        assertThat(args.isTrue("json")).isTrue();
        assertThat(args.number("replicas")).isEqualTo(5);
    }

    @Test
    void onlyNegatableFlagsAcceptTheNoPrefix() {
        assertThat(parseArgs("stream", "add", "X").isTrue("ack")).isTrue();
        assertThat(parseArgs("stream", "add", "--no-ack", "X").isTrue("ack")).isFalse();
        assertThat(parseError("stream", "add", "--no-json", "X")).isEqualTo("unknown long flag '--no-json' + usage");
    }

    @Test
    void collectsRepeatableFlagsAndRejectsOtherRepeats() {
        assertThat(parseArgs("stream", "add", "-t", "a", "--tag=b", "X").strings("tag"))
                .containsExactly("a", "b");
        assertThat(parseError("stream", "add", "--replicas=1", "--replicas=2", "X"))
                .isEqualTo("flag 'replicas' cannot be repeated + usage");
    }

    @Test
    void afterTwoDashesEverythingIsAnArgument() {
        assertThat(parseArgs("stream", "add", "--", "--json").argument("name")).isEqualTo("--json");
    }

    @Test
    void environmentVariableOverridesDefaultButNotExplicitFlag() {
        ParseResult<String> fromEnvironment = parse(Map.of("TOOL_TIMEOUT", "1m"), "stream", "add", "X");
        assertThat(((ParseResult.Run<String>) fromEnvironment).args().durationNanos("timeout"))
                .isEqualTo(60_000_000_000L);
        ParseResult<String> explicit = parse(Map.of("TOOL_TIMEOUT", "1m"), "--timeout=2s", "stream", "add", "X");
        assertThat(((ParseResult.Run<String>) explicit).args().durationNanos("timeout"))
                .isEqualTo(2_000_000_000L);
        ParseResult<String> bad = parse(Map.of("TOOL_TIMEOUT", "soon"), "stream", "add", "X");
        assertThat(((ParseResult.Invalid<String>) bad).message()).isEqualTo("invalid duration");
    }

    @Test
    void reportsUsageErrors() {
        assertThat(parseError("bogus"))
                .isEqualTo("expected command but got \"bogus\", use --help for full help including flags and arguments"
                        + " + usage");
        assertThat(parseError("stream"))
                .isEqualTo("a subcommand from the list below is required, use --help for full help including flags and"
                        + " arguments + usage");
        assertThat(parseError("stream", "add", "--bogus")).isEqualTo("unknown long flag '--bogus' + usage");
        assertThat(parseError("stream", "add", "-x")).isEqualTo("unknown short flag '-x' + usage");
        assertThat(parseError("stream", "add", "--replicas"))
                .isEqualTo("expected argument for flag '--replicas' + usage");
        assertThat(parseError("stream", "add", "X", "1", "2")).isEqualTo("unexpected argument 2 + usage");
        assertThat(parseError("stream", "add", "X", "1", "--json=true")).isEqualTo("unexpected argument true + usage");
        assertThat(parseError("stream", "add")).isEqualTo("required argument 'name' not provided + usage");
    }

    @Test
    void reportsInvalidValues() {
        assertThat(parseError("stream", "add", "X", "--replicas=x"))
                .isEqualTo("strconv.ParseInt: parsing \"x\": invalid syntax");
        assertThat(parseError("stream", "add", "X", "many"))
                .isEqualTo("strconv.ParseFloat: parsing \"many\": invalid syntax");
        assertThat(parseError("stream", "add", "X", "--sort=bogus"))
                .isEqualTo("enum value must be one of name,size, got 'bogus'");
        assertThat(parseError("stream", "add", "X", "--meta=a")).isEqualTo("expected KEY=VALUE got 'a'");
        assertThat(parseError("stream", "add", "X", "--config=missing.json"))
                .isEqualTo("path 'missing.json' does not exist");
        assertThat(parseArgs("stream", "add", "X", "--config=existing.json").string("config"))
                .isEqualTo("existing.json");
    }

    @Test
    void helpAndVersionWorkOnIncompleteCommandLines() {
        assertThat(parse(Map.of(), "--version", "bogus")).isInstanceOf(ParseResult.Version.class);
        assertThat(((ParseResult.Help<String>) parse(Map.of(), "stream", "add", "-h")).page())
                .startsWith("usage: tool stream add [<flags>] <name> [<limit>]\n\nAdds one\n\n");
        assertThat(((ParseResult.Help<String>) parse(Map.of())).page())
                .endsWith("Pass --help to see global flags applicable to this command.\n");
    }
}
