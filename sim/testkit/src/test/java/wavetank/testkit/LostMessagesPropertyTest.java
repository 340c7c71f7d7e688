package wavetank.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.testkit.ClusterAssertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import wavetank.core.api.stream.StreamConfig;

/** Checks the count of lost messages, and that assertions change nothing, under random fault schedules. */
@Tag("slow")
final class LostMessagesPropertyTest {
    private static final int TRIES = 40;

    @Provide
    Arbitrary<FaultSchedule> harmlessFaults() {
        return ClusterArbitraries.faultSchedules();
    }

    @Provide
    Arbitrary<FaultSchedule> storageFaults() {
        return ClusterArbitraries.faultSchedules().withStorageFaults();
    }

    /** Runs the schedule under load, and calls {@code check} every 100 ms of virtual time and after each step. */
    private static Cluster run(long seed, FaultSchedule faults, Consumer<Cluster> check) {
        Cluster cluster =
                Cluster.builder().servers(5).seed(seed).checkInvariants(false).build();
        cluster.addStream(StreamConfig.builder("ORDERS", "orders")
                        .numReplicas(3)
                        .maxMsgs(20)
                        .build())
                .addConsumer("BILLING");
        cluster.start(Workload.publish("orders"));
        for (FaultSchedule.Step step : faults.steps()) {
            cluster.run(FaultSchedule.of(List.of(step)));
            for (int i = 0; i < 10; i++) {
                check.accept(cluster);
                cluster.runFor(Duration.ofMillis(100));
            }
        }
        cluster.healAndSettle();
        return cluster;
    }

    @Property(tries = TRIES, seed = "1")
    void faultsThatSpareStorageLoseNothingAtAnyInstant(
            @ForAll long seed, @ForAll("harmlessFaults") FaultSchedule faults) {
        Cluster settled = run(seed, faults, cluster -> assertThat(cluster).hasNoLostMessages());
        assertThat(settled).hasNoLostMessages().hasNoUnavailableMessages().hasConverged();
    }

    @Property(tries = 5, seed = "2", shrinking = ShrinkingMode.OFF)
    void assertionsDoNotChangeTheRun(@ForAll long seed, @ForAll("storageFaults") FaultSchedule faults) {
        Cluster plain = run(seed, faults, cluster -> {});
        Cluster observed = run(seed, faults, cluster -> {
            // Contradictory assertions ensure that failure messages are written too.
            ClusterSoftAssertions softly = new ClusterSoftAssertions();
            softly.assertThat(cluster).hasNoLostMessages().hasLostMessages().hasConverged();
            for (StreamHandle stream : cluster.streams()) {
                softly.assertThat(stream).hasNoDuplicateMessageIds();
                stream.consumers()
                        .forEach(consumer -> softly.assertThat(consumer).hasNoBacklog());
            }
        });
        assertThat(observed.digest()).isEqualTo(plain.digest());
        assertThat(observed.now()).isEqualTo(plain.now());
        assertThat(observed.harness().cluster().loop().eventCount())
                .isEqualTo(plain.harness().cluster().loop().eventCount());
    }

    @Property(tries = TRIES, seed = "3")
    void lostMessagesAreThoseThatAClientCannotReadBack(
            @ForAll long seed, @ForAll("storageFaults") FaultSchedule faults) {
        Cluster cluster =
                Cluster.builder().servers(3).seed(seed).checkInvariants(false).build();
        StreamHandle orders = cluster.addStream("ORDERS", seed % 2 == 0 ? 3 : 1, "orders");
        Set<String> acknowledged = new HashSet<>();
        int failures = 0;
        for (FaultSchedule.Step step : faults.steps()) {
            String payload = "message " + (acknowledged.size() + failures);
            try {
                cluster.publish("orders", payload.getBytes(UTF_8));
                acknowledged.add(payload);
            } catch (JetStreamException e) {
                failures++;
            }
            cluster.run(FaultSchedule.of(List.of(step)));
        }
        cluster.healAndSettle();
        if (orders.leader().isPresent()) {
            orders.messages().forEach(message -> acknowledged.remove(message.text()));
            assertThat(cluster).hasLostMessagesBetween(acknowledged.size(), acknowledged.size());
        }
    }
}
