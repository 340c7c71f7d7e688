package wavetank.sim.scenario.topology;

import java.util.List;

/**
 * What servers' configurations give a scenario to stand on.
 *
 * @param user who runs commands that name nobody
 * @param warnings what is not simulated or assumed, with its place, a line each
 */
public record ClusterDefinition(Topology topology, List<AccountSpec> accounts, String user, List<String> warnings) {
    public ClusterDefinition {
        accounts = List.copyOf(accounts);
        warnings = List.copyOf(warnings);
    }
}
