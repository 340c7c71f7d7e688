package wavetank.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.topology.Topology;

/**
 * The servers of a simulated system: their names, the NATS clusters that they form, their placement tags and their
 * storage limits. Two or more NATS clusters form a supercluster, connected by a full mesh of gateways.
 *
 * <pre>{@code
 * ClusterTopology five = ClusterTopology.ofServers(5).withZones(3);            // n1 to n5, tagged az:1 to az:3
 * ClusterTopology regions = ClusterTopology.ofCluster("east", 3)               // n1-east to n3-east
 *         .withCluster("west", 3)                                              // n1-west to n3-west
 *         .withTags("n1-west", "ssd");
 * Cluster cluster = Cluster.builder().topology(regions).build();
 * }</pre>
 *
 * <p>A topology is an immutable value: each {@code with} method returns a modified copy. It has at most 64 servers.
 */
public final class ClusterTopology {
    /** NATS {@code StreamMaxReplicas}. */
    static final int MAX_REPLICAS = 5;

    private final Topology topology;

    private ClusterTopology(Topology topology) {
        this.topology = topology;
    }

    /**
     * Returns one cluster named {@code C1} with the servers {@code n1}, {@code n2} and so on. A single server runs in
     * standalone mode, without a meta group.
     *
     * @param servers the number of servers, from 1 to 64
     * @return the topology
     */
    public static ClusterTopology ofServers(int servers) {
        Arguments.requireRange(servers, 1, SimCluster.MAX_SERVERS, "servers");
        return new ClusterTopology(Topology.ofServers(servers));
    }

    /**
     * Returns one named cluster. Its servers are named as in {@link #withCluster}, which adds more clusters.
     *
     * @param name the name of the cluster
     * @param servers the number of servers, from 1 to 64
     * @return the topology
     */
    public static ClusterTopology ofCluster(String name, int servers) {
        return new ClusterTopology(new Topology(List.of())).withCluster(name, servers);
    }

    /**
     * Returns clusters of equal size named {@code C1}, {@code C2} and so on, with the servers {@code n1-c1},
     * {@code n2-c1} and so on.
     *
     * @param clusters the number of clusters, at least 2
     * @param serversPerCluster the number of servers in each cluster
     * @return the topology
     */
    public static ClusterTopology supercluster(int clusters, int serversPerCluster) {
        Arguments.requireRange(clusters, 2, SimCluster.MAX_SERVERS, "clusters");
        ClusterTopology result = ofCluster("C1", serversPerCluster);
        for (int number = 2; number <= clusters; number++) {
            result = result.withCluster("C" + number, serversPerCluster);
        }
        return result;
    }

    /**
     * Adds a cluster. Its servers are numbered and end in the cluster's name in lower case: the cluster {@code East}
     * has the servers {@code n1-east}, {@code n2-east} and so on.
     *
     * @param name the name of the new cluster
     * @param servers the number of its servers, at least 1
     * @return a copy with the cluster
     * @throws IllegalArgumentException if the name is in use, or the topology would have more than 64 servers
     */
    public ClusterTopology withCluster(String name, int servers) {
        Arguments.requireServerName(name, "name");
        Arguments.requireAtLeast(servers, 1, "servers");
        Arguments.requireRange((double) size() + servers, 1, SimCluster.MAX_SERVERS, "the total number of servers");
        if (clusterNames().stream().anyMatch(name::equalsIgnoreCase)) {
            throw new IllegalArgumentException(
                    "cluster '" + name + "' already exists; the clusters are " + String.join(", ", clusterNames()));
        }
        List<Topology.Cluster> clusters = new ArrayList<>(topology.clusters());
        clusters.add(Topology.cluster(name, servers));
        return new ClusterTopology(new Topology(clusters));
    }

    /**
     * Adds placement tags to a server.
     *
     * @param server the name of the server
     * @param tags tags such as {@code ssd} or {@code az:1}
     * @return a copy with the tags
     * @throws IllegalArgumentException if there is no such server
     */
    public ClusterTopology withTags(String server, String... tags) {
        Arrays.stream(requireNonNull(tags, "tags")).forEach(tag -> Arguments.requireWord(tag, "tag"));
        return with(
                server,
                s -> new Topology.Server(
                        s.name(),
                        Stream.concat(s.tags().stream(), Arrays.stream(tags))
                                .distinct()
                                .toList(),
                        s.maxMemory(),
                        s.maxFile(),
                        s.config(),
                        s.ports()));
    }

    /**
     * Distributes the servers of each cluster over availability zones in turn, by tagging them {@code az:1},
     * {@code az:2} and so on.
     *
     * @param zones the number of zones, at least 1
     * @return a copy with the tags
     */
    public ClusterTopology withZones(int zones) {
        Arguments.requireAtLeast(zones, 1, "zones");
        ClusterTopology result = this;
        for (Topology.Cluster cluster : topology.clusters()) {
            for (int i = 0; i < cluster.servers().size(); i++) {
                result = result.withTags(cluster.servers().get(i).name(), "az:" + (i % zones + 1));
            }
        }
        return result;
    }

    /**
     * Sets a server's JetStream limits. The defaults are 1 GiB of memory and 10 GiB of file storage.
     *
     * @param server the name of the server
     * @param maxMemoryBytes the limit for streams with memory storage
     * @param maxFileBytes the limit for streams with file storage
     * @return a copy with the limits
     * @throws IllegalArgumentException if there is no such server
     */
    public ClusterTopology withStorageLimits(String server, long maxMemoryBytes, long maxFileBytes) {
        Arguments.requireAtLeast(maxMemoryBytes, 0, "maxMemoryBytes");
        Arguments.requireAtLeast(maxFileBytes, 0, "maxFileBytes");
        return with(
                server,
                s -> new Topology.Server(s.name(), s.tags(), maxMemoryBytes, maxFileBytes, s.config(), s.ports()));
    }

    /** {@return the number of servers in all clusters} */
    public int size() {
        return topology.servers().size();
    }

    /** {@return the names of all servers, ordered by cluster} */
    public List<String> serverNames() {
        return topology.serverNames();
    }

    /** {@return the names of the clusters, in the order in which they were added} */
    public List<String> clusterNames() {
        return topology.clusters().stream().map(Topology.Cluster::name).toList();
    }

    /**
     * Returns the servers of one cluster.
     *
     * @param cluster the name of the cluster
     * @return the names of its servers
     * @throws IllegalArgumentException if there is no such cluster
     */
    public List<String> serversOf(String cluster) {
        Arguments.requireKnown(cluster, clusterNames(), "cluster");
        return topology.clusters().get(clusterNames().indexOf(cluster)).servers().stream()
                .map(Topology.Server::name)
                .toList();
    }

    /**
     * Returns the placement tags of a server.
     *
     * @param server the name of the server
     * @return its tags, in the order in which they were added
     * @throws IllegalArgumentException if there is no such server
     */
    public List<String> tagsOf(String server) {
        return find(server).tags();
    }

    /**
     * Returns the highest replica count that a stream can have. All replicas of a stream are in one cluster, and NATS
     * allows at most 5.
     *
     * @return the size of the largest cluster, or 5 if that is less
     */
    public int maxReplicas() {
        IntStream sizes = topology.clusters().stream().mapToInt(c -> c.servers().size());
        return Math.min(MAX_REPLICAS, sizes.max().orElseThrow());
    }

    Topology toTopology() {
        return topology;
    }

    private Topology.Server find(String server) {
        Arguments.requireKnown(server, serverNames(), "server");
        return topology.servers().get(serverNames().indexOf(server));
    }

    private ClusterTopology with(String server, UnaryOperator<Topology.Server> change) {
        Topology.Server old = find(server);
        return new ClusterTopology(new Topology(topology.clusters().stream()
                .map(c -> new Topology.Cluster(
                        c.name(),
                        c.servers().stream()
                                .map(s -> s.equals(old) ? change.apply(s) : s)
                                .toList()))
                .toList()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterTopology that && topology.equals(that.topology);
    }

    @Override
    public int hashCode() {
        return topology.hashCode();
    }

    /** Returns the clusters with their servers and tags, such as {@code C1: n1 [az:1], n2 [az:2], n3 [az:1]}. */
    @Override
    public String toString() {
        return topology.clusters().stream()
                .map(c -> c.name() + ": "
                        + c.servers().stream().map(ClusterTopology::describe).collect(joining(", ")))
                .collect(joining("; "));
    }

    private static String describe(Topology.Server server) {
        boolean defaultLimits =
                server.maxMemory() == Topology.DEFAULT_MAX_MEMORY && server.maxFile() == Topology.DEFAULT_MAX_FILE;
        String limits = defaultLimits
                ? ""
                : " (memory " + SizeFormat.format(server.maxMemory()) + ", file " + SizeFormat.format(server.maxFile())
                        + ")";
        return server.name() + (server.tags().isEmpty() ? "" : " " + server.tags()) + limits;
    }
}
