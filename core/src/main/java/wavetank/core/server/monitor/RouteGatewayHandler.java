package wavetank.core.server.monitor;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.monitor.RouteList;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerSockets;

/**
 * Handler for ROUTEZ and GATEWAYZ. Each simulated route is reported as the connection pool that a real server would
 * have. Traffic is not counted.
 */
final class RouteGatewayHandler {
    private static final String LOOPBACK_ADDRESS = "127.0.0.1";
    private static final int FIRST_EPHEMERAL_PORT = 40_000;

    /** The interest mode of every gateway account since NATS 2.9. */
    private static final String INTEREST_ONLY = "Interest-Only";

    private static final int INTEREST_ONLY_THRESHOLD = 1_000;

    private final ServerStatus status;
    private final AddressResolver addresses;
    private final GatewaySelector gatewaySelector;

    RouteGatewayHandler(ServerStatus status) {
        this.status = status;
        this.addresses = new AddressResolver(status);
        this.gatewaySelector = new GatewaySelector(status);
    }

    // ---- routes

    RouteList routes() {
        List<ServerSockets.Peer> peers =
                status.sockets().peers().stream().filter(this::isInCluster).toList();
        List<RouteList.Route> routes = new ArrayList<>();
        for (ServerSockets.Peer peer : peers) {
            for (int i = 0; i < ServerReporter.ROUTE_POOL_SIZE; i++) {
                routes.add(route(peer, routes.size() + 1, ""));
            }
        }
        for (ServerSockets.Peer peer : peers) {
            routes.add(route(peer, routes.size() + 1, AccountConfig.SYSTEM_ACCOUNT));
        }
        return new RouteList(status.spec().id(), status.spec().name(), status.wallTime(), List.copyOf(routes));
    }

    private boolean isInCluster(ServerSockets.Peer peer) {
        return addresses.clusterOf(peer.index()).equals(status.spec().cluster());
    }

    /**
     * Builds one route entry. Both servers connect to each other, and the connection opened by the server with the
     * lower index is kept.
     */
    private RouteList.Route route(ServerSockets.Peer peer, int rid, String account) {
        boolean solicited = status.spec().index() < peer.index();
        int subscriptions = account.isEmpty() ? 0 : advertisedSubscriptionCount(peer.index());
        return new RouteList.Route(
                rid,
                peer.id(),
                status.directory().name(peer.index()),
                true,
                true,
                LOOPBACK_ADDRESS,
                solicited ? AddressResolver.CLUSTER_PORT : FIRST_EPHEMERAL_PORT + rid,
                status.wallTimeAt(peer.connectedAt()),
                status.wallTime(),
                peer.rttMicros() * NANOS_PER_MICRO,
                (status.now() - peer.connectedAt()) * NANOS_PER_MICRO,
                0,
                0,
                0,
                0,
                0,
                0,
                subscriptions,
                List.of(),
                List.of(),
                account,
                "off");
    }

    /** Returns the number of system account subscriptions that a peer has advertised. */
    private int advertisedSubscriptionCount(int peer) {
        SubscriptionCounter counter = new SubscriptionCounter(status);
        RaftView meta = status.metaNode();
        return counter.forServer(peer)
                + (meta != null && meta.leader() == peer ? SubscriptionCounter.PER_META_LEADER : 0);
    }

    // ---- gateways

    GatewayList gateways(MonitorOptions.Gatewayz options) {
        boolean isSupercluster = addresses.clusters().size() > 1;
        SortedMap<String, GatewayList.Remote> outbound = new TreeMap<>();
        SortedMap<String, List<GatewayList.Remote>> inbound = new TreeMap<>();
        int cid = 0;
        for (ServerSockets.Peer peer : gatewaySelector.outbound()) {
            if (matchesFilter(peer, options)) {
                outbound.put(addresses.clusterOf(peer.index()), remote(peer, ++cid, true, options));
            }
        }
        for (ServerSockets.Peer peer : gatewaySelector.inbound()) {
            if (matchesFilter(peer, options)) {
                inbound.computeIfAbsent(addresses.clusterOf(peer.index()), cluster -> new ArrayList<>())
                        .add(remote(peer, ++cid, false, options));
            }
        }
        return new GatewayList(
                status.spec().id(),
                status.wallTime(),
                isSupercluster ? status.spec().cluster() : "",
                isSupercluster ? status.spec().host() : "",
                isSupercluster ? AddressResolver.GATEWAY_PORT : 0,
                outbound,
                inbound);
    }

    private boolean matchesFilter(ServerSockets.Peer peer, MonitorOptions.Gatewayz options) {
        return options.name().isEmpty() || options.name().equals(addresses.clusterOf(peer.index()));
    }

    private GatewayList.Remote remote(
            ServerSockets.Peer peer, int cid, boolean outbound, MonitorOptions.Gatewayz options) {
        ConnectionList.Entry connection = new ConnectionList.Entry(
                cid,
                "Gateway",
                "",
                LOOPBACK_ADDRESS,
                outbound ? AddressResolver.GATEWAY_PORT : FIRST_EPHEMERAL_PORT + cid,
                status.wallTimeAt(peer.connectedAt()),
                status.wallTime(),
                null,
                "",
                peer.rttMicros() * NANOS_PER_MICRO,
                (status.now() - peer.connectedAt()) * NANOS_PER_MICRO,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                peer.id(),
                "",
                "",
                "",
                "",
                List.of(),
                List.of(),
                "");
        return new GatewayList.Remote(outbound, connection, accounts(options));
    }

    private List<GatewayList.Account> accounts(MonitorOptions.Gatewayz options) {
        List<GatewayList.Account> accounts = new ArrayList<>();
        if (!options.accounts() && options.accountName().isEmpty()) {
            return accounts;
        }
        List<String> names = new ArrayList<>(status.accounts().keySet());
        names.add(0, AccountConfig.SYSTEM_ACCOUNT);
        for (String name : names) {
            if (options.accountName().isEmpty() || options.accountName().equals(name)) {
                accounts.add(new GatewayList.Account(name, INTEREST_ONLY, 0, INTEREST_ONLY_THRESHOLD, 0, 0));
            }
        }
        return List.copyOf(accounts);
    }
}
