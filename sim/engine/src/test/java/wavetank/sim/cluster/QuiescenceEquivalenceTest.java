package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.HOUR;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import wavetank.core.raft.RaftView;

/** Tests that quiescence, the optimization that skips the heartbeats of idle Raft groups, has no observable effect. */
class QuiescenceEquivalenceTest {
    private static final int STEPS = 12;

    /**
     * Fields that may differ: spare capacity, caches, state left from an earlier leadership, and values with several
     * equivalent encodings. Their observable effects are compared through {@link MostlyIdleRun#states}.
     */
    private static final String[] IGNORED_FIELDS = {
        ".*leaderState.(acks|proposals|cachedPeerState|spareCatchup|lastAppendAt|announcedAt)",
        ".*tally",
        ".*electionTimer.encodedDeadline",
        ".*members.(progress|onlyTrackedPeer|onlyTrackedPeerLastContact)",
        ".*log.(slots|commitOffsets|olderRuns|runStart|runTerm)"
    };

    @Property(tries = 60)
    void skippingHeartbeatsIsUnobservable(@ForAll long seed, @ForAll MostlyIdleRun.TimingPreset timingPreset) {
        assertSameWithAndWithoutQuiescence(timingPreset, seed);
    }

    @Property(tries = 1_000)
    @Tag("campaign")
    void skippingHeartbeatsIsUnobservableInManySchedules(
            @ForAll long seed, @ForAll MostlyIdleRun.TimingPreset timingPreset) {
        assertSameWithAndWithoutQuiescence(timingPreset, seed);
    }

    /** Fails if a new field of a node, its log or its storage is missing from {@code QuiescedNode}. */
    @Property(tries = 40)
    void quiescencePreservesAllNodeFields(@ForAll long seed, @ForAll MostlyIdleRun.TimingPreset timingPreset) {
        MostlyIdleRun quiesced = MostlyIdleRun.execute(timingPreset, seed, STEPS, true);
        MostlyIdleRun reference = MostlyIdleRun.execute(timingPreset, seed, STEPS, false);
        assertThat(quiesced.unquiesceAndGetNodes())
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(IGNORED_FIELDS)
                .isEqualTo(reference.unquiesceAndGetNodes());
        assertThat(quiesced.states()).isEqualTo(reference.states());
    }

    @Test
    void viewObtainedBeforeQuiescenceStaysUpToDate() {
        RaftSimulation simulation = quiescedSimulation();
        RaftSimulationGroup group = simulation.addGroup(0b111);
        RaftView retained = group.node(0);
        for (int entries = 1; entries <= 3; entries++) {
            simulation.runUntil(simulation.now() + MINUTE);
            assertThat(eventsHandledDuring(simulation, HOUR)).isZero();
            assertThat(retained.applied()).isEqualTo(entries);
            group.propose(() -> 1);
            group.flush();
        }
    }

    @Test
    void noEventsAreHandledDuringAnIdleHour() {
        RaftSimulation simulation = quiescedSimulation();
        long events = simulation.eventCount();
        assertThat(eventsHandledDuring(simulation, HOUR)).isZero();
        assertThat(simulation.eventCount() - events).isEqualTo(3_600 * (5 + 9 + 1));
        assertThat(simulation.messageCount()).isLessThan(simulation.eventCount());
    }

    @Test
    void readingStateDoesNotEndQuiescence() {
        RaftSimulation simulation = quiescedSimulation();
        RaftSimulationGroup group = simulation.addGroup(0b111);
        assertThat(simulation.awaitLeaders()).isTrue();
        simulation.runUntil(simulation.now() + 20 * SECOND);
        int leader = group.leader();
        simulation.runUntil(simulation.now() + HOUR);
        assertThat(simulation.now() - group.node(leader).lastContact((leader + 1) % 3))
                .isBetween(0L, SECOND + SECOND / 10);
        assertThat(eventsHandledDuring(simulation, HOUR)).isZero();
    }

    /**
     * A group can quiesce only when none of its messages are in flight, so no fault may leave a message counted as in
     * flight forever.
     */
    @ParameterizedTest
    @EnumSource(TransientFault.class)
    void groupsQuiesceAgainAfterAnyFault(TransientFault fault) {
        RaftSimulation simulation = quiescedSimulation();
        fault.injectAndRepair(simulation);
        simulation.runUntil(simulation.now() + MINUTE);
        assertThat(eventsHandledDuring(simulation, HOUR)).isZero();
    }

    /** A fault that loses or holds back messages and is then repaired. */
    enum TransientFault {
        KILLED {
            @Override
            void injectAndRepair(RaftSimulation simulation) {
                simulation.kill(1);
                simulation.runUntil(simulation.now() + 20 * SECOND);
                simulation.restart(1);
            }
        },
        KILLED_WHILE_PAUSED {
            @Override
            void injectAndRepair(RaftSimulation simulation) {
                simulation.pause(1);
                simulation.runUntil(simulation.now() + 20 * SECOND);
                simulation.kill(1);
                simulation.restart(1);
            }
        },
        CUT {
            @Override
            void injectAndRepair(RaftSimulation simulation) {
                simulation.cut(0, 1);
                simulation.runUntil(simulation.now() + 20 * SECOND);
                simulation.heal(0, 1);
            }
        },
        DISCONNECTED_WHILE_CUT {
            @Override
            void injectAndRepair(RaftSimulation simulation) {
                simulation.cut(0, 1);
                simulation.cut(1, 2);
                simulation.runUntil(simulation.now() + 20 * SECOND);
                simulation.disconnect(1);
                simulation.heal(0, 1);
                simulation.heal(1, 2);
                simulation.reconnect(1);
            }
        };

        abstract void injectAndRepair(RaftSimulation simulation);
    }

    /**
     * Returns a simulation whose groups are quiesced and in which all follower timers set before quiescence have
     * already fired.
     */
    private static RaftSimulation quiescedSimulation() {
        RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(3, 5));
        simulation.addGroup(0b111);
        simulation.addGroup(0b11111);
        simulation.addGroup(0b10);
        assertThat(simulation.awaitLeaders()).isTrue();
        simulation.runUntil(simulation.now() + 20 * SECOND);
        return simulation;
    }

    /** Runs the simulation and returns the number of events that were not skipped. */
    private static long eventsHandledDuring(RaftSimulation simulation, long micros) {
        long skippedBefore = simulation.runtime().skippedEvents();
        long events = simulation.eventCount();
        simulation.runUntil(simulation.now() + micros);
        return simulation.eventCount() - events - (simulation.runtime().skippedEvents() - skippedBefore);
    }

    private static void assertSameWithAndWithoutQuiescence(MostlyIdleRun.TimingPreset timingPreset, long seed) {
        MostlyIdleRun quiesced = MostlyIdleRun.execute(timingPreset, seed, STEPS, true);
        MostlyIdleRun reference = MostlyIdleRun.execute(timingPreset, seed, STEPS, false);
        assertThat(quiesced.states()).isEqualTo(reference.states());
        assertThat(quiesced.events()).isEqualTo(reference.events());
        assertThat(reference.skippedEvents()).isZero();
        // In about one schedule in ten thousand, no group quiesces.
        Statistics.collect(quiesced.skippedEvents() > 0);
        Statistics.coverage(coverage -> coverage.check(true).percentage(percentage -> percentage > 95));
    }
}
