package wavetank.sim.scenario;

/** When an entry fires. */
public sealed interface Trigger {
    /** Right after the previous entry. */
    record Next() implements Trigger {}

    /** µs after t0. */
    record At(long micros) implements Trigger {}

    /** µs after the end of the previous entry. */
    record After(long micros) implements Trigger {}

    /** As soon as it holds; the run fails when that takes longer than {@code withinMicros}. {@code text}: as the file has it. */
    record OnCondition(Condition condition, String text, long withinMicros) implements Trigger {}

    /** Again and again until the end of {@code run for}; nobody waits for it. */
    record Every(long micros) implements Trigger {}
}
