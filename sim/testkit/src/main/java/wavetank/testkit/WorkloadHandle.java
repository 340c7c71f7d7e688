package wavetank.testkit;

import java.util.Optional;
import wavetank.sim.harness.workload.WorkloadManager;
import wavetank.sim.model.Action;

/**
 * A live reference to a background workload, from {@link Cluster#start(Workload)}. The workload makes progress whenever
 * virtual time advances. Its counters accumulate across stops and starts.
 */
public final class WorkloadHandle {
    private final ClusterDriver driver;
    private final String name;

    WorkloadHandle(ClusterDriver driver, String name) {
        this.driver = driver;
        this.name = name;
    }

    /** {@return the name under which the workload appears in an exported scenario} */
    public String name() {
        return name;
    }

    /** Stops the workload. Publishes that are in flight still complete or are retried; see {@link #isDone()}. */
    public void stop() {
        driver.perform(new Action.StopWorkload(Optional.of(name)));
    }

    /** Resumes a stopped workload. It does nothing if the workload is running. */
    public void start() {
        driver.perform(new Action.StartWorkload(Optional.of(name)));
    }

    /** {@return whether the workload has stopped and has no publish in flight} */
    public boolean isDone() {
        return progress().done();
    }

    /** {@return the number of published messages that were acknowledged; 0 for other kinds of workload} */
    public long acknowledged() {
        return progress().acknowledged();
    }

    /** {@return the number of messages that a publisher gave up on after its last retry} They may have been stored. */
    public long failed() {
        return progress().failed();
    }

    /** {@return the number of deliveries to a consuming workload, including redeliveries; 0 for other kinds} */
    public long received() {
        return progress().received();
    }

    /** {@return how many of the {@link #received()} deliveries were redeliveries} */
    public long redelivered() {
        return progress().redelivered();
    }

    private WorkloadManager.Progress progress() {
        return driver.harness().workloads().progress(name);
    }

    /** Returns the {@link #name()}. */
    @Override
    public String toString() {
        return name;
    }
}
