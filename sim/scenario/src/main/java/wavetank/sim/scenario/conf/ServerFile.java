package wavetank.sim.scenario.conf;

import java.util.List;
import java.util.Optional;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.Topology;

/**
 * The settings read from one server's configuration file.
 *
 * @param location location of the server name
 * @param cluster the cluster name; empty for a standalone server
 * @param routes the configured routes, which may include the server itself
 * @param gateways the remote clusters, which may include the server's own
 */
record ServerFile(
        ConfLocation location,
        Topology.Server server,
        boolean hasJetStream,
        Optional<String> cluster,
        Routes routes,
        List<Gateway> gateways,
        Accounts accounts) {
    /** The number of distinct route addresses. */
    record Routes(ConfLocation location, int count) {}

    record Gateway(ConfLocation location, String cluster) {}

    /** The accounts. The system account comes last and is included only if it has users. */
    record Accounts(ConfLocation location, List<AccountSpec> all) {}
}
