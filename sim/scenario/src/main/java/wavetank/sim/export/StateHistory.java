package wavetank.sim.export;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/** What one thing was, one after the other: which state a server had, who led a group. */
final class StateHistory<T> {
    /** {@code from}, {@code to}: µs of virtual time. */
    record Span<T>(long from, long to, T state) {}

    private record Change<T>(long time, T state) {}

    private final List<Change<T>> changes = new ArrayList<>();

    /** From then on it is that. */
    void set(long time, T state) {
        if (changes.isEmpty() || !changes.get(changes.size() - 1).state().equals(state)) {
            changes.add(new Change<>(time, state));
        }
    }

    /** If it is such a thing now, it becomes another. */
    void replaceIf(long time, Predicate<T> condition, T replacement) {
        if (!changes.isEmpty() && condition.test(changes.get(changes.size() - 1).state())) {
            set(time, replacement);
        }
    }

    /** The same by another clock. */
    StateHistory<T> mapTimes(LongUnaryOperator mapping) {
        StateHistory<T> mapped = new StateHistory<>();
        changes.forEach(change -> mapped.set(mapping.applyAsLong(change.time()), change.state()));
        return mapped;
    }

    /** What it was between two times. */
    List<Span<T>> spansBetween(long from, long to) {
        List<Span<T>> spans = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            long begin = Math.max(from, changes.get(i).time());
            long replaceIf =
                    Math.min(to, i + 1 < changes.size() ? changes.get(i + 1).time() : to);
            if (begin < replaceIf) {
                spans.add(new Span<>(begin, replaceIf, changes.get(i).state()));
            }
        }
        return spans;
    }
}
