package com.example;

import java.time.Duration;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterArbitraries;
import wavetank.testkit.ClusterAssertions;
import wavetank.testkit.FaultSchedule;
import wavetank.testkit.StreamHandle;

class AcknowledgedMessagesTest {
    @Property(tries = 1000)
    void acknowledgedMessagesSurvive(@ForAll long seed, @ForAll("faults") FaultSchedule faults) {
        Cluster cluster = Cluster.builder().servers(5).seed(seed).build(); // returns with a meta leader
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>"); // returns with a stream leader
        long sequence = cluster.publish("orders.new", new byte[16]).sequence();
        cluster.kill(orders.leader().orElseThrow());
        cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofSeconds(30));
        cluster.run(faults);
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();
    }

    @Provide
    Arbitrary<FaultSchedule> faults() {
        return ClusterArbitraries.faultSchedules(); // fits any cluster; by default no fault that destroys storage
    }
}
