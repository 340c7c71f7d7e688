package wavetank.sim.model.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/** The clusters of a scenario and their servers. Multiple clusters are connected by a full mesh of gateways. */
public record Topology(List<Cluster> clusters) {
    /** Default JetStream limits of a server: 1 GiB of memory and 10 GiB of file storage. */
    public static final long DEFAULT_MAX_MEMORY = 1L << 30;

    public static final long DEFAULT_MAX_FILE = 10L << 30;

    /** A cluster and its servers, in declaration order. */
    public record Cluster(String name, List<Server> servers) {
        public Cluster {
            servers = List.copyOf(servers);
        }
    }

    /**
     * A server definition.
     *
     * @param maxMemory JetStream memory limit in bytes
     * @param maxFile JetStream file storage limit in bytes
     * @param config options specific to this server
     * @param ports the ports that {@code wavetank serve} opens for it
     */
    public record Server(
            String name, List<String> tags, long maxMemory, long maxFile, ServerConfig config, Ports ports) {
        public Server {
            tags = List.copyOf(tags);
        }

        /** Returns a copy in which the given options override the server's own. */
        Server withOverrides(ServerConfig overrides) {
            return new Server(name, tags, maxMemory, maxFile, overrides.withDefaults(config), ports);
        }

        public static Server named(String name) {
            return new Server(name, List.of(), DEFAULT_MAX_MEMORY, DEFAULT_MAX_FILE, ServerConfig.NONE, Ports.NONE);
        }
    }

    /** The client and monitoring ports. If a port is not set, it is derived from the server's index in the topology. */
    public record Ports(OptionalInt clients, OptionalInt monitoring) {
        public static final Ports NONE = new Ports(OptionalInt.empty(), OptionalInt.empty());
    }

    public Topology {
        clusters = List.copyOf(clusters);
    }

    /** Creates a single cluster {@code C1} with servers n1, n2 and so on. */
    public static Topology ofServers(int count) {
        return new Topology(List.of(new Cluster("C1", numberedServers(count, ""))));
    }

    /** Creates a cluster with numbered servers. For the name {@code C1} they are n1-c1, n2-c1 and so on. */
    public static Cluster cluster(String name, int count) {
        return new Cluster(name, numberedServers(count, "-" + name.toLowerCase(Locale.ROOT)));
    }

    /** Returns a copy in which the given options override those of every server. */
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

    /** Returns all servers, ordered by cluster. */
    public List<Server> servers() {
        return clusters.stream().flatMap(c -> c.servers().stream()).toList();
    }

    public List<String> serverNames() {
        return servers().stream().map(Server::name).toList();
    }

    /** Returns the cluster that contains the server, or empty if there is no such server. */
    public Optional<Cluster> clusterOf(String server) {
        return clusters.stream()
                .filter(c -> c.servers().stream().anyMatch(s -> s.name().equals(server)))
                .findFirst();
    }
}
