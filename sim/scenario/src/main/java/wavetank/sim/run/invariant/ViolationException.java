package wavetank.sim.run.invariant;

import wavetank.sim.check.Violation;

/** A rule is broken: the run ends here. */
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
