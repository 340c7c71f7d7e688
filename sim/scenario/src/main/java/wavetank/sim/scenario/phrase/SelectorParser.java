package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.SyntaxException;

/** Parser for server selectors such as {@code leader of ORDERS}. */
public final class SelectorParser {
    private static final int MAX_LENGTH = 2_000;

    private static final List<PhrasePattern<ServerSelector>> PHRASES = List.of(
            PhrasePattern.of("one", s -> new ServerSelector.One()),
            PhrasePattern.of("minority", s -> new ServerSelector.Minority()),
            PhrasePattern.of("majority", s -> new ServerSelector.Majority()),
            PhrasePattern.of("all", s -> new ServerSelector.All()),
            PhrasePattern.of("that server", s -> new ServerSelector.PreviousSelection()),
            PhrasePattern.of("meta leader", s -> new ServerSelector.LeaderOf(new GroupRef.Meta())),
            PhrasePattern.of("leader of <group>", s -> new ServerSelector.LeaderOf(s.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "one follower of <group>",
                    s -> new ServerSelector.OneFollowerOf(s.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "followers of <group>", s -> new ServerSelector.FollowersOf(s.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "replicas of <group>", s -> new ServerSelector.ReplicasOf(s.read(0, NameParser::parseGroup))),
            PhrasePattern.of(
                    "non-replicas of <group>",
                    s -> new ServerSelector.NonReplicasOf(s.read(0, NameParser::parseGroup))),
            PhrasePattern.of("server <name>", s -> new ServerSelector.Server(s.text(0))),
            PhrasePattern.of("cluster <name>", s -> new ServerSelector.InCluster(s.text(0))),
            PhrasePattern.of("tag <text>", s -> new ServerSelector.Tagged(s.text(0))),
            PhrasePattern.of("any of [<list>]", s -> new ServerSelector.AnyOf(s.read(0, SelectorParser::parseList))),
            PhrasePattern.of("all but <server>", s -> new ServerSelector.AllBut(s.read(0, SelectorParser::parse))),
            PhrasePattern.of("[<list>]", s -> new ServerSelector.Union(s.read(0, SelectorParser::parseList))));

    private static final List<String> EXAMPLES = examples();

    private SelectorParser() {}

    private static List<String> examples() {
        List<String> examples = new ArrayList<>();
        for (PhrasePattern<ServerSelector> phrase : PHRASES) {
            examples.add(phrase.example().replace("<list>", "n1, n2"));
        }
        return List.copyOf(examples);
    }

    /** Returns the selectors that consist of a single keyword. */
    public static List<String> keywords() {
        return EXAMPLES.stream().filter(example -> example.indexOf(' ') < 0).toList();
    }

    /** Returns an example of a selector that starts with the word, such as {@code leader of X} for {@code leader}. */
    public static Optional<String> exampleStartingWith(String word) {
        return EXAMPLES.stream()
                .filter(example -> example.startsWith(word + " "))
                .findFirst();
    }

    /** Parses a selector. A single word that is not a keyword is a server name. */
    public static ServerSelector parse(String text) {
        String stripped = text.strip();
        if (stripped.length() > MAX_LENGTH) {
            throw new SyntaxException(0, "the selector is longer than " + MAX_LENGTH + " characters");
        }
        if (stripped.startsWith("$")) {
            return new ServerSelector.Labeled(parseLabel(stripped));
        }
        for (PhrasePattern<ServerSelector> phrase : PHRASES) {
            Optional<ServerSelector> selector = phrase.match(text);
            if (selector.isPresent()) {
                return selector.get();
            }
        }
        if (NameParser.isServerName(stripped)) {
            return new ServerSelector.Server(stripped);
        }
        throw new SyntaxException(
                0,
                "invalid server selector '" + stripped + "' (closest form: '"
                        + PhrasePattern.nearest(stripped, EXAMPLES) + "')");
    }

    private static String parseLabel(String text) {
        try {
            return NameParser.validateLabel(text.substring(1));
        } catch (SyntaxException e) {
            throw e.shiftedBy(1);
        }
    }

    /** Parses a list, splitting it at commas outside brackets. */
    private static List<ServerSelector> parseList(String text) {
        List<ServerSelector> members = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int position = 0; position <= text.length(); position++) {
            char c = position < text.length() ? text.charAt(position) : ',';
            depth += c == '[' ? 1 : c == ']' ? -1 : 0;
            if (c == ',' && (depth == 0 || position == text.length())) {
                members.add(parseMember(text, start, position));
                start = position + 1;
            }
        }
        return members;
    }

    private static ServerSelector parseMember(String text, int start, int end) {
        try {
            return parse(text.substring(start, end));
        } catch (SyntaxException e) {
            throw e.shiftedBy(start);
        }
    }
}
