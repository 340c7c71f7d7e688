package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.Micros;
import wavetank.sim.importer.CapturedCluster.LinkLatency;
import wavetank.sim.importer.CapturedCluster.Server;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.NetworkSpec.PairRule;

/**
 * Converts measured latencies into network rules: one for routes, one for gateways, and per-pair rules for outliers.
 */
final class NetworkConverter {
    /** Ratio of the 99th percentile to the median, as in {@link NetworkSpec#DEFAULT}. */
    private static final int ROUTE_P99_TO_MEDIAN_RATIO = 4;

    private static final double GATEWAY_P99_TO_MEDIAN_RATIO = 1.75;

    /**
     * A link that differs from the median latency by no more than this is not an outlier; the difference is treated as
     * measurement noise.
     */
    private static final long OUTLIER_THRESHOLD_MICROS = Micros.MILLISECOND;

    private final CapturedCluster captured;
    private final ImportNotes notes;
    private final List<PairRule> pairs = new ArrayList<>();

    NetworkConverter(CapturedCluster captured, ImportNotes notes) {
        this.captured = captured;
        this.notes = notes;
    }

    NetworkSpec network() {
        if (captured.latencies().isEmpty()) {
            return NetworkSpec.DEFAULT;
        }
        notes.add("network", "latencies are half of the measured round-trip times; their variance is assumed");
        LinkRule route = rule(false, ROUTE_P99_TO_MEDIAN_RATIO, NetworkSpec.DEFAULT_ROUTE);
        LinkRule gateway = rule(true, GATEWAY_P99_TO_MEDIAN_RATIO, NetworkSpec.DEFAULT_GATEWAY);
        return new NetworkSpec(NetworkSpec.Transport.TCP, route, gateway, NetworkSpec.DEFAULT_CLIENT, pairs);
    }

    private LinkRule rule(boolean betweenClusters, double p99ToMedianRatio, LinkRule defaultRule) {
        List<LinkLatency> latencies = captured.latencies().stream()
                .filter(link -> link.betweenClusters() == betweenClusters)
                .toList();
        if (latencies.isEmpty()) {
            return defaultRule;
        }
        List<Long> sorted = latencies.stream().map(LinkLatency::micros).sorted().toList();
        long median = sorted.get(sorted.size() / 2);
        for (LinkLatency link : latencies) {
            long longer = Math.max(link.micros(), median);
            long shorter = Math.min(link.micros(), median);
            if (longer > 2 * shorter && longer - shorter > OUTLIER_THRESHOLD_MICROS) {
                addPairRules(link, latency(link.micros(), p99ToMedianRatio));
            }
        }
        return latency(median, p99ToMedianRatio);
    }

    private void addPairRules(LinkLatency link, LinkRule rule) {
        for (String from : serverNames(link.from(), link.betweenClusters())) {
            for (String to : serverNames(link.to(), link.betweenClusters())) {
                pairs.add(new PairRule(from, to, rule));
                pairs.add(new PairRule(to, from, rule));
            }
        }
    }

    private List<String> serverNames(String name, boolean isCluster) {
        return captured.servers().stream()
                .filter(server -> (isCluster ? server.cluster() : server.name()).equals(name))
                .map(Server::name)
                .toList();
    }

    private static LinkRule latency(long median, double p99ToMedianRatio) {
        return LinkRule.ofLatency(new LatencySpec.Lognormal(median, Math.round(median * p99ToMedianRatio)));
    }
}
