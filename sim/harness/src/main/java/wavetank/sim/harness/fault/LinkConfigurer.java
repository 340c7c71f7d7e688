package wavetank.sim.harness.fault;

import wavetank.sim.cluster.LinkFaults;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.net.Impairment;

/**
 * Applies the loss, duplication, reordering, bandwidth and capacity settings of a scenario's {@code network} section.
 * They take effect at the start of the timeline, so that setup runs on a reliable network.
 */
public final class LinkConfigurer {
    private LinkConfigurer() {}

    public static void apply(NetworkSpec network, SimCluster cluster) {
        if (network.transport() == NetworkSpec.Transport.DATAGRAM) {
            cluster.linkFaults().useDatagrams();
        }
        cluster.clientLinks().impair(impairment(network.client()));
        for (SimServer from : cluster.servers()) {
            for (SimServer to : cluster.servers()) {
                applyRule(network, cluster.linkFaults(), from, to);
            }
        }
    }

    /** Applies the settings to the links to and from one server. */
    static void apply(NetworkSpec network, SimCluster cluster, SimServer server) {
        for (SimServer other : cluster.servers()) {
            applyRule(network, cluster.linkFaults(), server, other);
            applyRule(network, cluster.linkFaults(), other, server);
        }
    }

    /** Makes all links reliable so that the cluster can converge at the end of a run. Bandwidth limits remain. */
    static void makeReliable(SimCluster cluster) {
        for (SimServer from : cluster.servers()) {
            for (SimServer to : cluster.servers()) {
                cluster.linkFaults()
                        .impair(
                                from,
                                to,
                                bandwidthLimitOnly(cluster.linkFaults().impairment(from, to)));
            }
        }
        cluster.clientLinks().impair(bandwidthLimitOnly(cluster.clientLinks().impairment()));
    }

    private static Impairment bandwidthLimitOnly(Impairment impairment) {
        return new Impairment(0, 0, 0, impairment.bandwidth(), Impairment.UNLIMITED);
    }

    private static void applyRule(NetworkSpec network, LinkFaults links, SimServer from, SimServer to) {
        LinkRule rule = network.between(from.name(), to.name(), from.cluster().equals(to.cluster()));
        Impairment impairment = impairment(rule);
        if (from != to && !impairment.isNone()) {
            links.impair(from, to, impairment);
        }
    }

    private static Impairment impairment(LinkRule rule) {
        return new Impairment(
                rule.loss().orElse(0),
                rule.duplicate().orElse(0),
                rule.reorder().orElse(0),
                rule.bandwidth().orElse(Impairment.UNLIMITED),
                rule.capacity().orElse(Impairment.UNLIMITED));
    }
}
