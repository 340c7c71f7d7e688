package wavetank.core.server.monitor;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.RandomStream;
import wavetank.core.server.env.ServerSockets;

/**
 * Determines the gateway connections between clusters. Each server has one outbound connection per remote cluster, to
 * an arbitrary server of that cluster (NATS {@code solicitGateway}).
 */
public final class GatewaySelector {
    private final ServerStatus status;
    private final AddressResolver addresses;

    public GatewaySelector(ServerStatus status) {
        this.status = status;
        this.addresses = new AddressResolver(status);
    }

    /** Returns this server's outbound gateway connections, in peer order. */
    public List<ServerSockets.Peer> outbound() {
        List<ServerSockets.Peer> targets = new ArrayList<>();
        for (ServerSockets.Peer peer : remoteClusterPeers()) {
            if (peer.index()
                    == selectTarget(status.spec().index(), connectedServersIn(addresses.clusterOf(peer.index())))) {
                targets.add(peer);
            }
        }
        return targets;
    }

    /** Returns the remote servers that have an outbound connection to this server. */
    List<ServerSockets.Peer> inbound() {
        List<Integer> localServers = connectedServersIn(status.spec().cluster());
        localServers.add(status.spec().index());
        return remoteClusterPeers().stream()
                .filter(peer -> selectTarget(peer.index(), localServers)
                        == status.spec().index())
                .toList();
    }

    /** Returns the cluster name of each inbound connection. */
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
        return status.sockets().peers().stream()
                .filter(peer -> !List.of("", status.spec().cluster()).contains(addresses.clusterOf(peer.index())))
                .toList();
    }

    private List<Integer> connectedServersIn(String cluster) {
        List<Integer> servers = new ArrayList<>();
        for (ServerSockets.Peer peer : status.sockets().peers()) {
            if (addresses.clusterOf(peer.index()).equals(cluster)) {
                servers.add(peer.index());
            }
        }
        return servers;
    }

    /**
     * Picks a server by rendezvous hashing, so both ends agree without communicating and the choice is stable while
     * that server is connected.
     */
    private int selectTarget(int from, List<Integer> servers) {
        int target = -1;
        long highestHash = Long.MIN_VALUE;
        for (int server : servers) {
            long hash = status.random().bits(RandomStream.GATEWAY, from, server, 0);
            if (target < 0 || hash > highestHash) {
                target = server;
                highestHash = hash;
            }
        }
        return target;
    }
}
