package wavetank.core.api.common;

import java.util.List;

/** Where an answer stands in a longer list: counts of items; {@code limit} is the page size. */
public record Page(int total, int offset, int limit) {
    /** Of a list that nobody has made. */
    public static final Page NONE = new Page(0, 0, 0);

    /** The page that begins at {@code requestedOffset}, or where the list begins or ends. */
    public static Page at(int requestedOffset, int total, int limit) {
        return new Page(total, Math.min(Math.max(0, requestedOffset), total), limit);
    }

    /** What is on this page of the whole list. */
    public <T> List<T> slice(List<T> items) {
        return List.copyOf(items.subList(offset, offset + Math.min(total - offset, limit)));
    }

    /** How lists with details say that there is nothing on this page: as if there were nothing at all. */
    public Page withZeroTotalIfEmpty() {
        return offset == total ? new Page(0, offset, limit) : this;
    }
}
