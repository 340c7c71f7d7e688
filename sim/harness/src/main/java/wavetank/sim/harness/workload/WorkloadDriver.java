package wavetank.sim.harness.workload;

import wavetank.sim.model.WorkloadSpec;

/** The simulated clients that execute one workload of a scenario. */
interface WorkloadDriver {
    WorkloadSpec spec();

    /** Starts the workload, or resumes it after {@link #stop}. */
    void start();

    void stop();

    /** Returns whether the workload was started, has been stopped, and has no publishes in flight. */
    boolean isDone();
}
