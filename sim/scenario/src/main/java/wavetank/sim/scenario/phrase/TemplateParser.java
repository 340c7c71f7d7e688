package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import wavetank.sim.scenario.NatsCommandLine;
import wavetank.sim.scenario.ServerSelector;
import wavetank.sim.scenario.TextTemplate;
import wavetank.sim.scenario.text.ShellWords;
import wavetank.sim.scenario.text.SyntaxException;

/**
 * Reads texts with <code>${selector}</code> in them.
 *
 * @param isLabel whether a bare word in braces is a name that {@code as} gives, and not a server
 */
public record TemplateParser(Predicate<String> isLabel) {
    /** Reads any text. */
    public TextTemplate parse(String text) {
        List<TextTemplate.Part> parts = new ArrayList<>();
        int at = 0;
        for (int open = text.indexOf("${"); open >= 0; open = text.indexOf("${", at)) {
            int close = text.indexOf('}', open);
            if (close < 0) {
                throw new SyntaxException(open, "a ${ is not closed");
            }
            if (open > at) {
                parts.add(new TextTemplate.Literal(text.substring(at, open)));
            }
            parts.add(new TextTemplate.Placeholder(parseSelector(text, open + 2, close)));
            at = close + 1;
        }
        if (at < text.length()) {
            parts.add(new TextTemplate.Literal(text.substring(at)));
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

    /** Reads a command of the {@code nats} tool. */
    public NatsCommandLine parseCommand(String text) {
        List<String> words = ShellWords.split(text);
        if (words.isEmpty() || !words.get(0).equals("nats")) {
            throw new SyntaxException(0, "a command begins with 'nats': 'nats " + firstLine(text) + "'?");
        }
        if (words.size() == 1) {
            throw new SyntaxException(0, "'nats' alone does nothing (such as 'nats stream report')");
        }
        return new NatsCommandLine(parse(text), arguments(words.subList(1, words.size())));
    }

    /** The words of a line, quotes taken off. */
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
