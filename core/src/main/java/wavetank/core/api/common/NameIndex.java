package wavetank.core.api.common;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A map of named items with constant-time insertion, lookup and removal. The items are sorted by name lazily, in
 * {@link #sorted()}.
 */
public final class NameIndex<V extends NameIndex.Item> {
    /** An item with an immutable name. */
    public interface Item {
        String name();
    }

    private final Map<String, V> byName = new LinkedHashMap<>();

    /** Cached list of the items in name order; null if it must be rebuilt. */
    private @Nullable List<V> sorted;

    public @Nullable V get(String name) {
        return byName.get(name);
    }

    /** Adds an item, replacing any item with the same name. */
    public void put(V item) {
        byName.put(item.name(), item);
        sorted = null;
    }

    /** Removes and returns the named item, or returns null if it is absent. */
    public @Nullable V remove(String name) {
        V removed = byName.remove(name);
        sorted = removed == null ? sorted : null;
        return removed;
    }

    public void removeIf(Predicate<V> filter) {
        sorted = null;
        byName.values().removeIf(filter);
    }

    public void clear() {
        sorted = null;
        byName.clear();
    }

    /** Returns an unmodifiable snapshot of the items in name order. */
    public List<V> sorted() {
        List<V> items = sorted;
        if (items == null) {
            items = new ArrayList<>(byName.values());
            items.sort((a, b) -> a.name().compareTo(b.name()));
            sorted = items;
        }
        return Collections.unmodifiableList(items);
    }
}
