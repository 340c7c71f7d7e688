package wavetank.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Example;
import net.jqwik.api.Shrinkable;

/** Tests what the generator of schedules produces and how its values shrink, without a cluster. */
class FaultScheduleArbitraryTest {
    private final FaultScheduleArbitrary defaults = ClusterArbitraries.faultSchedules();

    private static List<Shrinkable<FaultSchedule>> generate(FaultScheduleArbitrary arbitrary) {
        return arbitrary.generator(1_000).stream(new Random(1)).limit(400).toList();
    }

    private static Set<ActionKind> kinds(FaultScheduleArbitrary arbitrary) {
        Set<ActionKind> kinds = EnumSet.noneOf(ActionKind.class);
        generate(arbitrary).forEach(schedule -> schedule.value().actions().forEach(action -> kinds.add(action.kind())));
        return kinds;
    }

    /** Shrinks the longest failing schedule as jqwik does: it takes the first candidate that still fails. */
    private static FaultSchedule shrink(FaultScheduleArbitrary arbitrary, Predicate<FaultSchedule> fails) {
        Shrinkable<FaultSchedule> current = generate(arbitrary).stream()
                .filter(schedule -> fails.test(schedule.value()))
                .max(Shrinkable::compareTo)
                .orElseThrow();
        while (true) {
            Optional<Shrinkable<FaultSchedule>> next = current.shrink()
                    .filter(candidate -> fails.test(candidate.value()))
                    .findFirst();
            if (next.isEmpty()) {
                return current.value();
            }
            assertThat(next.get().distance()).isLessThan(current.distance());
            current = next.get();
        }
    }

    @Example
    void defaultsNeitherPublishNorChangeStreamsNorDestroyStorage() {
        assertThat(kinds(defaults))
                .hasSize(19)
                .noneMatch(ActionKind::destroysStorage)
                .doesNotContain(ActionKind.PUBLISH, ActionKind.SCALE, ActionKind.REMOVE_SERVER, ActionKind.CLOCK);
    }

    @Example
    void optionsSelectKinds() {
        assertThat(kinds(defaults.ofKinds(ActionKind.values()))).containsExactly(ActionKind.values());
        assertThat(kinds(defaults.ofKinds(ActionKind.WIPE))).containsExactly(ActionKind.KILL, ActionKind.WIPE);
        assertThat(kinds(defaults.withStorageFaults())).contains(ActionKind.POWER_OFF, ActionKind.FILL_DISK);
        assertThat(kinds(defaults.withOperatorActions().excluding(ActionKind.KILL)))
                .contains(ActionKind.SCALE, ActionKind.ADD_SERVER)
                .doesNotContain(ActionKind.KILL);
        assertThat(kinds(defaults.ofActions(Arbitraries.just(ClusterAction.heal()))))
                .containsExactly(ActionKind.HEAL);
        assertThat(kinds(defaults)).as("the original is unchanged").hasSize(19);
        assertThatIllegalArgumentException().isThrownBy(defaults::ofKinds);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> defaults.ofMinSize(5).ofMaxSize(4));
    }

    @Example
    void generatedAndShrunkSchedulesKeepTheirBounds() {
        FaultScheduleArbitrary bounded = defaults.ofKinds(ActionKind.KILL, ActionKind.PAUSE)
                .targeting(Target.server("n2"))
                .ofMinSize(2)
                .ofMaxSize(4)
                .withDelays(ofMillis(30), ofMillis(70))
                .withFaultDurations(ofSeconds(3), ofSeconds(4));
        generate(bounded).stream()
                .limit(20)
                .flatMap(schedule -> schedule.shrink())
                .map(Shrinkable::value)
                .forEach(schedule -> {
                    assertThat(schedule.steps()).hasSizeBetween(2, 4).allSatisfy(step -> {
                        assertThat(step.delay()).isBetween(ofMillis(30), ofMillis(70));
                        assertThat(step.action().duration().orElseThrow()).isBetween(ofSeconds(3), ofSeconds(4));
                        assertThat(step.action().toString()).contains(" n2 ");
                    });
                });
        assertThat(generate(defaults.withStorageFaults().ofSize(3)))
                .allMatch(schedule -> schedule.value().size() == 3);
    }

    @Example
    void shrinkingRemovesInnerStepsAndSimplifiesTheRest() {
        FaultSchedule shrunk = shrink(defaults.ofMaxSize(40), schedule -> {
            List<ActionKind> kinds =
                    schedule.actions().stream().map(ClusterAction::kind).toList();
            return kinds.contains(ActionKind.PARTITION)
                    && kinds.indexOf(ActionKind.PARTITION) < kinds.lastIndexOf(ActionKind.PAUSE);
        });

        assertThat(shrunk)
                .isEqualTo(FaultSchedule.of(
                        ClusterAction.partition(Target.server(0)).lasting(ofMillis(100)),
                        ClusterAction.pause(Target.server(0)).lasting(ofMillis(100))));
    }

    @Example
    void shrinkingRemovesStepsThatOnlyPassTime() {
        FaultSchedule shrunk = shrink(
                defaults.withDelays(Duration.ZERO, ofSeconds(10)),
                schedule -> schedule.steps().stream()
                                .mapToLong(step -> step.delay().toMillis())
                                .sum()
                        >= 19_500);

        assertThat(shrunk.size()).isLessThanOrEqualTo(3);
    }
}
