package wavetank.core.api.common;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Things by name. To add, find or remove one takes as long however many there are: a {@link LinkedHashMap} keeps the hashes of its keys, so that it looks at no other thing on its
 * way, as a tree does. Only who walks over them needs their order.
 */
public final class NameIndex<V extends NameIndex.Item> {
    /** Something with a name, which never changes. */
    public interface Item {
        String name();
    }

    private final Map<String, V> byName = new LinkedHashMap<>();

    /** All in the order of their names; null: has to be made again. */
    private @Nullable List<V> sorted;

    public @Nullable V get(String name) {
        return byName.get(name);
    }

    /** Adds one, in the place of another of its name if there is one. */
    public void put(V item) {
        byName.put(item.name(), item);
        sorted = null;
    }

    /** Returns what it was, or null. */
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

    /** All there are now, in the order of their names. */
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
