package wavetank.sim.model;

import java.util.List;
import java.util.function.Function;

/**
 * A string with <code>${selector}</code> placeholders, each of which expands to the name of one server.
 *
 * @param text the source text
 */
public record TextTemplate(String text, List<Part> parts) {
    public sealed interface Part {}

    public record Literal(String text) implements Part {}

    public record Placeholder(ServerSelector selector) implements Part {}

    public TextTemplate {
        parts = List.copyOf(parts);
    }

    /** Creates a template without placeholders. */
    public static TextTemplate literal(String text) {
        return new TextTemplate(text, List.of(new Literal(text)));
    }

    /** Returns the text with each placeholder replaced by the result of {@code resolver}. */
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
