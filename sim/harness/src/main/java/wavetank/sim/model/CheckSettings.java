package wavetank.sim.model;

import java.util.List;
import java.util.OptionalLong;
import wavetank.sim.check.Invariant;

/**
 * Settings of the invariant checker.
 *
 * @param skip invariants that are not checked
 * @param every number of events between two checks of the expensive invariants
 * @param minAcked acknowledged publishes required for a conclusive run; if empty, 1 when there is a publish
 *     workload
 */
public record CheckSettings(List<Invariant> skip, int every, OptionalLong minAcked) {
    public static final CheckSettings DEFAULT = new CheckSettings(List.of(), 1, OptionalLong.empty());

    public CheckSettings {
        skip = List.copyOf(skip);
    }

    /** Returns whether every invariant is skipped, which is the same as running without checks. */
    public boolean skipsAll() {
        return !skip.isEmpty() && skip.containsAll(List.of(Invariant.values()));
    }
}
