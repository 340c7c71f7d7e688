package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.Condition;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.Expectation.CountMetric;
import wavetank.sim.model.Expectation.Statistic;
import wavetank.sim.model.Expectation.TimeMetric;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.model.text.SyntaxException;

/** Parser for expectations such as {@code lost: 0}. */
public final class ExpectationParser {
    private static final Pattern MIN_PASS_RATE_PATTERN =
            Pattern.compile("(.*?)\\s+in at least (\\S+?)\\s*% of seeds\\s*");

    /**
     * The patterns of all expectation phrases, compiled once and shared. Each scenario file has its own
     * {@link TemplateParser}, so a match returns a function that builds the expectation from that parser.
     */
    private static final List<PhrasePattern<Function<TemplateParser, Expectation>>> PHRASES = new ArrayList<>();

    private static final List<String> EXAMPLES = new ArrayList<>();

    static {
        add("no violations", slots -> new Expectation.NoViolations());
        addWithTemplate("output of last command contains: <text>", Expectation.OutputContains::new);
        add("output of last command equals: <path>", slots -> new Expectation.OutputEquals(slots.text(0)));
        addWithTemplate("command fails: <text>", text -> new Expectation.CommandFails(Optional.of(text)));
        add("command fails", slots -> new Expectation.CommandFails(Optional.empty()));
        add(
                "lost only in the <time> before <fault>",
                slots -> new Expectation.LossLimitedToWindowBeforeFault(
                        slots.read(0, DurationFormat::parse), slots.text(1)));
        add(
                "new leader of <group> within: <time>",
                slots -> new Expectation.NewLeaderWithin(
                        slots.read(0, NameParser::parseGroup), slots.read(1, DurationFormat::parse)));
        add(
                "replicas of <stream>: equal",
                slots -> new Expectation.ReplicasEqual(slots.read(0, NameParser::validateStreamReference)));
        add(
                "acked by <server> during <fault><compare>",
                slots -> new Expectation.AckCountDuringFault(
                        slots.read(0, SelectorParser::parse),
                        slots.text(1),
                        slots.read(2, ExpectationParser::parseCount)));
        add(
                "<group> leader changed<compare>",
                slots -> new Expectation.LeaderChanges(
                        slots.read(0, NameParser::parseGroup), slots.read(1, ExpectationParser::parseCount)));
        for (CountMetric metric : CountMetric.values()) {
            add(
                    metric.keyword() + "<compare>",
                    slots -> new Expectation.Count(metric, slots.read(0, ExpectationParser::parseCount)));
        }
        for (TimeMetric metric : TimeMetric.values()) {
            for (Statistic statistic : Statistic.values()) {
                add(
                        statistic.keyword() + " " + metric.keyword() + "<limit>",
                        slots -> new Expectation.DurationStatistic(
                                statistic, metric, slots.read(0, ExpectationParser::parseTime)));
            }
        }
        PHRASES.forEach(phrase -> EXAMPLES.add(phrase.example()));
        EXAMPLES.addAll(ConditionParser.EXAMPLES);
    }

    private final TemplateParser templates;

    /** Creates a parser. {@code templates} parses the text in expectations about command output. */
    public ExpectationParser(TemplateParser templates) {
        this.templates = templates;
    }

    private static void add(String syntax, Function<PhrasePattern.Slots, Expectation> factory) {
        PHRASES.add(PhrasePattern.of(syntax, slots -> templates -> factory.apply(slots)));
    }

    /** Adds a pattern with a single variable part, which is parsed as a {@link TextTemplate}. */
    private static void addWithTemplate(String syntax, Function<TextTemplate, Expectation> factory) {
        PHRASES.add(PhrasePattern.of(syntax, slots -> templates -> factory.apply(slots.read(0, templates::parse))));
    }

    /**
     * Parses an expectation. If YAML parsed the expectation as a key-value pair, the caller must join the two into the
     * string {@code key: value}.
     */
    public Expectation parse(String text) {
        Matcher passRateMatcher = MIN_PASS_RATE_PATTERN.matcher(text);
        if (passRateMatcher.matches()) {
            return new Expectation.MinimumPassRate(
                    parseSingle(passRateMatcher.group(1)), parsePercent(passRateMatcher));
        }
        return parseSingle(text);
    }

    private Expectation parseSingle(String text) {
        for (PhrasePattern<Function<TemplateParser, Expectation>> phrase : PHRASES) {
            Optional<Function<TemplateParser, Expectation>> expectation = phrase.match(text);
            if (expectation.isPresent()) {
                return expectation.get().apply(templates);
            }
        }
        return new Expectation.ConditionHolds(parseCondition(text));
    }

    private Condition parseCondition(String text) {
        if (text.contains(" and ") || ConditionParser.tryParse(text).isPresent()) {
            return ConditionParser.parse(text);
        }
        throw new SyntaxException(
                0,
                "invalid expectation '" + text.strip() + "' (closest form: '" + PhrasePattern.nearest(text, EXAMPLES)
                        + "')");
    }

    private static NumericComparison parseCount(String text) {
        return ComparisonParser.parse(text, Numbers::parse);
    }

    private static NumericComparison parseTime(String text) {
        return ComparisonParser.parse(text, DurationFormat::parse);
    }

    private static double parsePercent(Matcher passRateMatcher) {
        String text = passRateMatcher.group(2);
        if (!text.matches("\\d{1,3}(\\.\\d{1,6})?") || Double.parseDouble(text) > 100) {
            throw new SyntaxException(
                    passRateMatcher.start(2), "invalid percentage '" + text + "%': expected 0% to 100%");
        }
        return Double.parseDouble(text);
    }
}
