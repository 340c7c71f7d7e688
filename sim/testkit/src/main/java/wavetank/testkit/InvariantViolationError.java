package wavetank.testkit;

import wavetank.sim.check.Invariant;

/**
 * Thrown by the call during which the cluster breaks an {@link Invariant}. The message names the invariant, the seed
 * and the virtual time, and shows the affected group with its peers and the last events.
 *
 * <p>A broken invariant is one of two kinds:
 *
 * <ul>
 *   <li>An <em>anomaly</em> is a failure that real NATS servers also show after the injected faults, such as the loss
 *       of acknowledged messages after a power failure. A test that expects it passes the invariant to
 *       {@link ClusterBuilder#allow}.
 *   <li>Any other failure is a <em>violation</em>, which cannot be allowed.
 * </ul>
 *
 * <p>Afterwards the cluster can still be inspected, asserted on and exported.
 */
public final class InvariantViolationError extends AssertionError {
    private static final long serialVersionUID = 1L;

    /** The broken invariant. */
    private final Invariant invariant;

    /** Whether the failure is an anomaly. */
    private final boolean isAnomaly;

    InvariantViolationError(String message, Invariant invariant, boolean isAnomaly) {
        super(message);
        this.invariant = invariant;
        this.isAnomaly = isAnomaly;
    }

    /**
     * Returns the invariant that was broken.
     *
     * @return the invariant, whose name is its id in the invariant reference
     */
    public Invariant invariant() {
        return invariant;
    }

    /**
     * Returns whether real NATS servers also break the invariant after the faults that were injected.
     *
     * @return true for an anomaly that the builder did not allow, false for a violation
     */
    public boolean isAnomaly() {
        return isAnomaly;
    }
}
