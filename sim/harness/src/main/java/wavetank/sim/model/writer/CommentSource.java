package wavetank.sim.model.writer;

import java.util.List;

/** The source of the comments in a generated scenario file. */
public interface CommentSource {
    /** A source without comments. */
    CommentSource NONE = new CommentSource() {};

    /** Returns the comments to write above a top-level key. The topology's key is always {@code clusters}. */
    default List<String> commentsAbove(String key) {
        return List.of();
    }

    /**
     * Returns the comments to write above the timeline entry with the given 0-based index. The index after the last
     * entry stands for the end of the timeline.
     */
    default List<String> commentsAboveEntry(int index) {
        return List.of();
    }

    /**
     * Returns the end-of-line comment for a stream ({@code ORDERS}), a consumer ({@code ORDERS > NEW}) or a message
     * count ({@code messages of ORDERS}). An empty string means no comment.
     */
    default String inlineComment(String item) {
        return "";
    }
}
