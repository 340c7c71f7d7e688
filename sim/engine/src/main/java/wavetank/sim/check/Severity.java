package wavetank.sim.check;

/** The consequence of a violated invariant for the run. */
public enum Severity {
    /** An unexpected violation. The run stops and fails. */
    VIOLATION,
    /**
     * A known behavior of NATS under the injected faults. It is counted, and the run fails unless the scenario allows
     * it.
     */
    ANOMALY
}
