package wavetank.sim.scenario.conf;

import java.util.List;
import java.util.Optional;
import wavetank.sim.scenario.topology.AccountSpec;
import wavetank.sim.scenario.topology.Topology;

/**
 * What the file of one server says.
 *
 * @param location of its name
 * @param cluster absent: it stands alone
 * @param routes how many other servers, or itself too, the file leads to
 * @param gateways the clusters that it leads to, its own perhaps among them
 */
record ServerFile(
        ConfLocation location,
        Topology.Server server,
        boolean hasJetStream,
        Optional<String> cluster,
        Routes routes,
        List<Gateway> gateways,
        Accounts accounts) {
    /** Addresses of servers of the own cluster. */
    record Routes(ConfLocation location, int count) {}

    record Gateway(ConfLocation location, String cluster) {}

    /** {@code all}: the system account last, if it has users. */
    record Accounts(ConfLocation location, List<AccountSpec> all) {}
}
