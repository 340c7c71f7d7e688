package wavetank.sim.model.topology;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.List;
import wavetank.sim.model.text.Keyword;

/**
 * The network settings of a scenario. In {@code route}, {@code gateway} and {@code client}, unset values have already
 * been replaced with their defaults.
 */
public record NetworkSpec(
        Transport transport, LinkRule route, LinkRule gateway, LinkRule client, List<PairRule> pairs) {
    /** The delivery semantics of server-to-server links. */
    public enum Transport implements Keyword {
        /** Ordered delivery without duplicates. A lost packet shows up as a delay. */
        TCP("tcp"),
        DATAGRAM("datagram");

        private final String keyword;

        Transport(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** A rule for the link from one server to another. */
    public record PairRule(String from, String to, LinkRule rule) {}

    /** The default latencies are estimates, not measurements. */
    public static final LinkRule DEFAULT_ROUTE = LinkRule.ofLatency(new LatencySpec.Lognormal(250, MILLISECOND));

    public static final LinkRule DEFAULT_GATEWAY =
            LinkRule.ofLatency(new LatencySpec.Lognormal(20 * MILLISECOND, 35 * MILLISECOND));

    public static final LinkRule DEFAULT_CLIENT = LinkRule.ofLatency(new LatencySpec.Fixed(100));

    public static final NetworkSpec DEFAULT =
            new NetworkSpec(Transport.TCP, DEFAULT_ROUTE, DEFAULT_GATEWAY, DEFAULT_CLIENT, List.of());

    public NetworkSpec {
        pairs = List.copyOf(pairs);
    }

    /**
     * Returns the effective rule for the link from one server to another. Later pair rules override earlier ones.
     *
     * @param sameCluster true for a route, false for a gateway
     */
    public LinkRule between(String from, String to, boolean sameCluster) {
        LinkRule rule = sameCluster ? route : gateway;
        for (PairRule pair : pairs) {
            if (pair.from().equals(from) && pair.to().equals(to)) {
                rule = pair.rule().withDefaults(rule);
            }
        }
        return rule;
    }
}
