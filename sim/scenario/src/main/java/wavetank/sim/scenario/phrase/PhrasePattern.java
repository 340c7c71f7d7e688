package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.text.SyntaxException;

/**
 * A pattern of literal words and slots in angle brackets, such as
 * {@code replica <server> of <group> lags by at least <number>}. A colon after a word is optional in the input.
 */
final class PhrasePattern<T> {
    /** The slot values of a match, indexed from 0. */
    static final class Slots {
        private final MatchResult match;

        private Slots(MatchResult match) {
            this.match = match;
        }

        String text(int slot) {
            return match.group(slot + 1);
        }

        /** Parses a slot. Error offsets are made relative to the whole input. */
        <V> V read(int slot, Function<String, V> reader) {
            try {
                return reader.apply(text(slot));
            } catch (SyntaxException e) {
                throw e.shiftedBy(match.start(slot + 1));
            }
        }
    }

    private static final Pattern SLOT = Pattern.compile("<(\\w+)>");

    private final String example;
    private final Pattern pattern;
    private final Function<Slots, T> factory;

    private PhrasePattern(String syntax, Function<Slots, T> factory) {
        this.example = toExample(syntax);
        this.pattern = Pattern.compile(toRegex(syntax), Pattern.DOTALL);
        this.factory = factory;
    }

    static <T> PhrasePattern<T> of(String syntax, Function<Slots, T> factory) {
        return new PhrasePattern<>(syntax, factory);
    }

    /** Returns the pattern with example values in its slots. */
    String example() {
        return example;
    }

    /** Returns the parsed value, or empty if the text does not match. */
    Optional<T> match(String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.matches() ? Optional.of(factory.apply(new Slots(matcher.toMatchResult()))) : Optional.empty();
    }

    private static String toRegex(String syntax) {
        StringBuilder regex = new StringBuilder("\\s*");
        Matcher slot = SLOT.matcher(syntax);
        int end = 0;
        while (slot.find()) {
            regex.append(literalRegex(syntax.substring(end, slot.start()))).append(slotRegex(slot.group(1)));
            end = slot.end();
        }
        return regex.append(literalRegex(syntax.substring(end))).append("\\s*").toString();
    }

    private static String literalRegex(String literal) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < literal.length(); i++) {
            char c = literal.charAt(i);
            regex.append(
                    switch (c) {
                        case ' ' -> "\\s+";
                        case ':' -> "\\s*:?";
                        default -> Pattern.quote(String.valueOf(c));
                    });
        }
        return regex.toString();
    }

    private static String slotRegex(String slot) {
        return switch (slot) {
            case "group" -> "([^\\s>]+(?:\\s*>\\s*[^\\s>]+)?)";
            case "stream" -> "(\\S+?)";
            case "number", "time", "name" -> "([^\\s:]+)";
            case "fault" -> "(F\\d+)";
            case "compare", "limit" -> "\\s*([:<>=].*|between\\s.*)";
            default -> "(.+?)";
        };
    }

    private static String toExample(String syntax) {
        return syntax.replace("<group>", "X")
                .replace("<stream>", "X")
                .replace("<server>", "n1")
                .replace("<number>", "10")
                .replace("<time>", "20s")
                .replace("<fault>", "F1")
                .replace("<compare>", ": 0")
                .replace("<limit>", ": <= 20ms")
                .replace("<name>", "name")
                .replace("<path>", "file.txt")
                .replace("<text>", "text");
    }

    /** Returns the example with the smallest word-level edit distance to the text. */
    static String nearest(String text, List<String> examples) {
        String best = examples.get(0);
        double bestCost = Double.MAX_VALUE;
        for (String example : examples) {
            double cost = wordDistance(wordsOf(text), wordsOf(example));
            if (cost < bestCost) {
                best = example;
                bestCost = cost;
            }
        }
        return best;
    }

    private static List<String> wordsOf(String text) {
        List<String> words = new ArrayList<>();
        for (String word : text.substring(0, Math.min(text.length(), 200)).split("[\\s:]+", -1)) {
            if (!word.isEmpty()) {
                words.add(word);
            }
        }
        return words;
    }

    /**
     * Returns the edit distance between two word lists. An insertion or deletion costs 1, a substitution at most 1.2.
     */
    private static double wordDistance(List<String> a, List<String> b) {
        double[][] d = new double[a.size() + 1][b.size() + 1];
        for (int i = 0; i <= a.size(); i++) {
            for (int j = 0; j <= b.size(); j++) {
                if (i == 0 || j == 0) {
                    d[i][j] = i + j;
                } else {
                    double substitution = d[i - 1][j - 1] + substitutionCost(a.get(i - 1), b.get(j - 1));
                    d[i][j] = Math.min(substitution, Math.min(d[i - 1][j], d[i][j - 1]) + 1);
                }
            }
        }
        return d[a.size()][b.size()];
    }

    private static double substitutionCost(String a, String b) {
        int distance = SpellingSuggester.editDistance(a, b);
        double difference = (double) distance / Math.max(a.length(), b.length());
        // Words that differ in most letters are unrelated, however many letters they happen to share.
        return 1.2 * (difference > 0.7 ? 1 : difference);
    }
}
