package wavetank.sim.scenario;

import java.util.List;
import java.util.function.Function;

/**
 * A text in which <code>${selector}</code> stands for the name of one server.
 *
 * @param text as the file has it
 */
public record TextTemplate(String text, List<Part> parts) {
    public sealed interface Part {}

    public record Literal(String text) implements Part {}

    public record Placeholder(ServerSelector selector) implements Part {}

    public TextTemplate {
        parts = List.copyOf(parts);
    }

    /** A text without selectors. */
    public static TextTemplate literal(String text) {
        return new TextTemplate(text, List.of(new Literal(text)));
    }

    /** The text with each selector replaced by what {@code resolver} says. */
    public String expand(Function<ServerSelector, String> resolver) {
        StringBuilder expanded = new StringBuilder();
        for (Part part : parts) {
            if (part instanceof Literal literal) {
                expanded.append(literal.text());
            } else if (part instanceof Placeholder placeholder) {
                expanded.append(resolver.apply(placeholder.selector()));
            } else {
                throw new AssertionError(part);
            }
        }
        return expanded.toString();
    }
}
