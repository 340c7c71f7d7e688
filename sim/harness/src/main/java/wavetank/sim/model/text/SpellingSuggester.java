package wavetank.sim.model.text;

import java.util.Locale;
import java.util.Optional;

/** Spelling suggestions for error messages. */
public final class SpellingSuggester {
    private SpellingSuggester() {}

    /** Returns {@code (did you mean 'x'?)} with a leading space, or an empty string if no candidate is close. */
    public static String didYouMean(String word, Iterable<String> candidates) {
        return nearest(word, candidates)
                .map(candidate -> " (did you mean '" + candidate + "'?)")
                .orElse("");
    }

    /**
     * Returns the closest candidate. Ties go to a candidate of the same length as the word, then to the first. The edit
     * distance may be at most a third of the word's length, and must be 0 for words shorter than three characters.
     */
    public static Optional<String> nearest(String word, Iterable<String> candidates) {
        Optional<String> best = Optional.empty();
        int maxDistance = word.length() < 3 ? 0 : Math.max(1, word.length() / 3);
        int bestDistance = maxDistance + 1;
        for (String candidate : candidates) {
            int distance = editDistance(normalize(word), normalize(candidate));
            boolean nearer = distance < bestDistance;
            boolean winsTie = distance == bestDistance
                    && best.isPresent()
                    && sameLength(word, candidate)
                    && !sameLength(word, best.get());
            if (nearer || winsTie) {
                best = Optional.of(candidate);
                bestDistance = distance;
            }
        }
        return best;
    }

    private static boolean sameLength(String a, String b) {
        return a.length() == b.length();
    }

    private static String normalize(String word) {
        String s = word.length() > 60 ? word.substring(0, 60) : word;
        return s.toLowerCase(Locale.ROOT).replace('_', ' ').replace('-', ' ');
    }

    /** Returns the edit distance, counting insertions, deletions, substitutions and adjacent transpositions. */
    public static int editDistance(String a, String b) {
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                d[i][j] = i == 0 || j == 0 ? i + j : cellCost(d, a, b, i, j);
            }
        }
        return d[a.length()][b.length()];
    }

    private static int cellCost(int[][] d, String a, String b, int i, int j) {
        int substitutionCost = d[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        int best = Math.min(substitutionCost, Math.min(d[i - 1][j], d[i][j - 1]) + 1);
        boolean isTransposition =
                i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return isTransposition ? Math.min(best, d[i - 2][j - 2] + 1) : best;
    }
}
