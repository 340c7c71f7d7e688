package wavetank.sim.model;

import java.util.Optional;

/**
 * Settings of the settle phase at the end of a run, in which faults are reverted and the cluster must converge.
 *
 * @param enabled whether faults are reverted and liveness is checked
 * @param core if present, only these servers are healed and checked
 * @param leaveDown servers that are not restarted
 */
public record SettleSpec(boolean enabled, Optional<ServerSelector> core, Optional<ServerSelector> leaveDown) {
    public static final SettleSpec DEFAULT = new SettleSpec(true, Optional.empty(), Optional.empty());
}
