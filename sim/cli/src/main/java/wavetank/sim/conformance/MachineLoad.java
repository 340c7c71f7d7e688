package wavetank.sim.conformance;

import wavetank.sim.cluster.ClusterSpec.Disk;

/**
 * The load (one-minute load average) on the two-core machine on which real NATS clusters were timed.
 *
 * <p>Load is a parameter of a measurement, like the number of servers: other processes slow down fsync, and a
 * leadership transfer takes a 10 ms wait plus four or five consecutive fsyncs. For each load level, the simulated fsync
 * latency is fitted to all real samples taken at that level. Agreement with those samples therefore confirms the shape
 * of the distribution, not the absolute value.
 *
 * @param label the name shown in reports
 * @param disk the write and fsync latencies at this load
 */
public record MachineLoad(String label, Disk disk) {
    /**
     * For timings that take seconds and are dominated by timers, so that load does not matter. Uses the default disk.
     */
    static final MachineLoad ANY = new MachineLoad("any", Disk.DEFAULT);

    /** Load 0.4 to 2.2. These samples were recorded separately from the others. */
    static final MachineLoad QUIET = new MachineLoad("quiet", Disk.withSyncLatency(1_450, 4_000));

    /** Load 2 to 4.4. */
    static final MachineLoad BUSY = new MachineLoad("busy", Disk.withSyncLatency(1_500, 22_500));

    /** Load 4.4 to 4.9; used by only one measurement. */
    static final MachineLoad BUSIEST = new MachineLoad("busiest", Disk.withSyncLatency(1_650, 75_000));
}
