package wavetank.testkit.scenario.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import wavetank.testkit.Cluster;
import wavetank.testkit.scenario.ClusterSource;
import wavetank.testkit.scenario.NatsCommands;

final class ScenarioFileExampleTest {
    private static final ClusterSource SOURCE = ClusterSource.fromScenario(Path.of("scenarios/administration.yaml"));

    @Property(tries = 3)
    void reportShowsTheNewLeader(@ForAll long seed) {
        Cluster cluster = SOURCE.seed(seed).start(); // servers, streams and consumers, without the timeline
        String leader = cluster.stream("ORDERS_0").stepDown();
        cluster.healAndSettle(); // until then, a replica may not know the new leader
        assertThat(NatsCommands.on(cluster).run("nats stream info ORDERS_0").stdout())
                .contains("Leader: " + leader);
    }
}
