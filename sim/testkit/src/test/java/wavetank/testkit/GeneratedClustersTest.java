package wavetank.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.statistics.Statistics;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;

/** Runs generated values on real clusters. The seeds are fixed; a campaign explores new ones. */
class GeneratedClustersTest {
    @Property(tries = 25, seed = "1")
    @Domain(ClusterDomain.class)
    void defaultGeneratorsFitEachOther(
            @ForAll long seed,
            @ForAll ClusterTopology topology,
            @ForAll StreamConfig stream,
            @ForAll ConsumerConfig consumer,
            @ForAll @Size(max = 2) List<Workload> workloads,
            @ForAll FaultSchedule faults) {
        Cluster cluster = Cluster.builder().topology(topology).seed(seed).build();
        cluster.addStream(stream).addConsumer(consumer);
        workloads.forEach(cluster::start);
        cluster.run(faults);
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();
    }

    @Property(tries = 40, seed = "1")
    void defaultSchedulesFitAnyCluster(
            @ForAll long seed,
            @ForAll("anyTopology") ClusterTopology topology,
            @ForAll boolean hasStream,
            @ForAll("faults") FaultSchedule faults) {
        Cluster cluster = Cluster.builder().topology(topology).seed(seed).build();
        if (hasStream) {
            cluster.addStream("ORDERS", topology.maxReplicas(), "orders.>");
            cluster.publish("orders.new", new byte[16]);
        }
        cluster.run(faults);
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();
        assertThat(cluster.streams())
                .allSatisfy(stream -> assertThat(stream.messages()).hasSize(1));
    }

    @Property(tries = 2_000)
    @Tag("campaign")
    void defaultSchedulesFitManyClusters(
            @ForAll long seed,
            @ForAll("anyTopology") ClusterTopology topology,
            @ForAll boolean hasStream,
            @ForAll("faults") FaultSchedule faults) {
        defaultSchedulesFitAnyCluster(seed, topology, hasStream, faults);
    }

    @Property(tries = 40, seed = "1")
    void streamAcceptsItsGeneratedConsumers(@ForAll("streamsWithConsumers") List<Object> configs) {
        Cluster cluster = Cluster.builder().servers(3).build();
        ConsumerHandle consumer =
                cluster.addStream((StreamConfig) configs.get(0)).addConsumer((ConsumerConfig) configs.get(1));
        cluster.publish("events.new.new", new byte[16]);
        assertThat(consumer.fetch(1, Duration.ofSeconds(1))).hasSize(1);
    }

    @Property(tries = 15, seed = "1")
    void chainsPublishAndConsumeDuringFaults(@ForAll("chains") ActionChain<Cluster> chain) {
        Cluster cluster = chain.withInvariant(
                        c -> ClusterAssertions.assertThat(c).hasNoLostMessages())
                .run();
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();

        long acknowledged =
                cluster.stream("ORDERS").consumer("WORKER").info().ackFloor().streamSeq();
        Statistics.collect(
                acknowledged > 0 && !cluster.harness().faults().applied().isEmpty());
        Statistics.coverage(coverage -> coverage.check(true).percentage(percent -> percent > 30));
    }

    /** A purge moves only the leader's position, so the next leader starts below the purged messages. */
    @Example
    void purgeOfUndeliveredMessagesIsNoAckFloorRegression() {
        Cluster cluster = Cluster.builder().servers(3).seed(1).build();
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        ConsumerHandle worker = orders.addConsumer("WORKER");
        String first = worker.leader().orElseThrow();
        String second = worker.followers().get(0);
        for (int i = 0; i < 3; i++) {
            cluster.publish("orders.new", new byte[16]);
        }
        orders.purge();
        cluster.runFor(Duration.ofSeconds(2));
        for (String next : List.of(second, first, second)) {
            worker.stepDown(next);
            cluster.runFor(Duration.ofSeconds(2));
        }
        assertThat(cluster.anomalies()).isEmpty();
    }

    @Example
    void domainPrintsOnlyChangedSettings() {
        StreamConfig config =
                StreamConfig.builder().name("ORDERS").numReplicas(3).build();
        assertThat(new ClusterDomain().getReportingFormats())
                .filteredOn(format -> format.appliesTo(config))
                .extracting(format -> format.report(config).toString())
                .containsExactly("{name=ORDERS, numReplicas=3}");
    }

    @Provide
    Arbitrary<ClusterTopology> anyTopology() {
        return ClusterArbitraries.topologies(2, 1, 5);
    }

    @Provide
    Arbitrary<FaultSchedule> faults() {
        return ClusterArbitraries.faultSchedules();
    }

    @Provide
    Arbitrary<List<Object>> streamsWithConsumers() {
        return ClusterArbitraries.streamConfigs("EVENTS", "events.*.>", 3)
                .flatMap(stream ->
                        ClusterArbitraries.consumerConfigs(stream, "C").map(consumer -> List.of(stream, consumer)));
    }

    @Provide
    Arbitrary<ActionChain<Cluster>> chains() {
        return ClusterChains.startWith(() -> {
            Cluster cluster = Cluster.builder().servers(3).seed(1).build();
            cluster.addStream("ORDERS", 3, "orders.>").addConsumer("WORKER");
            return cluster;
        });
    }
}
