package wavetank.sim.scenario.file;

import java.util.List;

/** The source of the comments in a generated scenario file. */
public interface CommentSource {
    /** Returns the comments to write above a top-level key. */
    List<String> commentsAbove(String key);

    /**
     * Returns the end-of-line comment for a stream ({@code ORDERS}), a consumer ({@code ORDERS > NEW}) or a message
     * count ({@code messages of ORDERS}). An empty string means no comment.
     */
    String inlineComment(String item);
}
