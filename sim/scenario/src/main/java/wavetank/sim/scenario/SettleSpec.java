package wavetank.sim.scenario;

import java.util.Optional;

/**
 * What happens after the end of {@code run for}.
 *
 * @param enabled whether faults are undone and the liveness bounds run
 * @param core heal and check only these
 * @param leaveDown start all but these
 */
public record SettleSpec(boolean enabled, Optional<ServerSelector> core, Optional<ServerSelector> leaveDown) {
    public static final SettleSpec DEFAULT = new SettleSpec(true, Optional.empty(), Optional.empty());
}
