package wavetank.core.server.monitor;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerSockets;

/**
 * Resolves the addresses shown in monitoring output. Each server uses the default NATS ports on a host named after it.
 */
final class AddressResolver {
    static final int CLIENT_PORT = 4222;
    static final int CLUSTER_PORT = 6222;
    static final int GATEWAY_PORT = 7222;
    static final int MONITOR_PORT = 8222;

    private final ServerStatus status;

    AddressResolver(ServerStatus status) {
        this.status = status;
    }

    /** Returns this server's client URL, followed by those of the connected servers of its cluster. */
    List<String> clientUrls() {
        List<String> urls = new ArrayList<>();
        if (!status.spec().isClustered()) {
            return urls; // a standalone server advertises no URLs
        }
        urls.add(status.spec().name() + ":" + CLIENT_PORT);
        for (ServerSockets.Peer peer : status.sockets().peers()) {
            if (clusterOf(peer.index()).equals(status.spec().cluster())) {
                urls.add(status.directory().name(peer.index()) + ":" + CLIENT_PORT);
            }
        }
        return List.copyOf(urls);
    }

    /** Returns the URLs of the known servers of a cluster. */
    List<String> clusterUrls(String cluster, int port) {
        List<String> urls = new ArrayList<>();
        for (int peer = 0; peer < status.directory().size(); peer++) {
            if (clusterOf(peer).equals(cluster)) {
                urls.add(status.directory().name(peer) + ":" + port);
            }
        }
        return List.copyOf(urls);
    }

    /** Returns the sorted names of all known clusters, including this server's. */
    List<String> clusters() {
        List<String> clusters = new ArrayList<>();
        for (int peer = 0; peer < status.directory().size(); peer++) {
            String cluster = clusterOf(peer);
            if (!cluster.isEmpty() && !clusters.contains(cluster)) {
                clusters.add(cluster);
            }
        }
        clusters.sort(String::compareTo);
        return clusters;
    }

    /** Returns the cluster of a server, or an empty string if the server is unknown. */
    String clusterOf(int peer) {
        NodeInfo node = status.node(peer);
        return node == null ? "" : node.cluster();
    }
}
