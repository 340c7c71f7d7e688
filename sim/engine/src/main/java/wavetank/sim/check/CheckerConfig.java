package wavetank.sim.check;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import wavetank.core.raft.RaftProfile;

/**
 * The configuration of the invariant checkers.
 *
 * @param serverNames server names by index; a live view that may grow
 * @param versions the Raft profiles (server versions) that servers run or have run; a live view that may grow
 * @param skip the invariants that are not checked
 * @param checkInterval the number of a Raft group's events between checks of log matching (S2) and state machine
 *     safety (S5); at least 1
 * @param faultActive whether a fault is currently active
 * @param clockSkewed whether any server's wall clock has been skewed
 */
public record CheckerConfig(
        List<String> serverNames,
        List<RaftProfile> versions,
        Set<Invariant> skip,
        int checkInterval,
        BooleanSupplier faultActive,
        BooleanSupplier clockSkewed) {
    public CheckerConfig {
        assert checkInterval >= 1 : checkInterval;
        serverNames = Collections.unmodifiableList(serverNames);
        versions = Collections.unmodifiableList(versions);
    }

    /** Returns whether any server runs or has run the given version. */
    public boolean hasVersion(RaftProfile version) {
        return versions.contains(version);
    }

    /** Returns a configuration that checks all invariants at every event. */
    public static CheckerConfig all(List<String> serverNames, RaftProfile profile) {
        return new CheckerConfig(serverNames, List.of(profile), Set.of(), 1, () -> false, () -> false);
    }
}
