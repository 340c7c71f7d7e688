package wavetank.sim.export;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/** The sequence of states of one entity over time, such as a server's state or a group's leader. */
final class StateHistory<T> {
    /** A period with a constant state. {@code from} and {@code to} are in virtual µs. */
    record Span<T>(long from, long to, T state) {}

    private record Change<T>(long time, T state) {}

    private final List<Change<T>> changes = new ArrayList<>();

    /** Records the state from the given time on. */
    void set(long time, T state) {
        if (changes.isEmpty() || !changes.get(changes.size() - 1).state().equals(state)) {
            changes.add(new Change<>(time, state));
        }
    }

    /** Records a new state if the current one matches a condition. */
    void replaceIf(long time, Predicate<T> condition, T replacement) {
        if (!changes.isEmpty() && condition.test(changes.get(changes.size() - 1).state())) {
            set(time, replacement);
        }
    }

    /** Returns a copy with every time converted by the given function. */
    StateHistory<T> mapTimes(LongUnaryOperator mapping) {
        StateHistory<T> mapped = new StateHistory<>();
        changes.forEach(change -> mapped.set(mapping.applyAsLong(change.time()), change.state()));
        return mapped;
    }

    /** Returns the spans that overlap an interval, clipped to it. */
    List<Span<T>> spansBetween(long from, long to) {
        List<Span<T>> spans = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            long begin = Math.max(from, changes.get(i).time());
            long end = Math.min(to, i + 1 < changes.size() ? changes.get(i + 1).time() : to);
            if (begin < end) {
                spans.add(new Span<>(begin, end, changes.get(i).state()));
            }
        }
        return spans;
    }
}
