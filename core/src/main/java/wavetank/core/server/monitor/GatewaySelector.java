package wavetank.core.server.monitor;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.RandomStream;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.handler.ApiContext;

/** Who has dialled whom between clusters: each server has one connection to each other cluster, to any server there (NATS {@code solicitGateway}). */
public final class GatewaySelector {
    private final ApiContext api;
    private final AddressResolver addresses;

    public GatewaySelector(ApiContext api) {
        this.api = api;
        this.addresses = new AddressResolver(api);
    }

    /** The connections to other clusters that this server has made, by cluster in order of their first servers. */
    public List<ServerSockets.Peer> outbound() {
        List<ServerSockets.Peer> targets = new ArrayList<>();
        for (ServerSockets.Peer peer : remoteClusterPeers()) {
            if (peer.index() == selectTarget(api.spec.index(), connectedIn(addresses.clusterOf(peer.index())))) {
                targets.add(peer);
            }
        }
        return targets;
    }

    /** The servers of other clusters that have dialled this one. */
    List<ServerSockets.Peer> inbound() {
        List<Integer> localServers = connectedIn(api.spec.cluster());
        localServers.add(api.spec.index());
        return remoteClusterPeers().stream()
                .filter(peer -> selectTarget(peer.index(), localServers) == api.spec.index())
                .toList();
    }

    /** Where they are, one for each. */
    List<String> inboundClusters() {
        return clusters(inbound());
    }

    List<String> outboundClusters() {
        return clusters(outbound());
    }

    private List<String> clusters(List<ServerSockets.Peer> peers) {
        return peers.stream().map(peer -> addresses.clusterOf(peer.index())).toList();
    }

    private List<ServerSockets.Peer> remoteClusterPeers() {
        return api.runtime.sockets().peers().stream()
                .filter(peer -> !List.of("", api.spec.cluster()).contains(addresses.clusterOf(peer.index())))
                .toList();
    }

    private List<Integer> connectedIn(String cluster) {
        List<Integer> servers = new ArrayList<>();
        for (ServerSockets.Peer peer : api.runtime.sockets().peers()) {
            if (addresses.clusterOf(peer.index()).equals(cluster)) {
                servers.add(peer.index());
            }
        }
        return servers;
    }

    /** By chance, but always the same one while that is there: so both ends agree without a word. */
    private int selectTarget(int from, List<Integer> servers) {
        int chosen = -1;
        long best = Long.MIN_VALUE;
        for (int server : servers) {
            long draw = api.env.random().bits(RandomStream.GATEWAY, from, server, 0);
            if (chosen < 0 || draw > best) {
                chosen = server;
                best = draw;
            }
        }
        return chosen;
    }
}
