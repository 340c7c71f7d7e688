package wavetank.sim.harness.invariant;

import wavetank.sim.check.Violation;

/** Aborts a run at an invariant violation. */
public final class ViolationException extends RuntimeException {
    private final transient Violation violation;

    ViolationException(Violation violation) {
        super(violation.toString());
        this.violation = violation;
    }

    public Violation violation() {
        return violation;
    }
}
