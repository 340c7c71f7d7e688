package wavetank.core.server.monitor;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.NameHash;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.env.ServerSpec;

/** Handler for VARZ. Values that are not simulated (memory, CPU, build versions) are those of a small idle server. */
final class VarzHandler {
    private static final String GO_VERSION = "go1.26.8";
    private static final int PROTOCOL = 1;
    private static final double TIMEOUT_SECONDS = 2;

    /** The NATS defaults, which are not configurable in the simulator. */
    private static final ServerVariables.Limits LIMITS = new ServerVariables.Limits(
            65_536,
            120 * Micros.SECOND * NANOS_PER_MICRO,
            2,
            TIMEOUT_SECONDS,
            4_096,
            1 << 20,
            64 << 20,
            TIMEOUT_SECONDS,
            10 * Micros.SECOND * NANOS_PER_MICRO);

    private final ServerStatus status;
    private final ServerReporter reporter;
    private final AddressResolver addresses;

    VarzHandler(ServerStatus status, ServerReporter reporter) {
        this.status = status;
        this.reporter = reporter;
        this.addresses = new AddressResolver(status);
    }

    ServerVariables variables() {
        ServerSpec spec = status.spec();
        RaftView meta = status.metaNode();
        Instant now = status.wallTime();
        return new ServerVariables(
                spec.id(),
                spec.name(),
                spec.release().toString(),
                PROTOCOL,
                "",
                GO_VERSION,
                spec.host(),
                AddressResolver.CLIENT_PORT,
                true,
                addresses.clientUrls(),
                LIMITS,
                new ServerVariables.Http(spec.host(), AddressResolver.MONITOR_PORT, Collections.emptySortedMap()),
                cluster(),
                gateway(),
                meta == null ? null : reporter.config(true),
                meta == null ? null : reporter.usage(),
                meta == null ? null : reporter.metaCluster(meta, false),
                meta == null ? null : reporter.limits(),
                spec.started(),
                now,
                Duration.between(spec.started(), now).toNanos(),
                new ServerVariables.ProcessStats(
                        ServerReporter.PROCESS_MEMORY, ServerReporter.CORES, ServerReporter.CORES, 0),
                counters(),
                spec.started(),
                "sha256:" + NameHash.digest(spec.toString()),
                spec.tags(),
                AccountConfig.SYSTEM_ACCOUNT);
    }

    private ServerVariables.Cluster cluster() {
        if (!status.spec().isClustered()) {
            return ServerVariables.Cluster.NONE;
        }
        String cluster = status.spec().cluster();
        return new ServerVariables.Cluster(
                cluster,
                status.spec().host(),
                AddressResolver.CLUSTER_PORT,
                TIMEOUT_SECONDS,
                addresses.clusterUrls(cluster, AddressResolver.CLUSTER_PORT),
                TIMEOUT_SECONDS,
                ServerReporter.ROUTE_POOL_SIZE);
    }

    /** Returns the gateway block. Like a typical configuration, it lists every cluster, including this server's. */
    private ServerVariables.Gateway gateway() {
        List<ServerVariables.RemoteGateway> gateways = new ArrayList<>();
        for (String cluster : addresses.clusters()) {
            List<String> urls = addresses.clusterUrls(cluster, AddressResolver.GATEWAY_PORT);
            gateways.add(new ServerVariables.RemoteGateway(cluster, 0, urls));
        }
        return gateways.size() < 2
                ? ServerVariables.Gateway.NONE
                : new ServerVariables.Gateway(
                        status.spec().cluster(),
                        status.spec().host(),
                        AddressResolver.GATEWAY_PORT,
                        TIMEOUT_SECONDS,
                        TIMEOUT_SECONDS,
                        List.copyOf(gateways));
    }

    private ServerVariables.Counters counters() {
        ServerSockets sockets = status.sockets();
        int remotes = 0;
        for (ServerSockets.Peer peer : sockets.peers()) {
            remotes += addresses.clusterOf(peer.index()).equals(status.spec().cluster()) ? 1 : 0;
        }
        DataStats in = ServerReporter.trafficReceived(sockets);
        DataStats out = ServerReporter.trafficSent(sockets);
        return new ServerVariables.Counters(
                sockets.clients().size(),
                sockets.totalConnections(),
                remotes * ServerReporter.CONNECTIONS_PER_ROUTE,
                remotes,
                in,
                in,
                out,
                out,
                0,
                new SubscriptionCounter(status).total());
    }
}
