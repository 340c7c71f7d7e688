package wavetank.core.api.common;

import java.util.List;

/** The paging fields of a list response, in items. {@code limit} is the page size. */
public record Page(int total, int offset, int limit) {
    /** Paging fields of a response that has no list. */
    public static final Page NONE = new Page(0, 0, 0);

    /** Returns the page at the requested offset, clamped to the bounds of the list. */
    public static Page at(int requestedOffset, int total, int limit) {
        return new Page(total, Math.min(Math.max(0, requestedOffset), total), limit);
    }

    /** Returns the items of the full list that are on this page. */
    public <T> List<T> slice(List<T> items) {
        return List.copyOf(items.subList(offset, offset + Math.min(total - offset, limit)));
    }

    /** Returns this page with a total of 0 if it is empty, which is how NATS reports empty pages of detailed lists. */
    public Page withZeroTotalIfEmpty() {
        return offset == total ? new Page(0, offset, limit) : this;
    }
}
