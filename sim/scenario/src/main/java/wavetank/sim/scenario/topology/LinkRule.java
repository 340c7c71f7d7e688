package wavetank.sim.scenario.topology;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * What a rule says about links; absent = left to the next more general rule. Shares are 0 to 1 per message.
 *
 * @param reorder share of messages with an extra draw of latency
 * @param bandwidth bytes per second
 * @param capacity queued messages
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

    /** A rule that says only how long messages take. */
    public static LinkRule ofLatency(LatencySpec latency) {
        return new LinkRule(
                Optional.of(latency),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    /** This rule, with {@code defaults} where it is silent. */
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
