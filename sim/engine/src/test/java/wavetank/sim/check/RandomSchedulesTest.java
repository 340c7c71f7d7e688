package wavetank.sim.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.check.RaftFaultSchedule.Kind;
import wavetank.sim.check.RaftFaultSchedule.Step;

/**
 * Property tests that run groups of 3, 5 and 7 members through at least five virtual minutes of random steps: kills,
 * restarts, pauses, partitions, delays, message loss, membership changes, proposals, leadership transfers and
 * snapshots.
 *
 * <p>The {@code textbook} profile (standard Raft) must satisfy every invariant even if a minority loses data.
 * nats-server 2.14.5 must satisfy them as long as no data is lost and the membership does not change. For other
 * schedules, the tests collect statistics on which invariants are violated.
 */
class RandomSchedulesTest {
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

    @Property(tries = 60, shrinking = ShrinkingMode.BOUNDED)
    void textbookViolatesNoInvariant(@ForAll("textbookSchedules") RaftFaultSchedule schedule) {
        assertThat(FaultScheduleRunner.run(schedule)).isEmpty();
    }

    @Property(tries = 60, shrinking = ShrinkingMode.BOUNDED)
    void natsViolatesNoInvariantWithoutDataLossOrMembershipChanges(
            @ForAll("schedulesWithoutDataLossOrMembershipChanges") RaftFaultSchedule schedule) {
        assertThat(FaultScheduleRunner.run(schedule)).isEmpty();
    }

    @Property(tries = 2_000, shrinking = ShrinkingMode.BOUNDED)
    @Tag("campaign")
    void textbookViolatesNoInvariantInManySchedules(@ForAll("textbookSchedules") RaftFaultSchedule schedule) {
        assertThat(FaultScheduleRunner.run(schedule)).isEmpty();
    }

    @Property(tries = 2_000, shrinking = ShrinkingMode.BOUNDED)
    @Tag("campaign")
    void natsViolatesNoInvariantWithoutDataLossOrMembershipChangesInManySchedules(
            @ForAll("schedulesWithoutDataLossOrMembershipChanges") RaftFaultSchedule schedule) {
        assertThat(FaultScheduleRunner.run(schedule)).isEmpty();
    }

    /**
     * nats-server 2.14.5 has known defects in membership changes (see {@code SpeculativeMembershipProtocol} and
     * sim/conformance/membership). "One change at a time" (S9) is violated in 5 of 1,000 schedules. In 1 of 1,000, the
     * only member that could win an election does not start one because it is being removed, which violates "leader
     * exists" (L1). Leader completeness (S4) or quorum commit (S6) is violated in 2 of 10,000, and election safety
     * (S1), log matching (S2) or "members catch up" (L2) less often. The checker must attribute every violation to a
     * known defect.
     */
    @Property(tries = 60, shrinking = ShrinkingMode.BOUNDED)
    void natsShowsOnlyKnownDefectsWithoutDataLoss(@ForAll("schedulesWithoutDataLoss") RaftFaultSchedule schedule) {
        assertThat(FaultScheduleRunner.run(schedule)).allMatch(violation -> violation.severity() == Severity.ANOMALY);
    }

    @Property(tries = 2_000, shrinking = ShrinkingMode.BOUNDED)
    @Tag("campaign")
    void natsShowsOnlyKnownDefectsWithoutDataLossInManySchedules(
            @ForAll("schedulesWithoutDataLoss") RaftFaultSchedule schedule) {
        List<Violation> violations = FaultScheduleRunner.run(schedule);
        Statistics.collect(firstViolatedInvariant(violations));
        assertThat(violations).allMatch(violation -> violation.severity() == Severity.ANOMALY);
        Statistics.coverage(coverage -> coverage.check("none").percentage(percent -> percent > 93));
    }

    @Property(tries = 500, shrinking = ShrinkingMode.BOUNDED)
    @Tag("campaign")
    void natsShowsOnlyKnownAnomaliesUnderDataLoss(@ForAll("schedulesWithDataLoss") RaftFaultSchedule schedule) {
        List<Violation> violations = FaultScheduleRunner.run(schedule);
        Statistics.collect(firstViolatedInvariant(violations));
        assertThat(violations).allMatch(violation -> violation.severity() == Severity.ANOMALY);
    }

    @Property(tries = 500, shrinking = ShrinkingMode.BOUNDED)
    @Tag("campaign")
    void olderNatsViolatesMoreInvariantsUnderMembershipChanges(
            @ForAll("olderVersionSchedules") RaftFaultSchedule schedule) {
        List<Violation> violations = FaultScheduleRunner.run(schedule);
        Statistics.collect(firstViolatedInvariant(violations));
        assertThat(violations).allMatch(violation -> VIOLATED_BY_MEMBERSHIP_CHANGES.contains(violation.invariant()));
        Statistics.coverage(coverage -> coverage.check("none").percentage(percent -> percent < 95));
    }

    /**
     * The leader is paused while a follower's acknowledgment is in flight. The follower campaigns in later terms and
     * then loses the acknowledged entry in a power failure.
     */
    @Example
    void acknowledgmentCountsEvenIfEntryIsLostInLaterTerm() {
        List<Step> steps = List.of(
                new Step(Kind.LOSE_MESSAGES, 0, 85, 44),
                new Step(Kind.POWER_OFF, 1, 1, 4_818),
                new Step(Kind.PAUSE, 0, 0, 12_586),
                new Step(Kind.POWER_OFF, 2, 0, 6_373),
                new Step(Kind.RESUME, 0, 0, 719));
        assertThat(FaultScheduleRunner.run(new RaftFaultSchedule(
                        RaftProfile.V2_14_5, 3, 294_171, RaftFaultSchedule.NetworkProfile.SLOW, steps)))
                .isEmpty();
    }

    /**
     * Messages must not be reordered: if an older heartbeat were delivered after an entry, the follower would remove
     * that entry from its log.
     */
    @Example
    void messagesReceivedDuringPauseAreNotDelayedByLaterLinkCut() {
        List<Step> steps = List.of(
                new Step(Kind.START_ALL, 52, 49, 3_116),
                new Step(Kind.PARTITION, 6, 66, 46),
                new Step(Kind.PAUSE, 0, 7, 2_279),
                new Step(Kind.REMOVE, 2, 2, 50),
                new Step(Kind.PARTITION, 5, 77, 2_030),
                new Step(Kind.RESUME, 0, 30, 235),
                new Step(Kind.HEAL, 5, 91, 2_008));
        RaftFaultSchedule schedule =
                new RaftFaultSchedule(RaftProfile.V2_14_5, 5, 40_032, RaftFaultSchedule.NetworkProfile.SLOW, steps);
        assertThat(FaultScheduleRunner.run(schedule)).isEmpty();
    }

    /**
     * The member that loses its log was once the group's only member, and has stored but not committed the entries that
     * add the others.
     */
    @Example
    void textbookMemberRemembersPeersAfterLosingItsLog() {
        List<Step> steps = List.of(
                new Step(Kind.POWER_OFF, 7, 114, 12_483),
                new Step(Kind.REMOVE, 30, 69, 488),
                new Step(Kind.KILL_LEADER, 43, 41, 937),
                new Step(Kind.START_ALL, 34, 87, 8_143),
                new Step(Kind.PARTITION, 41, 19, 10_300),
                new Step(Kind.REMOVE, 52, 0, 6_726),
                new Step(Kind.SNAPSHOT, 16, 85, 1_078),
                new Step(Kind.PAUSE_APPLY, 56, 17, 135),
                new Step(Kind.HEAL, 11, 10, 4_290),
                new Step(Kind.ADD, 3, 91, 21_441),
                new Step(Kind.CORRUPT_SNAPSHOT, 36, 109, 4),
                new Step(Kind.KILL_LEADER, 53, 34, 42),
                new Step(Kind.PARTITION, 33, 12, 33));
        RaftFaultSchedule schedule =
                new RaftFaultSchedule(RaftProfile.TEXTBOOK, 3, 721_004, RaftFaultSchedule.NetworkProfile.LAN, steps);
        assertThat(FaultScheduleRunner.run(schedule)).isEmpty();
    }

    /** Corresponds to {@code TestDefectNonMemberIsElected} in sim/conformance/membership. */
    @Example
    void laggingPeersMayElectNonMember() {
        List<Step> steps = List.of(
                new Step(Kind.CUT, 11, 43, 10_939),
                new Step(Kind.LOSE_MESSAGES, 5, 21, 80),
                new Step(Kind.STEP_DOWN, 34, 40, 42),
                new Step(Kind.RESTART, 15, 57, 1_303),
                new Step(Kind.PAUSE, 0, 35, 6_152),
                new Step(Kind.REMOVE, 47, 70, 411),
                new Step(Kind.ADD, 44, 114, 3_518),
                new Step(Kind.RESUME, 40, 73, 9_387));
        RaftFaultSchedule schedule =
                new RaftFaultSchedule(RaftProfile.V2_14_5, 3, 958_914, RaftFaultSchedule.NetworkProfile.SLOW, steps);
        assertAnomaly(schedule, Invariant.S4);
    }

    /**
     * The new leader lacks entries that another member holds only in its snapshot, so that member must reset its log.
     * See {@code TestDefectResetKeepsTheIndexOfTheSnapshot} in sim/conformance/membership.
     */
    @Example
    void detectsLeaderMissingEntriesHeldOnlyInSnapshot() {
        List<Step> steps = List.of(
                new Step(Kind.PARTITION, 2, 36, 10_739),
                new Step(Kind.STEP_DOWN, 35, 59, 44),
                new Step(Kind.POWER_OFF, 15, 127, 10_868),
                new Step(Kind.START, 60, 58, 21_635),
                new Step(Kind.PARTITION, 51, 53, 30_997),
                new Step(Kind.SNAPSHOT, 46, 50, 17),
                new Step(Kind.PAUSE_APPLY, 62, 39, 3),
                new Step(Kind.HEAL, 52, 30, 49));
        RaftFaultSchedule schedule =
                new RaftFaultSchedule(RaftProfile.V2_14_5, 3, 894_787, RaftFaultSchedule.NetworkProfile.SLOW, steps);
        assertAnomaly(schedule, Invariant.S4);
        assertAnomaly(schedule, Invariant.S8);
    }

    @Example
    void termLearnedAtEndOfCatchupMayBeLostInCrash() {
        List<Step> steps = List.of(
                new Step(Kind.CUT, 43, 126, 665),
                new Step(Kind.RESTART, 12, 53, 27),
                new Step(Kind.PAUSE, 5, 43, 15_741),
                new Step(Kind.KILL_LEADER, 4, 122, 16_276),
                new Step(Kind.START_ALL, 47, 102, 14_148),
                new Step(Kind.LOSE_MESSAGES, 32, 53, 10_666),
                new Step(Kind.HEAL, 58, 0, 2_238),
                new Step(Kind.LOSE_MESSAGES, 22, 14, 7_834),
                new Step(Kind.STEP_DOWN, 60, 0, 22_669),
                new Step(Kind.PROPOSE_ON_ALL_LEADERS, 14, 55, 259),
                new Step(Kind.HEAL, 27, 100, 19_805),
                new Step(Kind.KILL, 12, 110, 4_031),
                new Step(Kind.KILL_LEADER, 27, 36, 1_327),
                new Step(Kind.START_ALL, 49, 126, 4_074),
                new Step(Kind.LOSE_MESSAGES, 44, 87, 3_774),
                new Step(Kind.RESUME, 55, 54, 429),
                new Step(Kind.RESTART, 15, 125, 412));
        RaftFaultSchedule schedule =
                new RaftFaultSchedule(RaftProfile.V2_14_5, 3, 490_926, RaftFaultSchedule.NetworkProfile.LAN, steps);
        assertThat(FaultScheduleRunner.run(schedule)).isEmpty();
    }

    private static void assertAnomaly(RaftFaultSchedule schedule, Invariant invariant) {
        assertThat(FaultScheduleRunner.run(schedule, EnumSet.of(invariant)))
                .extracting(Violation::severity)
                .as(invariant.name())
                .containsOnly(Severity.ANOMALY);
    }

    private static String firstViolatedInvariant(List<Violation> violations) {
        return violations.isEmpty() ? "none" : violations.get(0).invariant().name();
    }

    @Provide
    Arbitrary<RaftFaultSchedule> textbookSchedules() {
        return schedules(RaftProfile.TEXTBOOK, kind -> true);
    }

    @Provide
    Arbitrary<RaftFaultSchedule> schedulesWithoutDataLossOrMembershipChanges() {
        return schedules(RaftProfile.V2_14_5, kind -> !kind.changesMembers() && !kind.losesData());
    }

    @Provide
    Arbitrary<RaftFaultSchedule> schedulesWithoutDataLoss() {
        return schedules(RaftProfile.V2_14_5, kind -> !kind.losesData());
    }

    @Provide
    Arbitrary<RaftFaultSchedule> schedulesWithDataLoss() {
        return schedules(RaftProfile.V2_14_5, kind -> !kind.changesMembers());
    }

    @Provide
    Arbitrary<RaftFaultSchedule> olderVersionSchedules() {
        return schedules(RaftProfile.V2_12_1, kind -> !kind.losesData());
    }

    private static Arbitrary<RaftFaultSchedule> schedules(RaftProfile profile, Predicate<Kind> kinds) {
        List<Kind> allowed = Arrays.stream(Kind.values()).filter(kinds).toList();
        Arbitrary<Integer> millis = Arbitraries.oneOf(List.of(
                Arbitraries.integers().between(0, 50),
                Arbitraries.integers().between(50, 2_000),
                Arbitraries.integers().between(2_000, 15_000)));
        Arbitrary<Step> step = Combinators.combine(
                        Arbitraries.of(allowed),
                        Arbitraries.integers().between(0, 63),
                        Arbitraries.integers().between(0, 127),
                        millis)
                .as(Step::new);
        return Combinators.combine(
                        Arbitraries.of(3, 5, 7),
                        Arbitraries.longs().between(0, 1_000_000_000),
                        Arbitraries.frequencyOf(
                                Tuple.of(4, Arbitraries.just(RaftFaultSchedule.NetworkProfile.LAN)),
                                Tuple.of(1, Arbitraries.just(RaftFaultSchedule.NetworkProfile.SLOW))),
                        step.list().ofMinSize(20).ofMaxSize(80))
                .as((peers, seed, network, steps) -> new RaftFaultSchedule(profile, peers, seed, network, steps));
    }
}
