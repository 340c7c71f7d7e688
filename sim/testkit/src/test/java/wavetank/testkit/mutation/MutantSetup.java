package wavetank.testkit.mutation;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static wavetank.testkit.ClusterArbitraries.faultSchedules;

import java.util.Optional;
import wavetank.sim.check.Invariant;
import wavetank.testkit.ActionKind;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterBuilder;
import wavetank.testkit.FaultSchedule;
import wavetank.testkit.FaultScheduleArbitrary;
import wavetank.testkit.InvariantViolationError;
import wavetank.testkit.Workload;

/**
 * The cluster and the generator with which jqwik finds a mutant. Both use only the kit's public options.
 *
 * @param invariant the invariant that must detect the mutant
 * @param hasStream whether the cluster has a replicated stream and a publisher, or only the meta group
 */
record MutantSetup(Invariant invariant, ClusterBuilder builder, boolean hasStream, FaultScheduleArbitrary schedules) {
    static MutantSetup of(RaftMutant mutant) {
        ClusterBuilder builder = Cluster.builder().servers(3);
        return switch (mutant) {
            case STALE_TERM_ENTRY_COMMITTED -> new MutantSetup(Invariant.S6, builder, true, faultSchedules());
            case CONFLICTING_SUFFIX_KEPT -> new MutantSetup(Invariant.S2, builder, true, faultSchedules());
            case SNAPSHOT_APPLIED_AT_LOWER_INDEX -> new MutantSetup(Invariant.S5, builder, true, faultSchedules());
            case CATCHUP_NEVER_RESUMED -> new MutantSetup(Invariant.L2, builder, true, faultSchedules());
            case REMOVED_PEER_COUNTED ->
                new MutantSetup(
                        Invariant.S6,
                        builder.servers(5),
                        false,
                        faultSchedules().ofKinds(ActionKind.KILL, ActionKind.PARTITION, ActionKind.REMOVE_SERVER));
            case REMOVAL_COMMITTED_WHEN_APPENDED ->
                new MutantSetup(
                        Invariant.S9,
                        builder.servers(5),
                        false,
                        faultSchedules().including(ActionKind.REMOVE_SERVER));
            // A voter must restart between the requests of two candidates.
            case VOTE_NOT_PERSISTED ->
                new MutantSetup(
                        Invariant.S7,
                        builder.servers(5).routeLatency(ofMillis(100), ofMillis(1_500)),
                        false,
                        faultSchedules()
                                .ofKinds(ActionKind.RESTART)
                                .withDelays(ZERO, ofSeconds(5))
                                .withFaultDurations(ofMillis(1), ofMillis(100)));
            // Reordering breaks quorum commit (S6) without a mutant; see ClusterBuilder.datagrams.
            case TRUNCATION_BELOW_COMMIT ->
                new MutantSetup(Invariant.S5, builder.datagrams(0, 0.1).skip(Invariant.S6), true, faultSchedules());
            // The timer of some voter must expire before the winner's first entry arrives, in every election.
            case ELECTION_TIMER_NOT_RESET ->
                new MutantSetup(
                        Invariant.L1,
                        builder.servers(9).routeLatency(ofMillis(1_200), ofMillis(1_400)),
                        false,
                        faultSchedules().ofKinds(ActionKind.KILL, ActionKind.RESTART, ActionKind.STEP_DOWN));
        };
    }

    /** Runs the schedule and settles the cluster. */
    void run(long seed, FaultSchedule schedule) {
        Cluster cluster = builder.seed(seed).build();
        if (hasStream) {
            cluster.addStream("ORDERS", 3, "orders.>");
            cluster.start(Workload.publish("orders.new").ratePerSecond(2));
        }
        cluster.run(schedule);
        cluster.healAndSettle();
    }

    /**
     * Returns the error if the run breaks {@link #invariant}. Another invariant, a failed assertion in a node and a
     * cluster that does not form do not count as detection.
     */
    Optional<InvariantViolationError> detect(long seed, FaultSchedule schedule) {
        try {
            run(seed, schedule);
            return Optional.empty();
        } catch (InvariantViolationError e) {
            // On very slow links, the unmodified meta group can also stay leaderless, because of a known anomaly.
            boolean isKnownOutage = e.isAnomaly() && invariant == Invariant.L1;
            return e.invariant() == invariant && !isKnownOutage ? Optional.of(e) : Optional.empty();
        } catch (AssertionError | IllegalStateException e) {
            return Optional.empty();
        }
    }
}
