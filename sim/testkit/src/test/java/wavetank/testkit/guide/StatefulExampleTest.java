package wavetank.testkit.guide;

import static wavetank.testkit.ClusterAssertions.assertThat;

import java.time.Duration;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.Transformer;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterChains;
import wavetank.testkit.ConsumerHandle;
import wavetank.testkit.JetStreamException;
import wavetank.testkit.ReceivedMessage;

final class StatefulExampleTest {
    private static final Duration ACK_WAIT = Duration.ofSeconds(5);

    @Property(tries = 50)
    void workerCanAlwaysDrainItsBacklog(@ForAll("chains") ActionChain<Cluster> chain) {
        Cluster cluster =
                chain.withInvariant(c -> assertThat(c).hasNoLostMessages()).run();

        cluster.healAndSettle();
        ConsumerHandle worker = cluster.stream("ORDERS").consumer("WORKER");
        worker.fetch(100, ACK_WAIT.multipliedBy(2)).forEach(ReceivedMessage::ack);
        assertThat(worker).hasNoBacklog();
    }

    @Provide
    Arbitrary<ActionChain<Cluster>> chains() {
        return Arbitraries.longs().flatMap(seed -> ActionChain.startWith(() -> newCluster(seed))
                .withAction(ClusterChains.faults())
                .withAction(ClusterChains.advanceTime())
                .withAction(ClusterChains.publish())
                .withAction(ClusterChains.fetchAndAck())
                .withAction(Action.just(Transformer.mutate("fetch and crash", StatefulExampleTest::fetchAndCrash)))
                .withMaxTransformations(30));
    }

    private static Cluster newCluster(long seed) {
        Cluster cluster = Cluster.builder().servers(3).seed(seed).build();
        cluster.addStream("ORDERS", 3, "orders.>")
                .addConsumer(ConsumerConfig.builder("WORKER")
                        .ackWaitNanos(ACK_WAIT.toNanos())
                        .build());
        return cluster;
    }

    /** An action of your own: a worker receives messages and never acknowledges them. */
    private static void fetchAndCrash(Cluster cluster) {
        try {
            cluster.stream("ORDERS").consumer("WORKER").fetch(3);
        } catch (JetStreamException e) {
            // A fault has made the consumer unavailable.
        }
    }
}
