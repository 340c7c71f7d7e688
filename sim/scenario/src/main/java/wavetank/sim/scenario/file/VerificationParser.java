package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.check.Invariant;
import wavetank.sim.model.AllowedAnomaly;
import wavetank.sim.model.CheckSettings;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.NemesisSpec;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.SettleSpec;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.phrase.ComparisonParser;
import wavetank.sim.scenario.phrase.ExpectationParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.NodeSchema;
import wavetank.sim.scenario.yaml.ParseContext;
import wavetank.sim.scenario.yaml.ParsedFields;
import wavetank.sim.scenario.yaml.YamlNode;

/**
 * Parser for the sections that stress and verify a run: {@code nemesis} (random faults), {@code settle} (recovery at
 * the end of the run), {@code checks} (invariant checker settings), {@code allow} (tolerated invariant violations) and
 * {@code expect}.
 */
final class VerificationParser {
    private static final Pattern BEFORE_END = Pattern.compile("\\s*(\\S+)\\s+before\\s+end\\s*");

    private static final Key<List<NemesisSpec.FaultType>> FAULTS = Key.required(
            "faults",
            NodeParsers.oneOrMore(NodeParsers.choice("fault", NemesisSpec.FaultType.class)),
            "Fault types to choose from.");
    private static final Key<Long> EVERY =
            Key.optional("every", CommonParsers.POSITIVE_DURATION, "Mean interval between faults. Default: 5s.");
    private static final Key<List<NemesisSpec.TargetScope>> TARGETS = Key.optional(
            "targets",
            NodeParsers.oneOrMore(NodeParsers.choice("target", NemesisSpec.TargetScope.class)),
            "How many servers one fault may affect. Default: all three choices.");
    private static final Key<Long> INITIAL_QUIET_PERIOD =
            Key.optional("quiet", CommonParsers.DURATION, "Initial period without faults. Default: 10s.");
    private static final Key<Long> FAULT_SUBSET_DURATION = Key.optional(
            "stable",
            CommonParsers.POSITIVE_DURATION,
            "With 'swarm', how long one subset of fault types stays in use. Default: 30s.");
    private static final Key<Boolean> SWARM = Key.optional(
            "swarm",
            NodeParsers.yesNo(),
            "Gives each seed its own subset of fault types and its own rates. Default: yes.");
    private static final Key<Integer> MAX_CONCURRENT = Key.optional(
            "most at once",
            NodeParsers.intRange(1, 1_000),
            "Maximum number of servers with an active fault. Default: 2.");
    private static final Key<Long> REVERT_AFTER = Key.optional(
            "recover", CommonParsers.POSITIVE_DURATION, "Time after which a fault is reverted. Default: 10s.");
    private static final Key<NemesisSpec.EndTime> UNTIL = Key.optional(
            "until",
            NodeParsers.parsed(VerificationParser::parseUntil, "60s before end", "5m"),
            "Latest time for a fault. Default: 60s before end.");
    static final NodeParser<NemesisSpec> NEMESIS = MapParser.of(
            VerificationParser::nemesis,
            FAULTS,
            EVERY,
            TARGETS,
            INITIAL_QUIET_PERIOD,
            FAULT_SUBSET_DURATION,
            SWARM,
            MAX_CONCURRENT,
            REVERT_AFTER,
            UNTIL);

    private static final Key<ServerSelector> SERVERS_TO_HEAL =
            Key.optional("core", CommonParsers.SELECTOR, "Heals and checks only these servers.");
    private static final Key<ServerSelector> LEAVE_DOWN =
            Key.optional("leave down", CommonParsers.SELECTOR, "Servers that are not restarted.");
    static final NodeParser<SettleSpec> SETTLE = NodeParsers.mapNodeOrElse(
            MapParser.of(
                    fields -> new SettleSpec(true, fields.find(SERVERS_TO_HEAL), fields.find(LEAVE_DOWN)),
                    SERVERS_TO_HEAL,
                    LEAVE_DOWN),
            NodeParsers.map(
                    NodeParsers.yesNo(), enabled -> new SettleSpec(enabled, Optional.empty(), Optional.empty())));

    static final NodeParser<Invariant> INVARIANT =
            NodeParsers.of(VerificationParser::parseInvariant, invariantSchema());
    private static final Key<List<Invariant>> SKIP = Key.optional(
            "skip",
            NodeParsers.of(
                    value -> value.isScalar() && value.text().equals("all")
                            ? List.of(Invariant.values())
                            : NodeParsers.oneOrMore(INVARIANT).parse(value),
                    new NodeSchema.AnyOf(List.of(
                            new NodeSchema.Text(List.of("all"), List.of()),
                            NodeParsers.oneOrMore(INVARIANT).schema()))),
            "Invariants that are not checked.");
    private static final Key<Integer> CHECK_EVERY = Key.optional(
            "every",
            NodeParsers.intRange(1, Integer.MAX_VALUE),
            "Checks the expensive invariants once per this many events. Default: 1.");
    private static final Key<Long> MIN_ACKED_PUBLISHES = Key.optional(
            "minimum",
            NodeParsers.longRange(0, Long.MAX_VALUE),
            "Acknowledged publishes required for a conclusive run. Default: 1 with a publish workload, otherwise 0.");
    static final NodeParser<CheckSettings> CHECKS = MapParser.of(
            fields -> new CheckSettings(
                    fields.get(SKIP, List.of()),
                    fields.get(CHECK_EVERY, 1),
                    TopologyParser.optionalLong(fields, MIN_ACKED_PUBLISHES)),
            SKIP,
            CHECK_EVERY,
            MIN_ACKED_PUBLISHES);

    static final NodeParser<List<AllowedAnomaly>> ALLOW = NodeParsers.of(
            VerificationParser::parseAllow,
            new NodeSchema.AnyOf(
                    List.of(INVARIANT.schema(), new NodeSchema.ListOf(INVARIANT.schema()), new NodeSchema.Any())));

    /** The top-level expectations. */
    static final NodeParser<List<DeclaredExpectation>> EXPECT =
            NodeParsers.oneOrMore(NodeParsers.of(VerificationParser::parseTopLevelExpectation, new NodeSchema.Any()));

    /** The expectations of a timeline entry. */
    static final NodeParser<List<DeclaredExpectation>> ENTRY_EXPECT =
            NodeParsers.oneOrMore(NodeParsers.of(VerificationParser::parseExpectation, new NodeSchema.Any()));

    private VerificationParser() {}

    private static NemesisSpec nemesis(ParsedFields fields) {
        List<NemesisSpec.FaultType> faults = fields.get(FAULTS);
        if (faults.isEmpty()) {
            throw fields.error(FAULTS, "'nemesis' requires at least one fault");
        }
        fields.context()
                .defer(
                        fields.nodeOf(FAULTS).location(),
                        s -> ReferenceChecker.problemIf(
                                faults.contains(NemesisSpec.FaultType.CUT_GATEWAY)
                                        && s.topology().clusters().size() < 2,
                                "'cut gateway' requires several clusters"));
        List<NemesisSpec.TargetScope> targets = fields.get(TARGETS, Arrays.asList(NemesisSpec.TargetScope.values()));
        NemesisSpec nemesis = new NemesisSpec(
                fields.nodeOf(FAULTS).location(),
                faults,
                fields.get(EVERY, NemesisSpec.DEFAULT_MEAN_INTERVAL_MICROS),
                targets,
                fields.get(INITIAL_QUIET_PERIOD, NemesisSpec.DEFAULT_INITIAL_DELAY_MICROS),
                fields.get(FAULT_SUBSET_DURATION, NemesisSpec.DEFAULT_SWARM_PERIOD_MICROS),
                fields.get(SWARM, true),
                fields.get(MAX_CONCURRENT, NemesisSpec.DEFAULT_MAX_CONCURRENT),
                fields.get(REVERT_AFTER, NemesisSpec.DEFAULT_FAULT_DURATION_MICROS),
                fields.get(UNTIL, NemesisSpec.DEFAULT_UNTIL));
        fields.context().defer(fields.node().location(), s -> checkFaultWindow(nemesis, s));
        return nemesis;
    }

    private static Optional<String> checkFaultWindow(NemesisSpec nemesis, Scenario scenario) {
        if (scenario.runForMicros().isEmpty()) {
            return Optional.of("'nemesis' requires 'run for'");
        }
        long until = nemesis.until().resolve(scenario.runForMicros().getAsLong());
        return ReferenceChecker.problemIf(
                until <= nemesis.initialDelayMicros(),
                "the nemesis has no time for faults: it starts at "
                        + DurationFormat.format(nemesis.initialDelayMicros()) + " ('quiet') and stops at "
                        + DurationFormat.format(Math.max(0, until)) + " ('until')");
    }

    private static NemesisSpec.EndTime parseUntil(String text) {
        Matcher beforeEnd = BEFORE_END.matcher(text);
        if (!beforeEnd.matches()) {
            return new NemesisSpec.EndTime(false, DurationFormat.parse(text));
        }
        return new NemesisSpec.EndTime(true, DurationFormat.parse(beforeEnd.group(1)));
    }

    private static NodeSchema invariantSchema() {
        return new NodeSchema.Text(
                Arrays.stream(Invariant.values()).map(Invariant::name).toList(), List.of());
    }

    private static Invariant parseInvariant(YamlNode value) {
        String text = value.text();
        for (Invariant id : Invariant.values()) {
            if (id.name().equals(text)) {
                return id;
            }
        }
        throw value.error("unknown invariant '" + text
                + "' (known: S1 to S10, D1 to D6, C1 to C6, M1 to M5, L1 to L5, H1 to H3)");
    }

    private static List<AllowedAnomaly> parseAllow(YamlNode value) {
        if (!value.isMap()) {
            return NodeParsers.oneOrMore(NodeParsers.of(
                            id -> new AllowedAnomaly(id.location(), parseInvariant(id), Optional.empty()),
                            invariantSchema()))
                    .parse(value);
        }
        List<AllowedAnomaly> allowed = new ArrayList<>();
        for (YamlNode.Pair pair : value.pairs()) {
            Invariant id = parseInvariant(pair.key());
            allowed.add(new AllowedAnomaly(
                    pair.key().location(),
                    id,
                    Optional.of(pair.value().parse(text -> ComparisonParser.parse(text, Numbers::parse)))));
        }
        return allowed;
    }

    private static DeclaredExpectation parseTopLevelExpectation(YamlNode value) {
        DeclaredExpectation expected = parseExpectation(value);
        if (expected.expectation() instanceof Expectation.CommandFails) {
            throw value.error("'command fails' is valid only in a timeline entry with 'run'");
        }
        return expected;
    }

    private static DeclaredExpectation parseExpectation(YamlNode value) {
        if (!value.isMap()) {
            return parseExpectation(value, value.text(), value::locationAt);
        }
        List<YamlNode.Pair> pairs = value.pairs();
        if (pairs.size() != 1) {
            throw value.error("each list item must contain exactly one expectation");
        }
        YamlNode key = pairs.get(0).key();
        YamlNode argument = pairs.get(0).value();
        String prefix = key.keyText() + ": ";
        String text = argument.isNull() ? prefix.strip() : prefix + argument.text();
        return parseExpectation(
                value,
                text,
                offset -> offset < prefix.length()
                        ? key.locationAt(offset)
                        : argument.locationAt(offset - prefix.length()));
    }

    private static DeclaredExpectation parseExpectation(
            YamlNode value, String text, IntFunction<SourceLocation> locator) {
        ParseContext context = value.context();
        try {
            Expectation expectation = new ExpectationParser(CommonParsers.templateParser(value)).parse(text);
            new ReferenceChecker(context, name -> locator.apply(Math.max(0, text.indexOf(name))))
                    .checkExpectation(expectation);
            return new DeclaredExpectation(value.location(), text, expectation);
        } catch (SyntaxException e) {
            throw context.error(locator.apply(e.offset()), String.valueOf(e.getMessage()));
        }
    }
}
