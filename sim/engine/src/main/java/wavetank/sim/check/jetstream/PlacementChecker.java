package wavetank.sim.check.jetstream;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.meta.StreamAssignment;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.SimCluster;

/**
 * Checks that stream replicas satisfy the placement constraints (M3). Only newly added peers are checked, because
 * existing ones may predate the current constraints.
 */
final class PlacementChecker {
    private final SimCluster cluster;

    /** Bit set of the servers removed from the meta group. */
    private long removedServers;

    PlacementChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the current wall-clock time without skew. */
    Instant now() {
        return cluster.spec().epoch().plusNanos(cluster.now() * 1_000);
    }

    /** Records that a server was removed from the meta group or added back. */
    void setRemoved(int server, boolean isRemoved) {
        long bit = 1L << server;
        removedServers = isRemoved ? removedServers | bit : removedServers & ~bit;
    }

    /**
     * Describes the constraint violated by the peers that the new assignment adds, or returns an empty string.
     * {@code before} is null for a new stream.
     */
    String validate(@Nullable StreamAssignment before, StreamAssignment after) {
        List<Integer> peers = after.group().peers();
        if (peers.stream().distinct().count() < peers.size()) {
            return "duplicate server in " + peers;
        }
        List<Integer> added = new ArrayList<>(peers);
        if (before != null) {
            added.removeAll(before.group().peers());
        }
        boolean isReplacingPeers = before != null
                && before.group().peers().size() < before.config().numReplicas()
                && peers.containsAll(before.group().peers());
        for (int peer : added) {
            ClusterSpec.Server server = cluster.spec().servers().get(peer);
            if ((removedServers >>> peer & 1) != 0) {
                return server.name() + " was removed from the cluster";
            }
            String problem = isReplacingPeers ? "" : checkPlacement(server, after);
            if (!problem.isEmpty()) {
                return problem;
            }
        }
        return isReplacingPeers ? "" : checkUniqueTag(added);
    }

    /**
     * Returns the cluster to which a stream belongs if its placement does not specify one. For a stream that is being
     * moved, this is the cluster of the last peer in its list.
     */
    private String defaultCluster(StreamAssignment stream) {
        List<Integer> peers = stream.group().peers();
        return peers.size() > stream.config().numReplicas()
                ? cluster.spec().servers().get(peers.get(peers.size() - 1)).cluster()
                : stream.group().cluster();
    }

    private String checkPlacement(ClusterSpec.Server server, StreamAssignment stream) {
        Placement placement = stream.config().placement();
        String requiredCluster =
                placement == null || placement.cluster().isEmpty() ? defaultCluster(stream) : placement.cluster();
        if (!requiredCluster.isEmpty() && !requiredCluster.equals(server.cluster())) {
            return server.name() + " is in cluster " + server.cluster() + ", not in " + requiredCluster;
        }
        for (String tag : placement == null ? List.<String>of() : placement.tags()) {
            boolean excluded = tag.startsWith("!");
            boolean hasTag = server.tags().stream().anyMatch((excluded ? tag.substring(1) : tag)::equalsIgnoreCase);
            if (hasTag == excluded) {
                return server.name() + " does not satisfy tag " + tag;
            }
        }
        return "";
    }

    /**
     * Returns the unique tag prefix if all servers configure the same one, or an empty string. Placement uses the meta
     * leader's setting.
     */
    private String uniqueTag() {
        List<String> tags = cluster.spec().servers().stream()
                .map(server -> server.options().uniqueTag())
                .distinct()
                .toList();
        return tags.size() == 1 ? tags.get(0) : "";
    }

    /** Describes a unique tag that two of the peers share, or returns an empty string. */
    private String checkUniqueTag(List<Integer> peers) {
        String prefix = uniqueTag();
        List<String> usedTags = new ArrayList<>();
        for (int peer : prefix.isEmpty() ? List.<Integer>of() : peers) {
            for (String tag : cluster.spec().servers().get(peer).tags()) {
                if (tag.startsWith(prefix)) {
                    if (usedTags.contains(tag)) {
                        return "two servers share the unique tag " + tag;
                    }
                    usedTags.add(tag);
                }
            }
        }
        return "";
    }
}
