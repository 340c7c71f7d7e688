package wavetank.sim.explain;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of {@code explain}, as human-readable lines and as structured facts.
 *
 * @param facts the {@code --json} fields; values are strings, numbers, booleans, or lists and maps of these
 */
public record Explanation(List<String> lines, Map<String, Object> facts) {
    /** Maximum line width in characters. */
    static final int WIDTH = 100;

    public Explanation {
        lines = List.copyOf(lines);
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
    }

    /** Returns the lines, each terminated by a newline. */
    public String text() {
        return String.join("\n", lines) + "\n";
    }
}
