package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import wavetank.sim.importer.CapturedCluster.ConfigOrigin;
import wavetank.sim.importer.CapturedCluster.Server;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.Topology;

/** Estimates the configuration of a server that is known only by name, from the other servers of its cluster. */
final class MissingServerEstimator {
    /**
     * Upper bound on the total stream size used to derive a storage limit. The limit is up to four times that size and
     * must not exceed the largest size that a scenario accepts.
     */
    private static final long MAX_BYTES = 1L << 58;

    private final List<Server> knownServers;
    private final List<CapturedCluster.Stream> streams;
    private final long totalStreamBytes;

    MissingServerEstimator(List<Server> knownServers, List<CapturedCluster.Stream> streams, long totalStreamBytes) {
        this.knownServers = knownServers;
        this.streams = streams;
        this.totalStreamBytes = totalStreamBytes;
    }

    /**
     * Returns the estimated server.
     *
     * @param cluster its cluster, or empty if unknown
     */
    Server estimate(String name, String cluster, boolean isDown) {
        String clusterName = cluster.isEmpty() ? smallestCluster() : cluster;
        boolean isGuessed = cluster.isEmpty()
                && knownServers.stream().map(Server::cluster).distinct().count() > 1;
        List<Server> peers = knownServers.stream()
                .filter(server -> server.cluster().equals(clusterName))
                .toList();
        if (peers.isEmpty() || peers.get(0).origin() == ConfigOrigin.DEFAULTS) {
            return defaultServer(name, clusterName, totalStreamBytes);
        }
        Server peer = peers.get(0);
        return new Server(
                name,
                clusterName,
                peer.version(),
                estimateTags(name, peers),
                peer.maxMemory(),
                peer.maxFile(),
                CapturedCluster.Usage.NONE,
                peer.config(),
                isGuessed ? ConfigOrigin.GUESSED_PEERS : ConfigOrigin.PEERS,
                isDown);
    }

    /** Returns a server with default options and enough file storage for at least twice {@code totalStreamBytes}. */
    static Server defaultServer(String name, String cluster, long totalStreamBytes) {
        return new Server(
                name,
                cluster,
                "",
                List.of(),
                Topology.DEFAULT_MAX_MEMORY,
                Math.max(Topology.DEFAULT_MAX_FILE, Long.highestOneBit(Math.min(totalStreamBytes, MAX_BYTES)) * 4),
                CapturedCluster.Usage.NONE,
                ServerConfig.NONE,
                ConfigOrigin.DEFAULTS,
                false);
    }

    private String smallestCluster() {
        Map<String, Long> sizes = knownServers.stream()
                .collect(Collectors.groupingBy(Server::cluster, TreeMap::new, Collectors.counting()));
        return sizes.entrySet().stream()
                .min(Comparator.comparingLong(Map.Entry::getValue))
                .map(Map.Entry::getKey)
                .orElse("C1");
    }

    /**
     * Returns the tags common to all peers. If {@code unique_tag} is configured, adds a tag with that prefix (a failure
     * zone) that no other replica of the server's streams uses.
     */
    private List<String> estimateTags(String name, List<Server> peers) {
        List<String> tags = new ArrayList<>(peers.get(0).tags());
        peers.forEach(peer -> tags.retainAll(peer.tags()));
        Optional<String> prefix = peers.get(0).config().uniqueTag();
        prefix.map(zone -> unusedZone(name, peers, zone)).ifPresent(zone -> {
            tags.removeIf(tag -> tag.startsWith(prefix.get()));
            tags.add(zone);
        });
        return tags;
    }

    private String unusedZone(String name, List<Server> peers, String prefix) {
        Function<Server, Optional<String>> zoneOf = peer ->
                peer.tags().stream().filter(tag -> tag.startsWith(prefix)).findFirst();
        Set<String> usedZones = new LinkedHashSet<>();
        streams.stream().filter(stream -> stream.servers().contains(name)).forEach(stream -> peers.stream()
                .filter(peer -> stream.servers().contains(peer.name()))
                .forEach(peer -> zoneOf.apply(peer).ifPresent(usedZones::add)));
        return peers.stream()
                .flatMap(peer -> zoneOf.apply(peer).stream())
                .filter(zone -> !usedZones.contains(zone))
                .findFirst()
                .orElse(prefix + name);
    }
}
