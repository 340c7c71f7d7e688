package wavetank.sim.model.topology;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Network link settings. An empty value is inherited from a more general rule: a rule for a pair of servers inherits
 * from the route or gateway rule. Probabilities are per message, from 0 to 1.
 *
 * @param reorder probability that a message gets an additional random delay, drawn from the latency distribution,
 *     so that later messages can arrive before it
 * @param bandwidth bytes per second
 * @param capacity maximum number of queued messages
 */
public record LinkRule(
        Optional<LatencySpec> latency,
        OptionalDouble loss,
        OptionalDouble duplicate,
        OptionalDouble reorder,
        OptionalLong bandwidth,
        OptionalLong capacity) {
    public static final LinkRule EMPTY = new LinkRule(
            Optional.empty(),
            OptionalDouble.empty(),
            OptionalDouble.empty(),
            OptionalDouble.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());

    /** Creates a rule that sets only the latency. */
    public static LinkRule ofLatency(LatencySpec latency) {
        return new LinkRule(
                Optional.of(latency),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    /** Returns this rule with its empty values taken from {@code defaults}. */
    public LinkRule withDefaults(LinkRule defaults) {
        return new LinkRule(
                latency.or(defaults::latency),
                loss.isPresent() ? loss : defaults.loss,
                duplicate.isPresent() ? duplicate : defaults.duplicate,
                reorder.isPresent() ? reorder : defaults.reorder,
                bandwidth.isPresent() ? bandwidth : defaults.bandwidth,
                capacity.isPresent() ? capacity : defaults.capacity);
    }
}
