package wavetank.core.server.monitor;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.handler.ApiContext;

/** Where servers listen: NATS's usual ports, each server on a host of its own name. */
final class AddressResolver {
    static final int CLIENT_PORT = 4222;
    static final int CLUSTER_PORT = 6222;
    static final int GATEWAY_PORT = 7222;
    static final int MONITOR_PORT = 8222;

    private final ApiContext api;

    AddressResolver(ApiContext api) {
        this.api = api;
    }

    /** Its own first, then those of the cluster's servers that it has a connection to. */
    List<String> clientUrls() {
        List<String> urls = new ArrayList<>();
        if (!api.spec.isClustered()) {
            return urls; // there are no others to tell of
        }
        urls.add(api.spec.name() + ":" + CLIENT_PORT);
        for (ServerSockets.Peer peer : api.runtime.sockets().peers()) {
            if (clusterOf(peer.index()).equals(api.spec.cluster())) {
                urls.add(api.directory.name(peer.index()) + ":" + CLIENT_PORT);
            }
        }
        return List.copyOf(urls);
    }

    /** Of the servers known in a cluster. */
    List<String> clusterUrls(String cluster, int port) {
        List<String> urls = new ArrayList<>();
        for (int peer = 0; peer < api.directory.size(); peer++) {
            if (clusterOf(peer).equals(cluster)) {
                urls.add(api.directory.name(peer) + ":" + port);
            }
        }
        return List.copyOf(urls);
    }

    /** The clusters known, its own included, by name. */
    List<String> clusters() {
        List<String> clusters = new ArrayList<>();
        for (int peer = 0; peer < api.directory.size(); peer++) {
            String cluster = clusterOf(peer);
            if (!cluster.isEmpty() && !clusters.contains(cluster)) {
                clusters.add(cluster);
            }
        }
        clusters.sort(String::compareTo);
        return clusters;
    }

    /** The cluster of a server, empty if that has never been heard of. */
    String clusterOf(int peer) {
        NodeInfo node = api.nodes.get(peer);
        return node == null ? "" : node.cluster();
    }
}
