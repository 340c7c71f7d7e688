package wavetank.sim.scenario.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/** Clusters and their servers; several clusters are joined by a full mesh of gateways. */
public record Topology(List<Cluster> clusters) {
    /** NATS limits of a server's JetStream unless a file sets others: 1 GiB memory, 10 GiB file. */
    public static final long DEFAULT_MAX_MEMORY = 1L << 30;

    public static final long DEFAULT_MAX_FILE = 10L << 30;

    /** Servers in topology order. */
    public record Cluster(String name, List<Server> servers) {
        public Cluster {
            servers = List.copyOf(servers);
        }
    }

    /**
     * One server.
     *
     * @param maxMemory bytes that JetStream may use in memory
     * @param maxFile bytes that JetStream may use in files
     * @param config its own options
     * @param ports where it listens when it is served
     */
    public record Server(
            String name, List<String> tags, long maxMemory, long maxFile, ServerConfig config, Ports ports) {
        public Server {
            tags = List.copyOf(tags);
        }

        /** The same, with these options before its own. */
        Server withOverrides(ServerConfig overrides) {
            return new Server(name, tags, maxMemory, maxFile, overrides.withDefaults(config), ports);
        }

        public static Server named(String name) {
            return new Server(name, List.of(), DEFAULT_MAX_MEMORY, DEFAULT_MAX_FILE, ServerConfig.NONE, Ports.NONE);
        }
    }

    /** Ports for clients and for monitoring; absent: by the server's place in the topology. */
    public record Ports(OptionalInt clients, OptionalInt monitoring) {
        public static final Ports NONE = new Ports(OptionalInt.empty(), OptionalInt.empty());
    }

    public Topology {
        clusters = List.copyOf(clusters);
    }

    /** Cluster {@code C1} with servers n1 … nk. */
    public static Topology ofServers(int count) {
        return new Topology(List.of(new Cluster("C1", numberedServers(count, ""))));
    }

    /** A cluster whose servers are called n1-c1 … for the name C1. */
    public static Cluster cluster(String name, int count) {
        return new Cluster(name, numberedServers(count, "-" + name.toLowerCase(Locale.ROOT)));
    }

    /** The same, with these options before the servers' own. */
    public Topology withOverrides(ServerConfig config) {
        return new Topology(clusters.stream()
                .map(c -> new Cluster(
                        c.name(),
                        c.servers().stream().map(s -> s.withOverrides(config)).toList()))
                .toList());
    }

    private static List<Server> numberedServers(int count, String suffix) {
        List<Server> servers = new ArrayList<>();
        for (int k = 1; k <= count; k++) {
            servers.add(Server.named("n" + k + suffix));
        }
        return servers;
    }

    /** All servers, cluster after cluster. */
    public List<Server> servers() {
        return clusters.stream().flatMap(c -> c.servers().stream()).toList();
    }

    public List<String> serverNames() {
        return servers().stream().map(Server::name).toList();
    }

    /** The cluster of a server. */
    public Optional<Cluster> clusterOf(String server) {
        return clusters.stream()
                .filter(c -> c.servers().stream().anyMatch(s -> s.name().equals(server)))
                .findFirst();
    }
}
