package wavetank.testkit.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static wavetank.testkit.ClusterAssertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import wavetank.core.api.common.Headers;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterAction;
import wavetank.testkit.ClusterClient;
import wavetank.testkit.ClusterDomain;
import wavetank.testkit.JetStreamException;
import wavetank.testkit.StreamHandle;

final class RetryPolicyExampleTest {
    @Property(tries = 100)
    @Domain(ClusterDomain.class)
    void retriesStoreEachOrderOnce(@ForAll long seed, @ForAll @Size(min = 1, max = 5) List<ClusterAction> faults) {
        Cluster cluster = Cluster.builder().servers(3).seed(seed).build();
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");

        int acknowledged = 0;
        for (int i = 0; i < faults.size(); i++) {
            cluster.tryPerform(faults.get(i)); // starts a fault, which lasts up to 30 s
            if (publishWithRetries(cluster, "order-" + i)) {
                acknowledged++;
            }
        }

        cluster.healAndSettle();
        assertThat(orders)
                .hasNoDuplicatePayloads()
                .hasNoLostMessages()
                .hasMessageCountBetween(acknowledged, faults.size());
    }

    /** The policy under test: 8 attempts with exponential backoff, all with the same message ID. */
    private static boolean publishWithRetries(Cluster cluster, String order) {
        ClusterClient client = cluster.client().timeout(Duration.ofSeconds(2));
        Duration backoff = Duration.ofMillis(100);
        for (int attempt = 1; attempt <= 8; attempt++) {
            try {
                client.publish("orders.new", order.getBytes(UTF_8), Headers.of("Nats-Msg-Id", order));
                return true;
            } catch (JetStreamException e) {
                cluster.runFor(backoff); // instead of Thread.sleep
                backoff = backoff.multipliedBy(2);
            }
        }
        return false;
    }
}
