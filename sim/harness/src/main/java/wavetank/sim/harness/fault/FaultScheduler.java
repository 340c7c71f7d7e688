package wavetank.sim.harness.fault;

import java.util.List;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.RunListener;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;

/**
 * Injects the entries of a scenario's {@code faults} list at their times, from the event loop and independently of the
 * timeline.
 */
public final class FaultScheduler {
    private final RunContext context;
    private final FaultInjector faults;
    private final RunListener output;
    private final List<TimelineEntry> entries;
    private int nextIndex;

    public FaultScheduler(RunContext context, FaultInjector faults, RunListener output) {
        this.context = context;
        this.faults = faults;
        this.output = output;
        this.entries = context.scenario().faults();
    }

    /** Schedules the next fault, which in turn schedules its successor. Call once, at time zero. */
    public void scheduleNext() {
        if (nextIndex < entries.size()) {
            context.scheduleAt(time(entries.get(nextIndex)), () -> {
                injectDue();
                scheduleNext();
            });
        }
    }

    /** Injects all faults that share the next scheduled time, with no events in between. */
    private void injectDue() {
        long now = time(entries.get(nextIndex));
        while (nextIndex < entries.size() && time(entries.get(nextIndex)) == now) {
            TimelineEntry entry = entries.get(nextIndex++);
            try {
                faults.execute(entry.action().orElseThrow(), entry.faultDurationMicros());
            } catch (FaultInjector.NotApplicableException e) {
                output.onClusterEvent(context.time(), "skipped: " + e.getMessage());
            }
        }
    }

    private static long time(TimelineEntry entry) {
        return ((Trigger.At) entry.trigger()).micros();
    }
}
