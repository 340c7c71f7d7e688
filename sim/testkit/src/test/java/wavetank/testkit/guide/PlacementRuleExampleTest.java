package wavetank.testkit.guide;

import static wavetank.testkit.ClusterAssertions.assertThat;

import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import wavetank.core.api.stream.StreamConfig;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterAction;
import wavetank.testkit.ClusterTopology;
import wavetank.testkit.StreamHandle;
import wavetank.testkit.Target;

final class PlacementRuleExampleTest {
    @Property(tries = 100)
    void streamSurvivesTheLossOfAnyZone(
            @ForAll long seed,
            @ForAll @IntRange(min = 3, max = 9) int servers,
            @ForAll @IntRange(min = 1, max = 3) int zone) {
        Cluster cluster = Cluster.builder()
                .topology(ClusterTopology.ofServers(servers).withZones(3)) // tags az:1, az:2 and az:3
                .uniqueTag("az:") // the rule under test
                .seed(seed)
                .build();
        StreamHandle orders = cluster.addStream(StreamConfig.builder("ORDERS", "orders.>")
                .numReplicas(3)
                .maxAgeNanos(Duration.ofDays(1).toNanos())
                .build());
        assertThat(orders).isSpreadAcross("az:");
        long sequence = cluster.publish("orders.new", new byte[16]).sequence();

        cluster.perform(ClusterAction.kill(Target.tagged("az:" + zone)));

        cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofMinutes(1));
        assertThat(orders).containsMessage(sequence);
    }
}
