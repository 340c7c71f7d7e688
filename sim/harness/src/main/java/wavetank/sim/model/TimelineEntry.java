package wavetank.sim.model;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One entry of a scenario's timeline.
 *
 * @param action empty only if the entry just waits for a delay or a condition
 * @param faultDurationMicros time after which the fault is reverted
 * @param via the server that the command connects to
 * @param promptReplies replies to the command's prompts, in order
 * @param expect expectations evaluated right after the action
 * @param label label by which later entries can refer to the selected servers
 */
public record TimelineEntry(
        SourceLocation location,
        Trigger trigger,
        Optional<Action> action,
        OptionalLong faultDurationMicros,
        Optional<ServerSelector> via,
        List<TextTemplate> promptReplies,
        List<DeclaredExpectation> expect,
        Optional<String> label,
        Optional<String> note) {
    public TimelineEntry {
        promptReplies = List.copyOf(promptReplies);
        expect = List.copyOf(expect);
    }

    /** Creates an entry that performs the action right after the previous entry. */
    public static TimelineEntry of(Action action) {
        return new TimelineEntry(
                SourceLocation.UNKNOWN,
                new Trigger.Next(),
                Optional.of(action),
                OptionalLong.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Creates an entry that injects a fault {@code timeMicros} µs after the start of the timeline and, if the fault is
     * reversible, reverts it {@code durationMicros} µs later.
     */
    public static TimelineEntry fault(long timeMicros, Action action, long durationMicros) {
        boolean reversible = action instanceof Action.Fault fault && fault.isReversible();
        return new TimelineEntry(
                SourceLocation.UNKNOWN,
                new Trigger.At(timeMicros),
                Optional.of(action),
                reversible ? OptionalLong.of(durationMicros) : OptionalLong.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Returns this entry with its relative delay converted to an absolute time, given that the wait began
     * {@code timeMicros} µs after the start of the timeline. This is used to resume a timeline that was stopped during
     * the wait.
     */
    public TimelineEntry withWaitStartedAt(long timeMicros) {
        return trigger instanceof Trigger.After after ? withTrigger(new Trigger.At(timeMicros + after.micros())) : this;
    }

    /** Returns whether the entry expects its command to fail. */
    public boolean expectsFailure() {
        return expect.stream().anyMatch(e -> e.expectation() instanceof Expectation.CommandFails);
    }

    /** Returns a copy with another trigger. */
    public TimelineEntry withTrigger(Trigger newTrigger) {
        return new TimelineEntry(
                location, newTrigger, action, faultDurationMicros, via, promptReplies, expect, label, note);
    }

    /** Returns a copy with other expectations. */
    public TimelineEntry withExpectations(List<DeclaredExpectation> expectations) {
        return new TimelineEntry(
                location, trigger, action, faultDurationMicros, via, promptReplies, expectations, label, note);
    }
}
