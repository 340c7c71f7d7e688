package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.RouteList;
import wavetank.sim.importer.CapturedCluster.LinkLatency;

/**
 * Estimates one-way latencies between servers and between clusters as half the shortest round-trip time measured by
 * either side.
 */
final class LatencyEstimator {
    private record Pair(String from, String to, boolean betweenClusters) implements Comparable<Pair> {
        /** Creates a pair with its endpoints in sorted order, so that both directions of a link yield equal pairs. */
        static Pair of(String first, String second, boolean betweenClusters) {
            return first.compareTo(second) < 0
                    ? new Pair(first, second, betweenClusters)
                    : new Pair(second, first, betweenClusters);
        }

        @Override
        public int compareTo(Pair other) {
            int byKind = Boolean.compare(betweenClusters, other.betweenClusters);
            int byFrom = byKind != 0 ? byKind : from.compareTo(other.from);
            return byFrom != 0 ? byFrom : to.compareTo(other.to);
        }
    }

    /** Divisor that converts a round-trip time in ns to a one-way latency in µs. */
    private static final long RTT_NANOS_TO_ONE_WAY_MICROS = 2_000;

    private final SortedMap<Pair, Long> roundTrips = new TreeMap<>();

    LatencyEstimator(CapturedResponses responses, List<CapturedResponses.ServerReport> servers) {
        SortedMap<String, String> names = new TreeMap<>();
        servers.forEach(
                report -> names.put(report.server().id(), report.server().name()));
        for (RouteList list : responses.routes()) {
            String from = names.getOrDefault(list.serverId(), list.serverName());
            list.routes().forEach(route -> record(from, route.remoteName(), false, route.rttNanos()));
        }
        for (GatewayList list : responses.gateways()) {
            list.outbound()
                    .forEach((cluster, remote) -> record(
                            list.name(), cluster, true, remote.connection().rttNanos()));
        }
    }

    private void record(String from, String to, boolean betweenClusters, long nanos) {
        if (nanos > 0 && !from.isEmpty() && !to.isEmpty() && !from.equals(to)) {
            roundTrips.merge(Pair.of(from, to, betweenClusters), nanos, Math::min);
        }
    }

    List<LinkLatency> latencies() {
        List<LinkLatency> latencies = new ArrayList<>();
        roundTrips.forEach((pair, nanos) -> latencies.add(new LinkLatency(
                pair.from(), pair.to(), pair.betweenClusters(), Math.max(1, nanos / RTT_NANOS_TO_ONE_WAY_MICROS))));
        return latencies;
    }
}
