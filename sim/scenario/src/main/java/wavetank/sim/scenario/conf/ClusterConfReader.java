package wavetank.sim.scenario.conf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.model.topology.Topology;

/** Reads the configuration files of several servers and groups the servers into clusters. */
public final class ClusterConfReader {
    private final ConfWarnings warnings = new ConfWarnings();
    private final List<ServerFile> files = new ArrayList<>();
    private final List<ConfLocation> serversWithoutJetStream = new ArrayList<>();

    private ClusterConfReader() {}

    /**
     * Reads one configuration file per server.
     *
     * @param invocations one entry per server: a file name with optional environment variables and nats-server
     *     flags, such as {@code n1.conf}, {@code SERVER_NAME=n1 nats.conf} or {@code nats.conf --name n1}
     * @param base the file against whose directory relative paths are resolved; empty for the working directory
     * @throws wavetank.sim.model.ScenarioException at the first error in a file
     * @throws wavetank.sim.model.text.SyntaxException if an invocation is malformed or its file cannot be read
     */
    public static ClusterDefinition read(List<String> invocations, String base, ConfEnvironment environment) {
        ClusterConfReader reader = new ClusterConfReader();
        for (String invocation : invocations) {
            reader.add(
                    ServerConfReader.read(ServerInvocation.parse(invocation).read(base, environment), reader.warnings));
        }
        return reader.buildDefinition();
    }

    private void add(ServerFile file) {
        for (ServerFile other : files) {
            if (other.server().name().equals(file.server().name())) {
                throw file.location()
                        .error("duplicate server '" + file.server().name() + "' (first declared at " + other.location()
                                + "; append '--name n2' to the file name to rename it)");
            }
        }
        if (file.hasJetStream()) {
            files.add(file);
        } else {
            serversWithoutJetStream.add(file.location());
            warnings.add(file.location(), "the server is ignored, because JetStream is disabled");
        }
    }

    private ClusterDefinition buildDefinition() {
        if (files.isEmpty()) {
            throw serversWithoutJetStream
                    .get(0)
                    .error("no server has JetStream enabled; add 'jetstream: enabled' or a jetstream { } block");
        }
        if (files.size() == 1) {
            throw files.get(0)
                    .location()
                    .error("a JetStream cluster requires at least two servers; provide one file per server");
        }
        Map<String, List<ServerFile>> clusters = new LinkedHashMap<>();
        for (ServerFile file : files) {
            clusters.computeIfAbsent(clusterName(file), name -> new ArrayList<>())
                    .add(file);
        }
        checkGateways(clusters);
        clusters.values().forEach(this::checkRoutes);
        boolean keepClientPorts = hasDistinctPorts(Topology.Ports::clients);
        boolean keepMonitoringPorts = hasDistinctPorts(Topology.Ports::monitoring);
        List<Topology.Cluster> topologyClusters = new ArrayList<>();
        clusters.forEach((name, members) -> topologyClusters.add(new Topology.Cluster(
                name,
                members.stream()
                        .map(file -> withPorts(file.server(), keepClientPorts, keepMonitoringPorts))
                        .toList())));
        List<AccountSpec> accounts = accounts();
        return new ClusterDefinition(
                new Topology(topologyClusters), accounts, AccountSpec.defaultUser(accounts), warnings.lines());
    }

    private static String clusterName(ServerFile file) {
        return file.cluster().orElseThrow(() -> file.location()
                .error("'" + file.server().name() + "' has no 'cluster' block; every server must belong to a cluster"));
    }

    private void checkRoutes(List<ServerFile> members) {
        for (ServerFile file : members) {
            int routeCount = file.routes().count();
            if (routeCount > members.size()) {
                warnings.add(
                        file.routes().location(),
                        routeCount + " routes, but files for only " + members.size()
                                + " servers; the others are not simulated");
            }
        }
    }

    /**
     * Checks that every pair of clusters is connected. A gateway on one side is enough, because the other side
     * discovers it.
     */
    private void checkGateways(Map<String, List<ServerFile>> clusters) {
        for (ServerFile file : files) {
            for (ServerFile.Gateway gateway : file.gateways()) {
                if (!clusters.containsKey(gateway.cluster())) {
                    warnings.add(
                            gateway.location(),
                            "cluster '" + gateway.cluster()
                                    + "' is not simulated, because no file defines a server in it");
                }
            }
        }
        List<String> names = new ArrayList<>(clusters.keySet());
        for (String first : names) {
            for (String other : names.subList(names.indexOf(first) + 1, names.size())) {
                if (!hasGatewayTo(clusters, first, other) && !hasGatewayTo(clusters, other, first)) {
                    throw files(clusters, other)
                            .get(0)
                            .location()
                            .error("no gateway connects the clusters '" + first + "' and '" + other
                                    + "'; one must list the other in gateway { gateways: [ ] }");
                }
            }
        }
    }

    private static boolean hasGatewayTo(Map<String, List<ServerFile>> clusters, String from, String to) {
        return files(clusters, from).stream()
                .flatMap(file -> file.gateways().stream())
                .anyMatch(gateway -> gateway.cluster().equals(to));
    }

    private static List<ServerFile> files(Map<String, List<ServerFile>> clusters, String name) {
        return clusters.getOrDefault(name, List.of());
    }

    /**
     * Returns whether every server has a port of this kind and no two are equal. If not, the servers cannot share a
     * host with these ports, so the simulator assigns ports by server index.
     */
    private boolean hasDistinctPorts(Function<Topology.Ports, OptionalInt> portOf) {
        List<OptionalInt> ports =
                files.stream().map(file -> portOf.apply(file.server().ports())).toList();
        return ports.stream().allMatch(OptionalInt::isPresent)
                && ports.stream().distinct().count() == ports.size();
    }

    private static Topology.Server withPorts(
            Topology.Server server, boolean keepClientPort, boolean keepMonitoringPort) {
        Topology.Ports ports = new Topology.Ports(
                keepClientPort ? server.ports().clients() : OptionalInt.empty(),
                keepMonitoringPort ? server.ports().monitoring() : OptionalInt.empty());
        return new Topology.Server(
                server.name(), server.tags(), server.maxMemory(), server.maxFile(), server.config(), ports);
    }

    /** Returns the accounts of the first server, which are used for all servers. */
    private List<AccountSpec> accounts() {
        ServerFile first = files.get(0);
        for (ServerFile file : files) {
            if (!file.accounts().all().equals(first.accounts().all())) {
                warnings.add(
                        file.accounts().location(),
                        "accounts differ from those in " + first.location().file()
                                + ", which are used for all servers");
            }
        }
        return first.accounts().all();
    }
}
