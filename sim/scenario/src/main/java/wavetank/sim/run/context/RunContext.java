package wavetank.sim.run.context;

import java.util.function.BooleanSupplier;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.text.DurationFormat;

/** The cluster on the stage, and the run's clock: times that people write and read count from t0, the end of the set-up. */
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

    /** Now is t0. */
    public void markT0() {
        t0 = cluster.now();
        started = true;
    }

    public boolean hasStarted() {
        return started;
    }

    /** Time since t0, µs. */
    public long time() {
        return cluster.now() - t0;
    }

    /** A time of the cluster as time since t0. */
    public long toRunTime(long clusterTime) {
        return clusterTime - t0;
    }

    /** Does something at {@code time} after t0, whatever else happens. */
    public void scheduleAt(long time, Runnable action) {
        cluster.loop().at(t0 + time, action);
    }

    /** Lets the simulation go on until {@code time} after t0. */
    public void advanceTo(long time) {
        cluster.loop().runUntil(t0 + time);
    }

    /** Lets the simulation go on until {@code done}, {@code timeoutMicros} at most; whether it came to that. */
    public boolean await(BooleanSupplier done, long timeoutMicros) {
        return cluster.loop().runUntil(cluster.now() + timeoutMicros, done);
    }

    /** As {@link #await}, where neither time alone nor a heartbeat can make {@code done} true: idle groups cost nothing meanwhile. */
    public boolean awaitChange(BooleanSupplier done, long timeoutMicros) {
        return cluster.loop().runUntilHandled(cluster.now() + timeoutMicros, done);
    }

    /** Uniform in [0, bound), from the stream of the scenario's choices. */
    public int nextRandomInt(int bound) {
        return (int) cluster.random().below(bound, RandomStream.NEMESIS, drawCount++, 0, 0);
    }

    /** An instant in [0, bound), µs, from the same stream. */
    public long nextRandomMicros(long bound) {
        return cluster.random().below(bound, RandomStream.NEMESIS, drawCount++, 0, 0);
    }

    /** The present as the output prints it. */
    public String formatTime() {
        return DurationFormat.format(time());
    }
}
