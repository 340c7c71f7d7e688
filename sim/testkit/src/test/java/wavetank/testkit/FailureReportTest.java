package wavetank.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static wavetank.testkit.ClusterAssertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.check.Invariant;

/** Tests the messages of timeouts, invariant violations and failed assertions. */
final class FailureReportTest {
    private final Cluster cluster = Cluster.builder().servers(3).seed(42).build();

    /** Replaces the digits after a decimal point, which depend on the simulated latencies. */
    private static String withoutFractions(Throwable error) {
        return error.getMessage().replaceAll("(?<=\\d\\.)\\d{3}", "xxx");
    }

    @Test
    void timeoutShowsSeedTimePeersFaultsAndEvents() {
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        cluster.publish("orders.new", new byte[16]);
        cluster.runFor(Duration.ofSeconds(2));
        cluster.kill("n1");
        cluster.isolate("n2");

        Throwable error =
                catchThrowable(() -> cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofSeconds(1)));

        assertThat(error).isInstanceOf(AssertionError.class);
        assertThat(withoutFractions(error))
                .isEqualTo(
                        """
                        The condition of runUntil was still false after 1s of virtual time. The cluster has not converged:
                          meta: no leader can commit
                          ORDERS: no leader can commit

                        Seed 42, virtual time 3.xxxs

                        Stream ORDERS (R3, file storage): no leader can commit
                          server  role      state                term  lag  messages  sequences
                          n1      -         killed               -     -    1         1
                          n2      follower  up, cut off from n3  1     -    1         1
                          n3      follower  up, cut off from n2  1     -    1         1

                        Meta group: no leader can commit
                          server  role      state                term  lag
                          n1      -         killed               -     -
                          n2      follower  up, cut off from n3  1     -
                          n3      follower  up, cut off from n2  1     -

                        Active faults:
                          kill n1 (F1) since 2.xxxs
                          isolate n2 (F2) since 2.xxxs

                        Events:
                          0.xxxs  add stream ORDERS
                          0.xxxs  ORDERS: n1 elected leader, term 1 (2 of 3 votes)
                          0.xxxs  publish orders.new
                          2.xxxs  kill n1 (F1)
                          2.xxxs  isolate n2 (F2)

                        To replay this run, call cluster.writeScenario(file) and pass the file to 'wavetank run'.""");
    }

    @Test
    void timeoutInAHealthyClusterStillShowsTheStreams() {
        cluster.addStream("ORDERS", 3, "orders.>");
        cluster.healAndSettle();
        assertThatThrownBy(() -> cluster.runUntil(() -> false, Duration.ofSeconds(1)))
                .hasMessageContainingAll("Every group has a leader", "Stream ORDERS (R3, file storage): leader n");
    }

    @Test
    void anomalyNamesTheInvariantTheStreamAndTheWayToAllowIt() {
        StreamHandle orders = cluster.addStream("ORDERS", 1, "orders.>");
        cluster.publish("orders.new", new byte[16]);
        String server = orders.leader().orElseThrow();
        cluster.kill(server);
        cluster.wipe(server);

        InvariantViolationError error = catchThrowableOfType(InvariantViolationError.class, cluster::healAndSettle);

        assertThat(error.invariant()).isEqualTo(Invariant.D2);
        assertThat(error.isAnomaly()).isTrue();
        assertThat(error)
                .hasMessageStartingWith("Invariant D2 (acknowledged messages survive) was broken in stream ORDERS at ")
                .hasMessageContainingAll(
                        "allow(Invariant.D2)", "Seed 42", "Stream ORDERS (R1, file storage)", "wipe " + server);
        assertThat(cluster).hasLostMessagesBetween(1, 1);
    }

    @Test
    void trafficAndOtherStreamsDoNotDisplaceTheRelevantEvents() {
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        cluster.addStream("AUDIT", 3, "audit");
        String follower = orders.followers().get(0);
        cluster.perform(ClusterAction.slowDisk(Target.server(follower), 2));
        for (int i = 0; i < 600; i++) {
            cluster.publish("orders.new", new byte[1]);
        }
        assertThatThrownBy(() -> assertThat(orders).hasNoLeader())
                .hasMessageContainingAll("Last relevant events", "  slow disk " + follower + " (F1)\n", "ORDERS: ")
                .hasMessageNotContaining("AUDIT: ");
    }

    @Test
    void messageStaysShortWithManyStreams() {
        for (int i = 0; i < 20; i++) {
            cluster.addStream("S" + i, 3, "s" + i);
        }
        cluster.kill("n1");
        String message =
                catchThrowable(() -> assertThat(cluster).hasConverged()).getMessage();
        assertThat(message).contains("\n  and 11 more\n", "Not shown: 16 more groups");
        assertThat(message.lines()).hasSizeLessThan(75);
    }

    @Test
    void sequencesAreShownAsRanges() {
        assertThat(FailureReport.sequences(List.of(1L, 2L, 3L, 3L, 7L, 9L, 10L)))
                .isEqualTo("sequences 1..3, 7, 9..10");
    }
}
