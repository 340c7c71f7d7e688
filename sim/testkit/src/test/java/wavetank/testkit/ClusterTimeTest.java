package wavetank.testkit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import wavetank.core.api.Advisory;
import wavetank.sim.check.Invariant;

class ClusterTimeTest {
    private final Cluster cluster = Cluster.builder().build();

    @Test
    void runForAdvancesExactly() {
        assertThat(cluster.now()).isZero();
        cluster.runFor(ofMillis(1_234));
        assertThat(cluster.now()).isEqualTo(ofMillis(1_234));
    }

    @Test
    void runUntilNoticesTimeEvenWithoutEvents() {
        cluster.servers().forEach(cluster::kill);
        cluster.runUntil(() -> cluster.now().compareTo(ofMillis(2_550)) >= 0, ofDays(3_650));
        assertThat(cluster.now()).isBetween(ofMillis(2_550), ofMillis(2_650));
    }

    @Test
    void runUntilEvaluatesTheConditionAtBothEnds() {
        cluster.runUntil(() -> true, Duration.ZERO);
        assertThat(cluster.now()).isZero();
        cluster.runUntil(() -> cluster.now().equals(ofMillis(150)), ofMillis(150));
    }

    @Test
    void runUntilFailsAtTheLimitAndLeavesTheClusterUsable() {
        assertThatThrownBy(() -> cluster.runUntil(() -> false, ofSeconds(3))).isInstanceOf(AssertionError.class);
        assertThat(cluster.now()).isEqualTo(ofSeconds(3));
        assertThat(cluster.tryRunUntil(() -> false, ofSeconds(1))).isFalse();
    }

    @Test
    void longWaitEvaluatesTheConditionRarely() {
        cluster.servers().forEach(cluster::kill);
        int[] evaluations = {0};
        assertThat(cluster.tryRunUntil(() -> ++evaluations[0] < 0, ofDays(365))).isFalse();
        assertThat(evaluations[0]).isLessThan(20_000);
    }

    @Test
    void conditionCannotChangeTheCluster() {
        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.runUntil(
                        () -> {
                            cluster.kill("n1");
                            return true;
                        },
                        ofSeconds(1)))
                .withMessageContaining("may only inspect");
        assertThat(cluster.server("n1").running()).isTrue();
        cluster.kill("n1");
    }

    @Test
    void listenerSeesElectionsAndAdvisories() {
        Recorder recorder = new Recorder();
        cluster.addListener(recorder);
        StreamHandle orders = cluster.addStream("ORDERS", 3);
        String first = orders.leader().orElseThrow();
        String second = orders.stepDown();

        assertThat(recorder.elections)
                .extracting(e -> e.group() + " " + e.leader())
                .containsExactly("ORDERS " + first, "ORDERS " + second);
        assertThat(recorder.advisories)
                .filteredOn(Advisory.StreamLeaderElected.class::isInstance)
                .hasSize(2);
        cluster.removeListener(recorder);
        orders.stepDown();
        assertThat(recorder.elections).hasSize(2);
    }

    @Test
    void listenerFailureEndsTheWait() {
        cluster.addListener(new ClusterListener() {
            @Override
            public void onElection(ElectionEvent election) {
                cluster.kill(election.leader());
            }
        });
        cluster.kill(cluster.meta().leader().orElseThrow());
        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.runFor(ofDays(1)))
                .withMessageContaining("may only inspect");
        assertThat(cluster.now()).isLessThan(ofSeconds(60));
        assertThat(cluster.meta().leader()).isPresent();
    }

    @Test
    void anomalyFailsTheTestUnlessItIsAllowed() {
        assertThatThrownBy(() -> loseMessage(cluster)).isInstanceOf(AssertionError.class);
        assertThat(cluster.stream("M").peers()).hasSize(1);
        assertThatIllegalStateException().isThrownBy(() -> cluster.runFor(ofSeconds(1)));

        Cluster tolerant = Cluster.builder().allow(Invariant.D2).build();
        loseMessage(tolerant);
        assertThat(tolerant.anomalies()).containsOnlyKeys(Invariant.D2);
    }

    private static void loseMessage(Cluster cluster) {
        StreamHandle stream = cluster.addStream("M", 1);
        cluster.publish("M", new byte[1]);
        String server = stream.leader().orElseThrow();
        cluster.kill(server);
        cluster.wipe(server);
        cluster.healAndSettle();
    }

    @Test
    void observingDoesNotChangeTheRun() {
        assertThat(fingerprint(3, true)).isEqualTo(fingerprint(3, false)).isNotEqualTo(fingerprint(4, false));
    }

    @Test
    void clustersInParallelThreadsBehaveAsTheyDoAlone() throws Exception {
        List<Callable<String>> runs = new ArrayList<>();
        for (long seed : new long[] {0, 1, -1, 2, 3, 4, Long.MIN_VALUE, Long.MAX_VALUE}) {
            runs.add(() -> fingerprint(seed, true));
        }
        ExecutorService threads = Executors.newFixedThreadPool(runs.size());
        try {
            List<Future<String>> results = threads.invokeAll(runs);
            for (int i = 0; i < runs.size(); i++) {
                assertThat(results.get(i).get()).isEqualTo(runs.get(i).call());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static String fingerprint(long seed, boolean observe) {
        Cluster cluster = Cluster.builder().servers(5).seed(seed).build();
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        ConsumerHandle worker = orders.addConsumer("WORKER");
        cluster.start(Workload.publish("orders.new").ratePerSecond(2));
        cluster.start(Workload.consume("ORDERS", "WORKER"));
        cluster.kill(orders.leader().orElseThrow());
        if (observe) {
            cluster.addListener(new Recorder());
            cluster.tryRunUntil(
                    () -> List.of(orders.status(), orders.info(), worker.info()).isEmpty(), ofSeconds(15));
        } else {
            cluster.runFor(ofSeconds(15));
        }
        cluster.healAndSettle();
        return cluster.digest() + " " + cluster.now() + " " + orders.messages();
    }

    private static final class Recorder implements ClusterListener {
        final List<ElectionEvent> elections = new ArrayList<>();
        final List<Advisory> advisories = new ArrayList<>();

        @Override
        public void onElection(ElectionEvent election) {
            elections.add(election);
        }

        @Override
        public void onAdvisory(Duration time, String account, Advisory advisory) {
            advisories.add(advisory);
        }
    }
}
