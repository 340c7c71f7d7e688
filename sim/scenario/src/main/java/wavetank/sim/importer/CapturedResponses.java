package wavetank.sim.importer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.RouteList;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.sim.json.capture.CapturedResponse;

/**
 * The monitoring responses (JSZ, VARZ, ROUTEZ, GATEWAYZ and stream info) collected from all input files of an import.
 */
final class CapturedResponses {
    /**
     * The source of a response according to the manifest of a {@code nats audit gather} archive. Unknown components are
     * empty strings.
     */
    record Origin(String account, String server, String cluster) {}

    /** A server and its JSZ response. */
    record ServerReport(ServerInfo server, JetStreamInfo info) {}

    /** A stream that was captured outside of a JSZ response. */
    record SeparatelyCapturedStream(Origin origin, StreamDetail detail) {}

    private record JszResponse(Origin origin, @Nullable ServerInfo sender, JetStreamInfo info) {}

    private final List<JszResponse> jszResponses = new ArrayList<>();
    private final SortedMap<String, ServerVariables> varzByServerId = new TreeMap<>();
    private final List<RouteList> routes = new ArrayList<>();
    private final List<GatewayList> gateways = new ArrayList<>();
    private final List<SeparatelyCapturedStream> streams = new ArrayList<>();
    private final SortedSet<String> unknownSettings = new TreeSet<>();

    void add(CapturedResponse captured, Origin origin) {
        if (captured instanceof CapturedResponse.JetStream jsz) {
            jszResponses.add(new JszResponse(origin, jsz.sender(), jsz.info()));
            unknownSettings.addAll(jsz.unknownSettings());
        } else if (captured instanceof CapturedResponse.Stream stream) {
            streams.add(new SeparatelyCapturedStream(origin, stream.detail()));
            unknownSettings.addAll(stream.unknownSettings());
        } else if (captured instanceof CapturedResponse.Monitor monitor) {
            if (monitor.data() instanceof ServerVariables varz) {
                varzByServerId.put(varz.serverId(), varz);
            } else if (monitor.data() instanceof RouteList list) {
                routes.add(list);
            } else if (monitor.data() instanceof GatewayList list) {
                gateways.add(list);
            }
        }
    }

    /** Returns the JSZ responses of JetStream-enabled servers, oldest first. */
    List<ServerReport> serverReports() {
        return jszResponses.stream()
                .filter(response -> !response.info().disabled())
                .map(response -> new ServerReport(sender(response), response.info()))
                .distinct()
                .sorted(Comparator.comparing(
                                (ServerReport report) -> report.info().now())
                        .thenComparing(report -> report.server().name()))
                .toList();
    }

    private ServerInfo sender(JszResponse response) {
        if (response.sender() != null) {
            return response.sender();
        }
        ServerVariables varz = varzByServerId.get(response.info().serverId());
        if (varz != null) {
            return toServerInfo(response, varz.serverName(), varz.cluster().name(), varz.version(), varz.tags());
        }
        Origin origin = response.origin();
        if (origin.server().isEmpty()) {
            throw new CaptureException("/jsz does not include the server name: also pass the /varz of the same server");
        }
        return toServerInfo(response, origin.server(), origin.cluster(), "", List.of());
    }

    private static ServerInfo toServerInfo(
            JszResponse response, String name, String cluster, String version, List<String> tags) {
        return new ServerInfo(
                name,
                "",
                response.info().serverId(),
                cluster,
                "",
                version,
                tags,
                true,
                0,
                0,
                response.info().now());
    }

    /** Returns the server's client ping interval in ns, or 0 if its VARZ was not captured. */
    long pingInterval(String serverId) {
        ServerVariables varz = varzByServerId.get(serverId);
        return varz == null ? 0 : varz.limits().pingIntervalNanos();
    }

    List<RouteList> routes() {
        return routes;
    }

    List<GatewayList> gateways() {
        return gateways;
    }

    List<SeparatelyCapturedStream> streams() {
        return streams;
    }

    /** Returns the names of the captured settings that wavetank does not model. */
    SortedSet<String> unknownSettings() {
        return unknownSettings;
    }

    /** Returns the time of the latest JSZ response. */
    Instant latestTime() {
        return jszResponses.stream()
                .map(response -> response.info().now())
                .max(Comparator.naturalOrder())
                .orElse(ApiTime.ZERO);
    }
}
