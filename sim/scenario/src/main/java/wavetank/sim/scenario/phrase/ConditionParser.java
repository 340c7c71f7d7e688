package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.scenario.Condition;
import wavetank.sim.scenario.text.Numbers;
import wavetank.sim.scenario.text.SyntaxException;

/** Parser for conditions such as {@code ORDERS has a leader}. */
public final class ConditionParser {
    private static final Pattern AND = Pattern.compile("\\s+and\\s+");

    static final List<PhrasePattern<Condition>> PHRASES = List.of(
            PhrasePattern.of("workloads done", s -> new Condition.WorkloadsDone()),
            PhrasePattern.of(
                    "replica <server> of <group> lags by at least <number>",
                    s -> new Condition.ReplicaLags(
                            s.read(0, SelectorParser::parse), s.read(1, NameParser::group), s.read(2, Numbers::parse))),
            PhrasePattern.of(
                    "<stream> has at least <number> messages",
                    s -> new Condition.HasMessages(s.read(0, NameParser::streamName), s.read(1, Numbers::parse))),
            PhrasePattern.of("<group> has a leader", s -> new Condition.HasLeader(s.read(0, NameParser::group))),
            PhrasePattern.of("<group> has no leader", s -> new Condition.HasNoLeader(s.read(0, NameParser::group))),
            PhrasePattern.of("<group> leader changed", s -> new Condition.LeaderChanged(s.read(0, NameParser::group))),
            PhrasePattern.of(
                    "<group> leader is <server>",
                    s -> new Condition.LeaderIs(s.read(0, NameParser::group), s.read(1, SelectorParser::parse))),
            PhrasePattern.of("<group> is current", s -> new Condition.IsCurrent(s.read(0, NameParser::group))),
            PhrasePattern.of(
                    "<group> has <number> replicas",
                    s -> new Condition.HasReplicas(
                            s.read(0, NameParser::group), s.read(1, ConditionParser::parseReplicaCount))),
            PhrasePattern.of(
                    "<server> holds no replica", s -> new Condition.HoldsReplicas(s.read(0, SelectorParser::parse), 0)),
            PhrasePattern.of(
                    "<server> holds <number> replicas",
                    s -> new Condition.HoldsReplicas(s.read(0, SelectorParser::parse), (int)
                            Math.min(s.read(1, Numbers::parse), Integer.MAX_VALUE))),
            PhrasePattern.of("<server> is offline", s -> new Condition.IsOffline(s.read(0, SelectorParser::parse))),
            PhrasePattern.of("<server> is online", s -> new Condition.IsOnline(s.read(0, SelectorParser::parse))));

    static final List<String> EXAMPLES =
            PHRASES.stream().map(PhrasePattern::example).toList();

    private ConditionParser() {}

    /** Parses one condition, or several joined by {@code and}. */
    public static Condition parse(String text) {
        List<Condition> parts = new ArrayList<>();
        Matcher and = AND.matcher(text);
        int start = 0;
        while (and.find()) {
            parts.add(parsePart(text, start, and.start()));
            start = and.end();
        }
        parts.add(parsePart(text, start, text.length()));
        return parts.size() == 1 ? parts.get(0) : new Condition.And(parts);
    }

    private static Condition parsePart(String text, int start, int end) {
        try {
            return parseSingle(text.substring(start, end));
        } catch (SyntaxException e) {
            throw e.shiftedBy(start);
        }
    }

    private static Condition parseSingle(String text) {
        return tryParse(text)
                .orElseThrow(() -> new SyntaxException(
                        0,
                        "invalid condition '" + text.strip() + "' (closest form: '"
                                + PhrasePattern.nearest(text, EXAMPLES) + "')"));
    }

    static Optional<Condition> tryParse(String text) {
        for (PhrasePattern<Condition> phrase : PHRASES) {
            Optional<Condition> condition = phrase.match(text);
            if (condition.isPresent()) {
                return condition;
            }
        }
        return Optional.empty();
    }

    private static int parseReplicaCount(String text) {
        long count = Numbers.parse(text);
        if (count < 1 || count > 5) {
            throw new SyntaxException(0, "invalid number of replicas '" + text + "': expected 1 to 5");
        }
        return (int) count;
    }
}
