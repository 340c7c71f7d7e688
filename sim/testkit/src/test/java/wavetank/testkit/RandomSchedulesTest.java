package wavetank.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import wavetank.sim.check.Invariant;
import wavetank.sim.model.FaultOptions.CrashPoint;
import wavetank.sim.model.topology.ServerProfile;

/**
 * Runs clusters of 3, 5 and 7 servers through random schedules with all invariants enabled.
 *
 * <p>The {@code textbook} profile (standard Raft) must satisfy every invariant even if a minority loses data.
 * nats-server 2.14.5 must satisfy them as long as no data is lost and the membership does not change. Otherwise, the
 * checker must attribute every broken invariant to a known defect.
 *
 * <p>In the NATS profiles, only the meta group changes its members through the Raft log, so their membership properties
 * use clusters without streams.
 */
class RandomSchedulesTest {
    private static final FaultScheduleArbitrary FAULTS = ClusterArbitraries.faultSchedules()
            .including(ActionKind.PAUSE_APPLIES)
            .ofMaxSize(40);

    /** The invariants that membership changes may violate, directly or indirectly. */
    private static final Set<Invariant> VIOLATED_BY_MEMBERSHIP_CHANGES = EnumSet.of(
            Invariant.S1,
            Invariant.S2,
            Invariant.S4,
            Invariant.S5,
            Invariant.S6,
            Invariant.S9,
            Invariant.S10,
            Invariant.L1,
            Invariant.L2);

    record Setup(int servers, long seed, boolean hasSlowLinks) {
        ClusterBuilder builder(ServerProfile version) {
            return Cluster.builder().servers(servers).seed(seed).version(version);
        }

        /** Adds a stream with a replica on every server, up to five, and starts a publisher. */
        Cluster withStream(Cluster cluster) {
            cluster.addStream("ORDERS", Math.min(servers, 5), "orders.>");
            cluster.start(Workload.publish("orders.new").ratePerSecond(1));
            return cluster;
        }

        void run(Cluster cluster, FaultSchedule schedule) {
            if (hasSlowLinks) {
                cluster.perform(ClusterAction.slowLinks(Target.all(), ofMillis(300), ofMillis(500)));
            }
            cluster.run(schedule);
            cluster.healAndSettle();
        }
    }

    @Property(tries = 20, seed = "1")
    void textbookViolatesNoInvariant(@ForAll("setups") Setup setup, @ForAll("textbookFaults") FaultSchedule faults) {
        setup.run(setup.withStream(setup.builder(ServerProfile.TEXTBOOK).build()), faults);
    }

    @Property(tries = 600, seed = "2")
    @Tag("campaign")
    void textbookViolatesNoInvariantInManySchedules(
            @ForAll("setups") Setup setup, @ForAll("textbookFaults") FaultSchedule faults) {
        textbookViolatesNoInvariant(setup, faults);
    }

    /** New replicas crash during their catch-up, and need no further one after they restart. */
    @Example
    void textbookLeaderForgetsStalledCatchup() {
        GroupTarget stream = GroupTarget.stream("ORDERS");
        textbookViolatesNoInvariant(
                new Setup(5, 1, false),
                FaultSchedule.empty()
                        .then(ofSeconds(9), ClusterAction.scale(stream, 2))
                        .then(ofSeconds(4), ClusterAction.stepDown(stream))
                        .then(
                                ofSeconds(10),
                                ClusterAction.killAt(Target.majority(4), CrashPoint.BEFORE_COMMIT_APPLIED, 3)
                                        .lasting(ofSeconds(9)))
                        .then(ofMillis(20), ClusterAction.scale(stream, 5)));
    }

    /** One server loses its disk, and disk faults may damage files as long as a majority stays intact. */
    @Property(tries = 10, seed = "1")
    void textbookViolatesNoInvariantIfMinorityLosesData(
            @ForAll("setups") Setup setup, @ForAll("corruptions") FaultSchedule faults, @ForAll boolean wipes) {
        Cluster cluster = setup.withStream(setup.builder(ServerProfile.TEXTBOOK)
                .recoverableDiskFaultsOnly()
                .build());
        if (wipes) {
            cluster.runFor(ofSeconds(5));
            cluster.kill("n1");
            cluster.wipe("n1");
            cluster.start("n1");
            setup.run(cluster, withoutCorruption(faults));
        } else {
            setup.run(cluster, faults);
        }
    }

    @Property(tries = 300, seed = "2")
    @Tag("campaign")
    void textbookViolatesNoInvariantIfMinorityLosesDataInManySchedules(
            @ForAll("setups") Setup setup, @ForAll("corruptions") FaultSchedule faults, @ForAll boolean wipes) {
        textbookViolatesNoInvariantIfMinorityLosesData(setup, faults, wipes);
    }

    @Property(tries = 20, seed = "1")
    void natsViolatesNoInvariantWithoutDataLossOrMembershipChanges(
            @ForAll("setups") Setup setup, @ForAll("faults") FaultSchedule faults) {
        setup.run(setup.withStream(setup.builder(ServerProfile.V2_14_5).build()), faults);
    }

    @Property(tries = 600, seed = "2")
    @Tag("campaign")
    void natsViolatesNoInvariantWithoutDataLossOrMembershipChangesInManySchedules(
            @ForAll("setups") Setup setup, @ForAll("faults") FaultSchedule faults) {
        natsViolatesNoInvariantWithoutDataLossOrMembershipChanges(setup, faults);
    }

    /**
     * nats-server 2.14.5 has known defects in membership changes (see {@code SpeculativeMembershipProtocol} and
     * sim/conformance/membership).
     */
    @Property(tries = 40, seed = "1")
    void natsShowsOnlyKnownDefectsWithoutDataLoss(
            @ForAll("setups") Setup setup, @ForAll("membershipChanges") FaultSchedule faults) {
        Cluster cluster = allowingAnomalies(setup, ServerProfile.V2_14_5);
        setup.run(cluster, faults);
        Statistics.collect(cluster.anomalies().isEmpty() ? "none" : "anomaly");
    }

    @Property(tries = 2_000, seed = "2")
    @Tag("campaign")
    void natsShowsOnlyKnownDefectsWithoutDataLossInManySchedules(
            @ForAll("setups") Setup setup, @ForAll("membershipChanges") FaultSchedule faults) {
        natsShowsOnlyKnownDefectsWithoutDataLoss(setup, faults);
        Statistics.coverage(coverage -> coverage.check("none").percentage(percent -> percent > 93));
    }

    @Property(tries = 500, seed = "2")
    @Tag("campaign")
    void natsShowsOnlyKnownAnomaliesUnderDataLoss(
            @ForAll("setups") Setup setup, @ForAll("dataLoss") FaultSchedule faults) {
        setup.run(setup.withStream(allowingAnomalies(setup, ServerProfile.V2_14_5)), faults);
    }

    /**
     * No servers are added: the 2.12.1 profile proposes an addition for every response from a non-member, and with
     * several new servers and no quorum, one run can take minutes.
     */
    @Property(tries = 500, seed = "2")
    @Tag("campaign")
    void olderNatsViolatesMoreInvariantsUnderMembershipChanges(
            @ForAll("setups") Setup setup, @ForAll("removals") FaultSchedule faults) {
        Set<Invariant> broken = EnumSet.noneOf(Invariant.class);
        try {
            setup.run(setup.builder(ServerProfile.V2_12_1).build(), faults);
        } catch (InvariantViolationError e) {
            broken.add(e.invariant());
        }
        Statistics.collect(broken.isEmpty() ? "none" : broken.toString());
        assertThat(broken).isSubsetOf(VIOLATED_BY_MEMBERSHIP_CHANGES);
        Statistics.coverage(coverage -> coverage.check("none").percentage(percent -> percent < 95));
    }

    private static Cluster allowingAnomalies(Setup setup, ServerProfile version) {
        return setup.builder(version)
                .recoverableDiskFaultsOnly()
                .allow(Invariant.values())
                .build();
    }

    private static FaultSchedule withoutCorruption(FaultSchedule faults) {
        return FaultSchedule.of(faults.steps().stream()
                .filter(step -> step.action().kind() != ActionKind.FLIP_BITS)
                .toList());
    }

    @Provide
    Arbitrary<Setup> setups() {
        return Combinators.combine(
                        Arbitraries.of(3, 5, 7),
                        Arbitraries.longs(),
                        Arbitraries.integers().between(0, 4))
                .as((servers, seed, network) -> new Setup(servers, seed, network == 4));
    }

    @Provide
    Arbitrary<FaultSchedule> faults() {
        return FAULTS;
    }

    @Provide
    Arbitrary<FaultSchedule> textbookFaults() {
        return FAULTS.withOperatorActions().including(ActionKind.POWER_OFF);
    }

    @Provide
    Arbitrary<FaultSchedule> corruptions() {
        return FAULTS.including(ActionKind.POWER_OFF, ActionKind.FLIP_BITS);
    }

    @Provide
    Arbitrary<FaultSchedule> membershipChanges() {
        return FAULTS.including(ActionKind.ADD_SERVER, ActionKind.REMOVE_SERVER);
    }

    @Provide
    Arbitrary<FaultSchedule> removals() {
        return FAULTS.ofKinds(ActionKind.KILL, ActionKind.PAUSE, ActionKind.PARTITION, ActionKind.REMOVE_SERVER);
    }

    @Provide
    Arbitrary<FaultSchedule> dataLoss() {
        return FAULTS.including(ActionKind.POWER_OFF, ActionKind.WIPE, ActionKind.FLIP_BITS);
    }
}
