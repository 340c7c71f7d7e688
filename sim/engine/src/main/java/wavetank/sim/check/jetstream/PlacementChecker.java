package wavetank.sim.check.jetstream;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.meta.StreamAssignment;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.SimCluster;

/** Where a stream may lie: what an assignment adds is looked at, what it keeps may be of another time. */
final class PlacementChecker {
    private final SimCluster cluster;

    /** A bit for each server that the meta group has removed. */
    private long removed;

    PlacementChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** What the wall clocks of the cluster show that are right. */
    Instant now() {
        return cluster.spec().epoch().plusNanos(cluster.now() * 1_000);
    }

    /** The meta group has removed a server, or taken it back. */
    void setRemoved(int server, boolean isRemoved) {
        long bit = 1L << server;
        removed = isRemoved ? removed | bit : removed & ~bit;
    }

    /** What is wrong with the servers that {@code next} has and {@code before} had not; empty: nothing. */
    String validate(@Nullable StreamAssignment before, StreamAssignment next) {
        List<Integer> peers = next.group().peers();
        if (peers.stream().distinct().count() < peers.size()) {
            return "a server twice: " + peers;
        }
        List<Integer> added = new ArrayList<>(peers);
        if (before != null) {
            added.removeAll(before.group().peers());
        }
        boolean isRefill = before != null
                && before.group().peers().size() < before.config().numReplicas()
                && peers.containsAll(before.group().peers());
        for (int peer : added) {
            ClusterSpec.Server server = cluster.spec().servers().get(peer);
            if ((removed >>> peer & 1) != 0) {
                return server.name() + " is removed";
            }
            String problem = isRefill ? "" : checkPlacement(server, next);
            if (!problem.isEmpty()) {
                return problem;
            }
        }
        return isRefill ? "" : checkUniqueTag(added);
    }

    /** The cluster of a stream that names none; one that moves goes where the last of its peers is. */
    private String homeCluster(StreamAssignment stream) {
        List<Integer> peers = stream.group().peers();
        return peers.size() > stream.config().numReplicas()
                ? cluster.spec().servers().get(peers.get(peers.size() - 1)).cluster()
                : stream.group().cluster();
    }

    private String checkPlacement(ClusterSpec.Server server, StreamAssignment stream) {
        Placement placement = stream.config().placement();
        String requiredCluster =
                placement == null || placement.cluster().isEmpty() ? homeCluster(stream) : placement.cluster();
        if (!requiredCluster.isEmpty() && !requiredCluster.equals(server.cluster())) {
            return server.name() + " is in " + server.cluster() + ", not in " + requiredCluster;
        }
        for (String tag : placement == null ? List.<String>of() : placement.tags()) {
            boolean excluded = tag.startsWith("!");
            boolean hasTag = server.tags().stream().anyMatch((excluded ? tag.substring(1) : tag)::equalsIgnoreCase);
            if (hasTag == excluded) {
                return server.name() + " is not " + tag;
            }
        }
        return "";
    }

    /** The meta leader goes by its own configuration, so it must be that of all to count. */
    private String uniqueTag() {
        List<String> tags = cluster.spec().servers().stream()
                .map(server -> server.options().uniqueTag())
                .distinct()
                .toList();
        return tags.size() == 1 ? tags.get(0) : "";
    }

    /** Servers that share the tag that must be unique. */
    private String checkUniqueTag(List<Integer> peers) {
        String prefix = uniqueTag();
        List<String> usedTags = new ArrayList<>();
        for (int peer : prefix.isEmpty() ? List.<Integer>of() : peers) {
            for (String tag : cluster.spec().servers().get(peer).tags()) {
                if (tag.startsWith(prefix)) {
                    if (usedTags.contains(tag)) {
                        return "two servers are " + tag;
                    }
                    usedTags.add(tag);
                }
            }
        }
        return "";
    }
}
