package wavetank.sim.run.workload;

import wavetank.sim.scenario.WorkloadSpec;

/** A workload that is carried out. */
interface WorkloadDriver {
    WorkloadSpec spec();

    /** Begins, or goes on after {@link #stop}. */
    void start();

    void stop();

    /** Whether it has begun, was stopped, and waits for nothing more. */
    boolean isDone();
}
