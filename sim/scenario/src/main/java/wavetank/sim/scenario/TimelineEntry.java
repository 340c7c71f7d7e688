package wavetank.sim.scenario;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One entry of the timeline.
 *
 * @param action absent only after a wait or a condition
 * @param forMicros after which the fault is undone
 * @param via the server that a command goes through
 * @param answers to the prompts of a command, in order
 * @param expect checked right after the action
 * @param as what the chosen servers are called from here on
 */
public record TimelineEntry(
        SourceLocation location,
        Trigger trigger,
        Optional<Action> action,
        OptionalLong forMicros,
        Optional<ServerSelector> via,
        List<TextTemplate> answers,
        List<DeclaredExpectation> expect,
        Optional<String> as,
        Optional<String> note) {
    public TimelineEntry {
        answers = List.copyOf(answers);
        expect = List.copyOf(expect);
    }

    /** A fault at {@code timeMicros} after t0 that is taken back, if it can be, after {@code durationMicros}; µs. */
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

    /** The same for a timeline that stopped while it was waiting for this, since {@code timeMicros} after t0 (µs). */
    public TimelineEntry withWaitStartedAt(long timeMicros) {
        return trigger instanceof Trigger.After after
                ? new TimelineEntry(
                        location,
                        new Trigger.At(timeMicros + after.micros()),
                        action,
                        forMicros,
                        via,
                        answers,
                        expect,
                        as,
                        note)
                : this;
    }

    /** Whether its command must fail. */
    public boolean expectsFailure() {
        return expect.stream().anyMatch(e -> e.expectation() instanceof Expectation.CommandFails);
    }
}
