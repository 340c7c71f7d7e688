package wavetank.sim.harness.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.harness.context.ClusterSpecFactory;
import wavetank.sim.model.Action;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;

/**
 * Applies the latency, loss and bandwidth of {@code slow} faults to links. If faults overlap, the latest one wins for
 * each property. They can be undone in any order.
 */
final class SlowLinkInjector {
    /** The properties of a link. */
    private record LinkQuality(Latency latency, Impairment impairment) {
        LinkQuality with(SlowFault slow) {
            return new LinkQuality(
                    slow.latency.orElse(latency),
                    new Impairment(
                            slow.fault.loss().orElse(impairment.loss()),
                            impairment.duplicate(),
                            impairment.reorder(),
                            slow.fault.bandwidth().orElse(impairment.bandwidth()),
                            impairment.capacity()));
        }
    }

    /** One active {@code slow} fault. Compared by identity. */
    private static final class SlowFault {
        final List<PartitionResolver.DirectedLink> links;
        final Action.SlowLinks fault;
        final Optional<Latency> latency;

        SlowFault(List<PartitionResolver.DirectedLink> links, Action.SlowLinks fault) {
            this.links = links;
            this.fault = fault;
            this.latency = fault.latency().map(ClusterSpecFactory::toLatencyTable);
        }
    }

    /** The properties of a link without any {@code slow} fault. */
    private record Baseline(PartitionResolver.DirectedLink link, LinkQuality quality) {}

    private final SimCluster cluster;
    private final List<SlowFault> activeFaults = new ArrayList<>();
    private final List<Baseline> baselines = new ArrayList<>();

    SlowLinkInjector(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Slows the links and returns the action that undoes it. */
    Runnable slow(List<PartitionResolver.DirectedLink> links, Action.SlowLinks fault) {
        SlowFault slowFault = new SlowFault(links, fault);
        for (PartitionResolver.DirectedLink link : links) {
            if (baselines.stream().noneMatch(baseline -> baseline.link().equals(link))) {
                baselines.add(new Baseline(link, quality(link)));
            }
        }
        activeFaults.add(slowFault);
        refreshLinks(slowFault);
        return () -> {
            activeFaults.remove(slowFault);
            refreshLinks(slowFault);
        };
    }

    private LinkQuality quality(PartitionResolver.DirectedLink link) {
        return new LinkQuality(
                cluster.linkFaults().latency(link.from(), link.to()),
                cluster.linkFaults().impairment(link.from(), link.to()));
    }

    /** Recomputes the properties of the links that one fault affects. */
    private void refreshLinks(SlowFault changed) {
        for (Baseline baseline : baselines) {
            if (changed.links.contains(baseline.link())) {
                LinkQuality effective = effectiveQuality(baseline);
                cluster.linkFaults()
                        .setLatency(baseline.link().from(), baseline.link().to(), effective.latency());
                cluster.linkFaults()
                        .impair(baseline.link().from(), baseline.link().to(), effective.impairment());
            }
        }
    }

    private LinkQuality effectiveQuality(Baseline baseline) {
        LinkQuality effective = baseline.quality();
        for (SlowFault slowFault : activeFaults) {
            effective = slowFault.links.contains(baseline.link()) ? effective.with(slowFault) : effective;
        }
        return effective;
    }
}
