package wavetank.testkit.scenario.guide;

import static wavetank.testkit.ClusterAssertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import wavetank.testkit.Cluster;

final class PowerFailureExample {
    @Property
    void acknowledgedMessageSurvivesPowerFailure(@ForAll long seed) {
        Cluster cluster = Cluster.builder().servers(3).seed(seed).build();
        try {
            cluster.addStream("ORDERS", 3, "orders.>");
            cluster.runFor(Duration.ofMinutes(3)); // the servers sync to disk every 2 minutes
            cluster.publish("orders.new", new byte[16]);
            cluster.servers().forEach(cluster::powerOff);
            cluster.healAndSettle();
            assertThat(cluster).hasNoLostMessages();
        } catch (AssertionError e) {
            cluster.writeScenario(Path.of("target/failure.yaml"));
            throw e;
        }
    }
}
