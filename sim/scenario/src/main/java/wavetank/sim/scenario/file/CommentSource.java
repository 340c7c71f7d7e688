package wavetank.sim.scenario.file;

import java.util.List;

/** What a written scenario says to its readers. */
public interface CommentSource {
    /** Sentences above a top-level key. */
    List<String> above(String key);

    /** What stands behind a stream ({@code ORDERS}), a consumer ({@code ORDERS > NEW}) or {@code messages of ORDERS}; may be empty. */
    String inline(String item);
}
