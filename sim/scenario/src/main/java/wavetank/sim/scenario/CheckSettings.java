package wavetank.sim.scenario;

import java.util.List;
import java.util.OptionalLong;

/**
 * Which checkers run, and how often.
 *
 * @param every the costly ones only at every so manieth event
 * @param minAcked publishes acked for a conclusive run; absent = 1 with a publish workload
 */
public record CheckSettings(List<CheckId> skip, int every, OptionalLong minAcked) {
    public static final CheckSettings DEFAULT = new CheckSettings(List.of(), 1, OptionalLong.empty());

    public CheckSettings {
        skip = List.copyOf(skip);
    }
}
