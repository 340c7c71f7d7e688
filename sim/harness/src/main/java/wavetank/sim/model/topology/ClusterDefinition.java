package wavetank.sim.model.topology;

import java.util.List;

/**
 * The servers and accounts defined by a set of nats-server configuration files.
 *
 * @param user the user for commands that do not specify one
 * @param warnings one-line warnings, with locations, about settings that are not simulated or were assumed
 */
public record ClusterDefinition(Topology topology, List<AccountSpec> accounts, String user, List<String> warnings) {
    public ClusterDefinition {
        accounts = List.copyOf(accounts);
        warnings = List.copyOf(warnings);
    }
}
