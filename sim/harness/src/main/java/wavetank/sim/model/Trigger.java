package wavetank.sim.model;

import wavetank.core.kernel.Micros;

/** The event that makes a timeline entry run. */
public sealed interface Trigger {
    /** Immediately after the previous entry. */
    record Next() implements Trigger {}

    /** At a time in µs after time zero. */
    record At(long micros) implements Trigger {}

    /** After a delay in µs from the end of the previous entry. */
    record After(long micros) implements Trigger {}

    /**
     * As soon as the condition holds. The run fails if that takes longer than {@code withinMicros}. {@code text} is the
     * condition's source text.
     */
    record OnCondition(Condition condition, String text, long withinMicros) implements Trigger {}

    /**
     * Periodically until the end of {@code run for}. Later entries do not wait for it.
     *
     * @param untilMicros time of the last possible repetition in µs after time zero, or {@link Micros#NEVER}
     */
    record Every(long micros, long untilMicros) implements Trigger {}
}
