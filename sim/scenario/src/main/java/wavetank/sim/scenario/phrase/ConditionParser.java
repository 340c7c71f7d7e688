package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.Condition;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.model.text.SyntaxException;

/** Parser for conditions such as {@code ORDERS has a leader}. */
public final class ConditionParser {
    /** The conjunction. After {@code >}, the word is the name of a consumer. */
    private static final Pattern AND = Pattern.compile("(?<!>)\\s+and\\s+");

    static final List<PhrasePattern<Condition>> PHRASES = List.of(
            PhrasePattern.of("workloads done", slots -> new Condition.WorkloadsDone()),
            PhrasePattern.of(
                    "replica <server> of <group> lags by at least <number>",
                    slots -> new Condition.ReplicaLags(
                            slots.read(0, SelectorParser::parse),
                            slots.read(1, NameParser::parseGroup),
                            slots.read(2, Numbers::parse))),
            PhrasePattern.of(
                    "<stream> has at least <number> messages",
                    slots -> new Condition.HasMessages(
                            slots.read(0, NameParser::validateStreamReference), slots.read(1, Numbers::parse))),
            PhrasePattern.of(
                    "<group> has a leader", slots -> new Condition.HasLeader(slots.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "<group> has no leader", slots -> new Condition.HasNoLeader(slots.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "<group> can commit", slots -> new Condition.CanCommit(slots.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "<group> cannot commit",
                    slots -> new Condition.CannotCommit(slots.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "<group> has converged",
                    slots -> new Condition.HasConverged(slots.read(0, NameParser::parseGroup))),
            PhrasePattern.of("all groups have converged", slots -> new Condition.AllConverged()),
            PhrasePattern.of(
                    "<group> leader changed",
                    slots -> new Condition.LeaderChanged(slots.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "<group> leader is <server>",
                    slots -> new Condition.LeaderIs(
                            slots.read(0, NameParser::parseGroup), slots.read(1, SelectorParser::parse))),
            PhrasePattern.of(
                    "<group> is current", slots -> new Condition.IsCurrent(slots.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "<group> has <number> replicas",
                    slots -> new Condition.HasReplicas(
                            slots.read(0, NameParser::parseGroup), slots.read(1, ConditionParser::parseReplicaCount))),
            PhrasePattern.of(
                    "<server> holds no replica",
                    slots -> new Condition.HoldsReplicas(slots.read(0, SelectorParser::parse), 0)),
            PhrasePattern.of(
                    "<server> holds <number> replicas",
                    slots -> new Condition.HoldsReplicas(slots.read(0, SelectorParser::parse), (int)
                            Math.min(slots.read(1, Numbers::parse), Integer.MAX_VALUE))),
            PhrasePattern.of(
                    "<server> is offline", slots -> new Condition.IsOffline(slots.read(0, SelectorParser::parse))),
            PhrasePattern.of(
                    "<server> is online", slots -> new Condition.IsOnline(slots.read(0, SelectorParser::parse))));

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
