package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.sim.model.Action;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.Expectation.CountMetric;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.NumericComparison.Operator;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerProfile;

/** Parses the ten example scenarios in the test resources. */
final class ExampleScenariosTest {
    static List<Path> examples() {
        return ScenarioResources.examples();
    }

    static Scenario example(int number) {
        Path path = ScenarioResources.examples().get(number - 1);
        return ScenarioReader.read(path.getFileName().toString(), ScenarioResources.text(path));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void everyExampleParses(Path path) {
        Scenario scenario = ScenarioReader.read(path.getFileName().toString(), ScenarioResources.text(path));

        assertThat(scenario.title()).isNotBlank();
        assertThat(scenario.timeline()).isNotEmpty();
        assertThat(scenario.expect()).isNotEmpty();
    }

    @Test
    void parsesKillWithLabelAndRestart() {
        Scenario scenario = example(1);

        assertThat(scenario.topology().serverNames()).containsExactly("n1", "n2", "n3");
        assertThat(scenario.streams().get(0).leader()).contains("n1");
        WorkloadSpec.Publish publish =
                (WorkloadSpec.Publish) scenario.workloads().get(0);
        assertThat(publish.publishers()).isEqualTo(3);
        assertThat(publish.rate().dueMicros(1)).isEqualTo(10_000);
        assertThat(scenario.timeline().get(0).action())
                .contains(
                        new Action.Kill(new ServerSelector.LeaderOf(new GroupRef.Stream("ORDERS")), Optional.empty()));
        assertThat(scenario.timeline().get(0).label()).contains("victim");
        assertThat(scenario.timeline().get(1).trigger()).isInstanceOf(Trigger.OnCondition.class);
        assertThat(scenario.timeline().get(1).action()).isEmpty();
        assertThat(scenario.timeline().get(2).trigger()).isEqualTo(new Trigger.After(30_000_000));
        assertThat(scenario.timeline().get(2).action())
                .contains(new Action.Start(new ServerSelector.Labeled("victim"), 0));
        assertThat(scenario.expect().stream().map(DeclaredExpectation::text))
                .containsExactly("new leader of ORDERS within: 20s", "lost: 0", "replicas of ORDERS: equal");
        assertThat(scenario.show().get(1).text()).isEqualTo("nats server report jetstream");
        assertThat(scenario.seeds()).isEqualTo(Seeds.ONE);
    }

    @Test
    void flowListsOfExpectationsAreReadAsPairs() {
        assertThat(example(2).expect().get(0).expectation())
                .isEqualTo(new Expectation.DurationStatistic(
                        Expectation.Statistic.P99,
                        Expectation.TimeMetric.PUBLISH_LATENCY,
                        NumericComparison.of(Operator.AT_MOST, 20_000)));
    }

    @Test
    void parsesPartitionGroupsAndDuration() {
        Scenario scenario = example(7);

        Action.Partition partition =
                (Action.Partition) scenario.timeline().get(0).action().orElseThrow();
        assertThat(partition.direction()).isEqualTo(Direction.BOTH);
        assertThat(partition.mode()).isEqualTo(PartitionMode.BLACKHOLE);
        assertThat(partition.text()).isEqualTo("partition [n1, n2] | [n3, n4, n5]");
        assertThat(scenario.timeline().get(0).faultDurationMicros()).hasValue(40_000_000);
    }

    @Test
    void parsesPowerFailureWithSeedRange() {
        Scenario scenario = example(9);

        assertThat(scenario.seeds()).isEqualTo(Seeds.of(1, 100));
        assertThat(scenario.timeline().get(0).action())
                .contains(new Action.PowerOff(
                        new ServerSelector.All(), 1_000_000, UnsyncedWrites.LOSE, Optional.empty()));
        assertThat(scenario.allow()).hasSize(6);
        assertThat(scenario.expect().get(0).expectation())
                .isEqualTo(new Expectation.MinimumPassRate(
                        new Expectation.Count(CountMetric.LOST, NumericComparison.of(Operator.MORE, 0)), 90));
        assertThat(scenario.expect().get(1).expectation())
                .isEqualTo(new Expectation.LossLimitedToWindowBeforeFault(120_000_000, "F1"));
    }

    @Test
    void parsesServerVersionAsString() {
        assertThat(example(10).profile()).isEqualTo(ServerProfile.V2_12_1);
        assertThat(example(10).config().sync()).contains(new ServerConfig.Sync(false, 30_000_000));
    }
}
