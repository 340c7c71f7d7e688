package wavetank.sim.run.context;

import java.util.function.BooleanSupplier;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.text.DurationFormat;

/**
 * State shared by the parts of a run: the scenario, the cluster and the run clock. Times in scenario files and in the
 * output count from t0, the end of setup.
 */
public final class RunContext {
    private final Scenario scenario;
    private final SimCluster cluster;
    private final ClusterInspector inspector;
    private long t0;
    private boolean started;
    private long drawCount;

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

    /** Marks the current time as t0. */
    public void markT0() {
        t0 = cluster.now();
        started = true;
    }

    public boolean hasStarted() {
        return started;
    }

    /** Returns the time since t0 in µs. */
    public long time() {
        return cluster.now() - t0;
    }

    /** Converts a cluster time in µs to µs since t0. */
    public long toRunTime(long clusterTime) {
        return clusterTime - t0;
    }

    /** Schedules an action on the event loop for {@code time} µs after t0. */
    public void scheduleAt(long time, Runnable action) {
        cluster.loop().at(t0 + time, action);
    }

    /** Runs the simulation until {@code time} µs after t0. */
    public void advanceTo(long time) {
        cluster.loop().runUntil(t0 + time);
    }

    /** Runs the simulation until {@code done} is true or the timeout expires, and returns whether it became true. */
    public boolean await(BooleanSupplier done, long timeoutMicros) {
        return cluster.loop().runUntil(cluster.now() + timeoutMicros, done);
    }

    /**
     * Like {@link #await}, but only for a condition that neither elapsed time nor a heartbeat can make true. This lets
     * idle Raft groups stay quiesced (their heartbeats are skipped) during the wait.
     */
    public boolean awaitChange(BooleanSupplier done, long timeoutMicros) {
        return cluster.loop().runUntilAllowingSkips(cluster.now() + timeoutMicros, done);
    }

    /** Returns a uniform value in [0, bound) from the scenario's random stream. */
    public int nextRandomInt(int bound) {
        return (int) cluster.random().below(bound, RandomStream.NEMESIS, drawCount++, 0, 0);
    }

    /** Returns a uniform duration in [0, bound) µs from the scenario's random stream. */
    public long nextRandomMicros(long bound) {
        return cluster.random().below(bound, RandomStream.NEMESIS, drawCount++, 0, 0);
    }

    /** Formats the time since t0 as the run output does. */
    public String formatTime() {
        return DurationFormat.format(time());
    }
}
