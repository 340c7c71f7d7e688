package wavetank.sim.harness;

import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.model.Action;

/**
 * An action that {@link ClusterHarness#perform} executed. A timeline entry with an {@code at} trigger replays it exactly.
 *
 * @param time start of the action, in µs since the start of the timeline
 * @param endTime end of the action, on the same clock
 * @param durationMicros time after which a fault is reverted
 * @param outcome empty if an invariant violation interrupted the action
 */
public record RecordedAction(
        long time, long endTime, Action action, OptionalLong durationMicros, Optional<ActionOutcome> outcome) {}
