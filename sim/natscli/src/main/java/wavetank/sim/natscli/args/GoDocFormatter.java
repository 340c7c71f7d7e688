package wavetank.sim.natscli.args;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Text formatter that matches Go's {@code go/doc/comment}. It wraps paragraphs into lines of nearly equal length,
 * prefers line breaks after punctuation, and treats indented lines as code, which is not wrapped.
 */
final class GoDocFormatter {
    /**
     * Cost of a line break that does not follow punctuation. Unused columns cost their count squared, so this equals
     * eight unused columns.
     */
    private static final long BREAK_PENALTY = 64;

    /**
     * A heading starts with a capital and ends with a letter or digit. Its only punctuation is commas, parentheses,
     * hyphens, possessives and dots inside words.
     */
    private static final Pattern HEADING =
            Pattern.compile("\\p{Lu}(?:[\\p{L}\\p{N} ,()\\-]|'s(?= )|\\.(?=\\S))*[\\p{L}\\p{N}]");

    private static final String CODE_INDENT = "  ";

    private GoDocFormatter() {}

    /** Formats text into lines of at most {@code width} characters, unless a single word is longer. */
    static List<String> format(String text, int width) {
        List<String> out = new ArrayList<>();
        List<String> block = new ArrayList<>();
        List<String> lines = (text + "\n\n").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean blank = line.isBlank();
            if (!block.isEmpty() && (blank || isCode(line) != isCode(block.get(0)))) {
                appendBlock(block, width, out);
                block.clear();
            }
            if (!blank) {
                block.add(isHeading(lines, i) ? "# " + line : line);
            }
        }
        if (!block.isEmpty()) {
            appendBlock(block, width, out);
        }
        return out;
    }

    /** Returns whether a line stands alone between paragraphs and looks like a heading (Go {@code isOldHeading}). */
    private static boolean isHeading(List<String> lines, int i) {
        boolean standalone = i > 0
                && i + 2 < lines.size()
                && lines.get(i - 1).isBlank()
                && lines.get(i + 1).isBlank()
                && !lines.get(i + 2).isBlank()
                && !isCode(lines.get(i + 2));
        return standalone && HEADING.matcher(lines.get(i)).matches();
    }

    private static boolean isCode(String line) {
        return line.startsWith(" ") || line.startsWith("\t");
    }

    private static void appendBlock(List<String> block, int width, List<String> out) {
        if (!out.isEmpty()) {
            out.add("");
        }
        if (isCode(block.get(0))) {
            int indent = block.stream().mapToInt(GoDocFormatter::indent).min().orElseThrow();
            block.forEach(line -> out.add((CODE_INDENT + line.substring(indent)).stripTrailing()));
            return;
        }
        out.addAll(wrap(String.join(" ", block), width));
    }

    private static int indent(String line) {
        int n = 0;
        while (n < line.length() && Character.isWhitespace(line.charAt(n))) {
            n++;
        }
        return n;
    }

    /**
     * Wraps a paragraph. Minimizes overflow first, then the sum of squared unused columns of all lines but the last.
     */
    private static List<String> wrap(String text, int width) {
        List<String> words = List.of(text.strip().split("\\s+"));
        int count = words.size();
        int[] wordEnd = new int[count + 1];
        for (int i = 0; i < count; i++) {
            wordEnd[i + 1] =
                    wordEnd[i] + words.get(i).codePointCount(0, words.get(i).length()) + 1;
        }
        long[] overflow = new long[count + 1];
        long[] cost = new long[count + 1];
        int[] lineStart = new int[count + 1];
        for (int j = 1; j <= count; j++) {
            lineStart[j] = -1;
            for (int i = 0; i < j; i++) {
                int length = wordEnd[j] - 1 - wordEnd[i];
                long square = (long) (width - length) * (width - length);
                long penalty = endsInPunctuation(words.get(j - 1)) ? 0 : BREAK_PENALTY;
                boolean lastLineFits = j == count && length <= width;
                long newOverflow = overflow[i] + (length > width ? square : 0);
                long newCost = cost[i] + (lastLineFits ? 0 : penalty + (length > width ? 0 : square));
                if (lineStart[j] < 0
                        || newOverflow < overflow[j]
                        || (newOverflow == overflow[j] && newCost < cost[j])) {
                    lineStart[j] = i;
                    overflow[j] = newOverflow;
                    cost[j] = newCost;
                }
            }
        }
        List<String> lines = new ArrayList<>();
        for (int j = count; j > 0; j = lineStart[j]) {
            lines.add(0, String.join(" ", words.subList(lineStart[j], j)));
        }
        return lines;
    }

    private static boolean endsInPunctuation(String word) {
        return ".,:;".indexOf(word.charAt(word.length() - 1)) >= 0;
    }
}
