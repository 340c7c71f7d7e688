package wavetank.sim.check;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import wavetank.core.raft.RaftProfile;

/**
 * How a checker is to look.
 *
 * @param serverNames the servers' names, by number; may grow
 * @param versions those that servers run, or have run; may grow
 * @param skip rules that are not looked at
 * @param checkInterval S2 and S5 at every so manieth event of a group only
 * @param faultActive whether a fault is in force
 * @param clockSkewed whether the wall clock of a server has been wrong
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

    /** Whether a server runs, or has run, that version. */
    public boolean hasVersion(RaftProfile version) {
        return versions.contains(version);
    }

    /** All rules, at every event. */
    public static CheckerConfig all(List<String> serverNames, RaftProfile profile) {
        return new CheckerConfig(serverNames, List.of(profile), Set.of(), 1, () -> false, () -> false);
    }
}
