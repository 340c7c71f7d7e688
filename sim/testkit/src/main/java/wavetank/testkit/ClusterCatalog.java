package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;

/** Knows the servers, accounts, streams and consumers of a cluster, and validates arguments against them. */
final class ClusterCatalog {
    private static final Pattern ASSET_NAME = Pattern.compile("[^\\s.*>/\\\\]{1,255}");

    private final SimCluster cluster;
    private final ClusterInspector inspector;

    /**
     * The names of the streams that the test has created, by account, and of the consumers, by qualified stream name.
     * They stay valid while the servers that know them are down.
     */
    private final Map<String, SortedSet<String>> created = new TreeMap<>();

    ClusterCatalog(ClusterHarness harness) {
        this.cluster = harness.cluster();
        this.inspector = harness.inspector();
    }

    SimServer server(String name) {
        return requireNonNull(cluster.server(Arguments.requireKnown(name, cluster.serverNames(), "server")));
    }

    ServerSelector selector(String server) {
        return new ServerSelector.Server(server(server).name());
    }

    String requireAccount(String name) {
        return Arguments.requireKnown(name, cluster.accounts().keySet(), "account");
    }

    String requireCluster(String name) {
        List<String> names = cluster.servers().stream()
                .map(SimServer::cluster)
                .filter(candidate -> !candidate.isEmpty())
                .distinct()
                .toList();
        return Arguments.requireKnown(name, names, "cluster");
    }

    /** Requires that the cluster and the required tags of a placement exist. Tags are case-insensitive, as in NATS. */
    void requirePlacement(Placement placement) {
        if (!placement.cluster().isEmpty()) {
            requireCluster(placement.cluster());
        }
        SortedSet<String> tags = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        cluster.servers().forEach(server -> tags.addAll(server.spec().tags()));
        for (String tag : placement.tags()) {
            if (!requireNonNull(tag, "tag").startsWith("!")) {
                Arguments.requireKnown(tag, tags, "tag");
            }
        }
    }

    /** Requires a replica count that fits into the cluster of the placement or, if it names none, into any cluster. */
    void requireReplicas(int replicas, @Nullable Placement placement) {
        String required = placement == null ? "" : placement.cluster();
        Map<String, Integer> sizes = new TreeMap<>();
        for (SimServer server : cluster.servers()) {
            sizes.merge(server.cluster(), 1, Integer::sum);
        }
        int servers = required.isEmpty() ? Collections.max(sizes.values()) : sizes.getOrDefault(required, 0);
        int max = Math.min(servers, ClusterTopology.MAX_REPLICAS);
        if (replicas < 1 || replicas > max) {
            String name = required.isEmpty() ? (sizes.size() > 1 ? "the largest cluster" : "the cluster") : required;
            String reason = max < servers
                    ? "JetStream allows at most " + max
                    : name + " has " + servers + (servers == 1 ? " server" : " servers");
            String range = max == 1 ? "1" : "between 1 and " + max;
            throw new IllegalArgumentException("replicas must be " + range + " (" + reason + "), but is " + replicas);
        }
    }

    /** Rejects a request that only a meta leader answers, and that would therefore time out on a standalone server. */
    void requireClustered(String operation) {
        if (cluster.servers().size() == 1) {
            throw new IllegalStateException(
                    "cannot " + operation + ": a standalone server has no meta group; use at least 2 servers");
        }
    }

    /** Checks the name, placement and replica count of a stream. The server validates everything else. */
    void requireValid(StreamConfig config) {
        requireAssetName(requireNonNull(config, "config").name(), "stream");
        Placement placement = config.placement();
        if (placement != null) {
            requirePlacement(placement);
        }
        if (config.numReplicas() != 0) {
            requireReplicas(config.numReplicas(), placement);
        }
    }

    static void requireAssetName(String name, String kind) {
        if (!ASSET_NAME.matcher(requireNonNull(name, "name")).matches()) {
            throw new IllegalArgumentException("invalid " + kind + " name '" + name
                    + "': expected 1 to 255 characters other than white space and . * > / \\");
        }
    }

    List<String> streams(String account) {
        SortedSet<String> names = new TreeSet<>(createdIn(account));
        inspector.assignments().ifPresent(meta -> meta.streams(account).forEach(stream -> names.add(stream.name())));
        return List.copyOf(names);
    }

    List<String> consumers(String account, String stream) {
        SortedSet<String> names = new TreeSet<>(createdIn(GroupRef.qualify(account, stream)));
        inspector.assignments().ifPresent(meta -> meta.consumers(account, stream)
                .forEach(consumer -> names.add(consumer.name())));
        return List.copyOf(names);
    }

    /** Returns the remembered names, or none if the meta leader has an authoritative list. */
    private SortedSet<String> createdIn(String scope) {
        return inspector.committingLeader(new GroupRef.Meta()).isPresent()
                ? Collections.emptySortedSet()
                : created.getOrDefault(scope, Collections.emptySortedSet());
    }

    void onStreamAdded(String account, String stream) {
        remembered(account).add(stream);
    }

    void onStreamDeleted(String account, String stream) {
        remembered(account).remove(stream);
        created.remove(GroupRef.qualify(account, stream));
    }

    void onConsumerAdded(String account, String stream, String consumer) {
        remembered(GroupRef.qualify(account, stream)).add(consumer);
    }

    void onConsumerDeleted(String account, String stream, String consumer) {
        remembered(GroupRef.qualify(account, stream)).remove(consumer);
    }

    private SortedSet<String> remembered(String scope) {
        return created.computeIfAbsent(scope, key -> new TreeSet<>());
    }
}
