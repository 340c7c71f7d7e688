package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import wavetank.sim.model.NatsCommandLine;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.model.text.SyntaxException;

/**
 * Parser for strings with <code>${selector}</code> placeholders.
 *
 * @param isLabel tests whether a bare word in a placeholder is a label declared with {@code as} rather than a
 *     server name
 */
public record TemplateParser(Predicate<String> isLabel) {
    /** Parses a string into literals and placeholders. */
    public TextTemplate parse(String text) {
        List<TextTemplate.Part> parts = new ArrayList<>();
        int position = 0;
        for (int open = text.indexOf("${"); open >= 0; open = text.indexOf("${", position)) {
            int close = text.indexOf('}', open);
            if (close < 0) {
                throw new SyntaxException(open, "unterminated ${");
            }
            if (open > position) {
                parts.add(new TextTemplate.Literal(text.substring(position, open)));
            }
            parts.add(new TextTemplate.Placeholder(parseSelector(text, open + 2, close)));
            position = close + 1;
        }
        if (position < text.length()) {
            parts.add(new TextTemplate.Literal(text.substring(position)));
        }
        return new TextTemplate(text, parts);
    }

    private ServerSelector parseSelector(String text, int start, int end) {
        String inner = text.substring(start, end);
        if (isLabel.test(inner.strip())) {
            return new ServerSelector.Labeled(inner.strip());
        }
        try {
            return SelectorParser.parse(inner);
        } catch (SyntaxException e) {
            throw e.shiftedBy(start);
        }
    }

    /** Parses a {@code nats} CLI command. */
    public NatsCommandLine parseCommand(String text) {
        List<String> words = ShellWords.split(text);
        if (words.isEmpty() || !words.get(0).equals("nats")) {
            throw new SyntaxException(
                    0, "a command must start with 'nats' (did you mean 'nats " + firstLine(text) + "'?)");
        }
        if (words.size() == 1) {
            throw new SyntaxException(0, "'nats' requires a subcommand, as in 'nats stream report'");
        }
        return new NatsCommandLine(parse(text), arguments(words.subList(1, words.size())));
    }

    /**
     * Splits a line into arguments by shell quoting rules, removes the quotes, and parses each argument as a template.
     */
    public List<TextTemplate> parseArguments(String text) {
        return arguments(ShellWords.split(text));
    }

    private List<TextTemplate> arguments(List<String> words) {
        return words.stream().map(this::parse).toList();
    }

    private static String firstLine(String text) {
        return text.strip().lines().findFirst().orElse("…");
    }
}
