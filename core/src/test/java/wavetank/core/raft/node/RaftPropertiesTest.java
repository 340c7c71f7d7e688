package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;

/**
 * Property tests with random crashes, pauses, partitions, message loss and leadership transfers, but no disk faults. No
 * invariant may be violated, except through known nats-server defects when the membership changes.
 */
class RaftPropertiesTest {
    /** The kinds of random action. */
    enum ActionKind {
        KILL,
        KILL_WHILE_WRITING,
        START,
        START_ALL,
        FREEZE,
        THAW,
        CUT,
        PARTITION,
        HEAL,
        LOSE_MESSAGES,
        PROPOSE,
        STEP_DOWN,
        SNAPSHOT,
        HOLD_APPLIES,
        RELEASE_APPLIES,
        PAUSE,
        RESUME,
        ADD,
        REMOVE
    }

    /**
     * One step of a plan.
     *
     * @param serverChoice selects the server that the action applies to
     * @param argument a second server, a peer set, a count or a loss rate, depending on the action
     * @param millis how long the group runs afterwards
     */
    record Step(ActionKind kind, int serverChoice, int argument, int millis) {}

    @Property(tries = 120, shrinking = ShrinkingMode.BOUNDED)
    void invariantsHoldWithFixedMembership(
            @ForAll("sizes") int size, @ForAll("seeds") long seed, @ForAll("fixedMembershipPlans") List<Step> plan) {
        assertThat(run(size, seed, plan).checker.knownDefect).isEmpty();
    }

    @Property(tries = 120, shrinking = ShrinkingMode.BOUNDED)
    void invariantsHoldExceptForKnownDefects(
            @ForAll("sizes") int size, @ForAll("seeds") long seed, @ForAll("plans") List<Step> plan) {
        run(size, seed, plan);
    }

    @Property(tries = 1_200, shrinking = ShrinkingMode.BOUNDED)
    @Tag("campaign")
    void invariantsHoldWithFixedMembershipInLongRuns(
            @ForAll("sizes") int size, @ForAll("seeds") long seed, @ForAll("fixedMembershipPlans") List<Step> plan) {
        assertThat(run(size, seed, plan).checker.knownDefect).isEmpty();
    }

    @Property(tries = 1_200, shrinking = ShrinkingMode.BOUNDED)
    @Tag("campaign")
    void invariantsHoldExceptForKnownDefectsInLongRuns(
            @ForAll("sizes") int size, @ForAll("seeds") long seed, @ForAll("longPlans") List<Step> plan) {
        String defect = run(size, seed, plan).checker.knownDefect;
        Statistics.collect(defect);
        Statistics.coverage(coverage -> coverage.check("").percentage(percentage -> percentage > 50));
    }

    @Property(tries = 40, shrinking = ShrinkingMode.BOUNDED)
    void groupConvergesOnceItIsHealed(
            @ForAll("sizes") int size, @ForAll("seeds") long seed, @ForAll("fixedMembershipPlans") List<Step> plan) {
        RaftHarness harness = run(size, seed, plan);
        for (int id = 0; id < size; id++) {
            restoreServer(harness, id);
        }
        harness.heal();
        harness.run(90 * Micros.SECOND);
        int leader = harness.leader();
        assertThat(leader).isNotEqualTo(RaftView.NO_PEER);
        harness.propose(leader, "last");
        harness.run(5 * Micros.SECOND);
        List<HashChain.State> chains = new ArrayList<>();
        for (int id = 0; id < size; id++) {
            chains.add(harness.server(id).chain.state());
        }
        assertThat(chains).allMatch(chain -> chain.equals(chains.get(0)));
        assertThat(harness.node(leader).commit()).isEqualTo(harness.node(leader).lastIndex());
    }

    private static void restoreServer(RaftHarness harness, int id) {
        harness.thaw(id);
        harness.server(id).crashCountdown = 0;
        harness.start(id);
        harness.holdApplies(id, false);
        harness.call(id, node -> node.resumeApply(harness.now, harness.sink(id)));
    }

    private static RaftHarness run(int size, long seed, List<Step> plan) {
        int spares = 2;
        RaftHarness harness = new RaftHarness(seed, size, size, true, spares, RaftTimings.PRODUCTION);
        harness.recovering = true;
        harness.maxLatency = 3_000;
        harness.fsyncDuration = 700;
        harness.snapshotInterval = 20;
        harness.tracing = true;
        for (int id = 0; id < size; id++) {
            harness.start(id);
        }
        harness.run(5 * Micros.SECOND);
        for (Step step : plan) {
            if (!harness.checker.knownDefect.isEmpty()) {
                break;
            }
            harness.trace(harness.server(0), "---- " + step);
            execute(harness, step);
            harness.run(step.millis * Micros.MILLISECOND);
        }
        return harness;
    }

    private static void execute(RaftHarness harness, Step step) {
        int count = harness.servers.size();
        int server = step.serverChoice % count;
        int otherServer = step.argument % count;
        boolean isUp = harness.server(server).isUp();
        int leader = harness.leader();
        boolean hasLeader = leader != RaftView.NO_PEER && !harness.server(leader).frozen;
        switch (step.kind) {
            case KILL -> harness.kill(server);
            case KILL_WHILE_WRITING -> harness.server(server).crashCountdown = 1 + step.argument % 9;
            case START -> harness.start(server);
            case START_ALL -> harness.startAll();
            case FREEZE -> harness.freeze(server);
            case THAW -> harness.thaw(server);
            case CUT -> harness.links.cut(server, otherServer);
            case PARTITION -> harness.links.split(step.argument);
            case HEAL -> harness.heal();
            case LOSE_MESSAGES -> harness.lossProbability = step.argument / 200.0;
            case PROPOSE -> propose(harness, server, step.argument);
            case STEP_DOWN -> {
                if (hasLeader) {
                    harness.call(leader, node -> node.stepDown(harness.now, server, -1L, harness.sink(leader)));
                }
            }
            case SNAPSHOT -> {
                if (isUp) {
                    harness.call(
                            server,
                            node -> node.snapshot(
                                    harness.now, harness.server(server).chain.state(), true, harness.sink(server)));
                }
            }
            case HOLD_APPLIES -> harness.holdApplies(server, true);
            case RELEASE_APPLIES -> harness.holdApplies(server, false);
            case PAUSE -> {
                if (isUp) {
                    harness.call(server, node -> node.pauseApply(harness.now, harness.sink(server)));
                }
            }
            case RESUME -> {
                if (isUp) {
                    harness.call(server, node -> node.resumeApply(harness.now, harness.sink(server)));
                }
            }
            case ADD -> {
                if (hasLeader) {
                    harness.join(server, harness.node(leader).peers() | PeerSets.of(server));
                    harness.call(leader, node -> node.proposeAddPeer(harness.now, server, harness.sink(leader)));
                }
            }
            case REMOVE -> {
                if (hasLeader) {
                    harness.call(leader, node -> node.proposeRemovePeer(harness.now, server, harness.sink(leader)));
                }
            }
            default -> throw new AssertionError(step);
        }
    }

    private static void propose(RaftHarness harness, int proposer, int count) {
        if (!harness.server(proposer).isUp() || harness.server(proposer).frozen) {
            return;
        }
        String[] names = new String[count % 8 + 1];
        for (int i = 0; i < names.length; i++) {
            names[i] = "op" + harness.now + "." + i;
        }
        harness.propose(proposer, names);
    }

    @Provide
    Arbitrary<Integer> sizes() {
        return Arbitraries.of(3, 5, 7);
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().between(0, 1_000_000);
    }

    @Provide
    Arbitrary<List<Step>> plans() {
        return steps(Arbitraries.of(ActionKind.class)).list().ofMinSize(5).ofMaxSize(40);
    }

    @Provide
    Arbitrary<List<Step>> longPlans() {
        return steps(Arbitraries.of(ActionKind.class)).list().ofMinSize(20).ofMaxSize(80);
    }

    /** Generates plans without membership changes. */
    @Provide
    Arbitrary<List<Step>> fixedMembershipPlans() {
        return steps(Arbitraries.of(ActionKind.class)
                        .filter(kind -> kind != ActionKind.ADD && kind != ActionKind.REMOVE))
                .list()
                .ofMinSize(5)
                .ofMaxSize(30);
    }

    private static Arbitrary<Step> steps(Arbitrary<ActionKind> kinds) {
        Arbitrary<Integer> millis = Arbitraries.oneOf(List.of(
                Arbitraries.integers().between(0, 50),
                Arbitraries.integers().between(50, 2_000),
                Arbitraries.integers().between(2_000, 15_000)));
        return Combinators.combine(
                        kinds,
                        Arbitraries.integers().between(0, 62),
                        Arbitraries.integers().between(0, 126),
                        millis)
                .as(Step::new);
    }
}
