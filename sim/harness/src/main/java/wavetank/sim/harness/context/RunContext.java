package wavetank.sim.harness.context;

import java.util.function.BooleanSupplier;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;

/**
 * State shared by the parts of a run: the scenario, the cluster and the clock. Times in scenario files and in the
 * output are measured from the start of the timeline, which is the end of setup.
 */
public final class RunContext {
    private final Scenario scenario;
    private final SimCluster cluster;
    private final ClusterInspector inspector;
    private long timelineStart;
    private boolean started;
    private long randomDrawCount;

    public RunContext(Scenario scenario, SimCluster cluster) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.inspector = new ClusterInspector(cluster, scenario);
    }

    public Scenario scenario() {
        return scenario;
    }

    public SimCluster cluster() {
        return cluster;
    }

    public ClusterInspector inspector() {
        return inspector;
    }

    /** Marks the current time as the start of the timeline. */
    public void markTimelineStart() {
        timelineStart = cluster.now();
        started = true;
    }

    public boolean hasStarted() {
        return started;
    }

    /** Returns the time since the start of the timeline, in µs. */
    public long time() {
        return cluster.now() - timelineStart;
    }

    /** Converts a time on the cluster's clock to the time since the start of the timeline, both in µs. */
    public long toRunTime(long clusterTime) {
        return clusterTime - timelineStart;
    }

    /** Schedules an action on the event loop for {@code time} µs after the start of the timeline. */
    public void scheduleAt(long time, Runnable action) {
        cluster.loop().at(timelineStart + time, action);
    }

    /** Runs the simulation until {@code time} µs after the start of the timeline. */
    public void advanceTo(long time) {
        cluster.loop().runUntil(timelineStart + time);
    }

    /** Runs the simulation until {@code done} is true or the timeout expires, and returns whether it became true. */
    public boolean await(BooleanSupplier done, long timeoutMicros) {
        return cluster.loop().runUntil(cluster.now() + timeoutMicros, done);
    }

    /**
     * Like {@link #await}, but only for a condition that neither elapsed time nor a heartbeat can make true. This lets
     * the simulator skip the heartbeats of idle Raft groups during the wait.
     */
    public boolean awaitChange(BooleanSupplier done, long timeoutMicros) {
        return cluster.loop().runUntilAllowingSkips(cluster.now() + timeoutMicros, done);
    }

    /** Returns a uniformly distributed value in [0, bound), determined by the run's seed. */
    public int nextRandomInt(int bound) {
        return (int) cluster.random().below(bound, RandomStream.NEMESIS, randomDrawCount++, 0, 0);
    }

    /** Returns a uniformly distributed duration in [0, bound) µs, determined by the run's seed. */
    public long nextRandomMicros(long bound) {
        return cluster.random().below(bound, RandomStream.NEMESIS, randomDrawCount++, 0, 0);
    }

    /** Returns the number of random values drawn so far. */
    public long randomDrawCount() {
        return randomDrawCount;
    }

    /** Forgets the random values drawn after the first {@code count}, so that they are drawn again. */
    public void rewindRandomDraws(long count) {
        randomDrawCount = count;
    }

    /** Formats the time since the start of the timeline as it appears in the run's output. */
    public String formatTime() {
        return DurationFormat.format(time());
    }
}
