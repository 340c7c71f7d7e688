package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Builders;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.sim.cluster.SimCluster;

/**
 * jqwik generators for the inputs of a cluster test. Every generated value is immutable, prints readably and shrinks
 * toward a minimal one. This class requires jqwik on the class path.
 *
 * <p>The generators without parameters fit each other: every {@linkplain #topologies() topology} can host every
 * {@linkplain #streamConfigs() stream}, which accepts every {@linkplain #consumerConfigs() consumer} and
 * {@linkplain #workloads() workload}. {@link ClusterDomain} supplies them without {@code @Provide} methods.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().topology(topology).seed(seed).build();
 * cluster.addStream(streamConfig).addConsumer(consumerConfig);
 * cluster.start(workload);
 * cluster.run(faults);
 * cluster.healAndSettle();
 * ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();
 * }</pre>
 */
public final class ClusterArbitraries {
    /** The name of every stream that {@link #streamConfigs()} generates: {@value}. */
    public static final String STREAM = "ORDERS";

    /** The name of every consumer that {@link #consumerConfigs()} generates: {@value}. */
    public static final String CONSUMER = "WORKER";

    /** A subject that every generated stream captures and every generated consumer receives: {@value}. */
    public static final String SUBJECT = "orders.new";

    private static final String SUBJECTS = "orders.>";

    private ClusterArbitraries() {}

    /**
     * Generates schedules of faults that fit any cluster. By default, they contain no publishes and no fault that
     * destroys storage. They can still cause an anomaly: a restart empties a stream with memory storage, and a fault
     * during a move can leave a replica with a stale peer set. See {@link ClusterBuilder#allow}.
     *
     * @return a generator with options for the size, timing and content of the schedules
     */
    public static FaultScheduleArbitrary faultSchedules() {
        return new FaultScheduleArbitrary();
    }

    /**
     * Generates topologies of 1 to 3 clusters with 3 to 5 servers each, as {@link #topologies(int, int, int)} does.
     *
     * @return the generator
     */
    public static Arbitrary<ClusterTopology> topologies() {
        return topologies(3, 3, 5);
    }

    /**
     * Generates topologies whose clusters may differ in size. Some have their servers distributed over 2 or 3
     * {@linkplain ClusterTopology#withZones zones}. They shrink toward one small cluster without tags.
     *
     * @param maxClusters the greatest number of clusters; 1 for no superclusters
     * @param minServers the least number of servers per cluster, at least 1
     * @param maxServers the greatest number of servers per cluster; at most 64 in all clusters together
     * @return the generator
     */
    public static Arbitrary<ClusterTopology> topologies(int maxClusters, int minServers, int maxServers) {
        Arguments.requireRange(maxClusters, 1, SimCluster.MAX_SERVERS, "maxClusters");
        Arguments.requireRange(minServers, 1, SimCluster.MAX_SERVERS / maxClusters, "minServers");
        Arguments.requireRange(maxServers, minServers, SimCluster.MAX_SERVERS / maxClusters, "maxServers");
        Arbitrary<List<Integer>> sizes = Arbitraries.integers()
                .between(minServers, maxServers)
                .list()
                .ofMinSize(1)
                .ofMaxSize(maxClusters);
        return Combinators.combine(sizes, Arbitraries.of(0, 2, 3)).as(ClusterArbitraries::topology);
    }

    private static ClusterTopology topology(List<Integer> sizes, int zones) {
        ClusterTopology topology = sizes.size() == 1
                ? ClusterTopology.ofServers(sizes.get(0))
                : ClusterTopology.ofCluster("C1", sizes.get(0));
        for (int i = 1; i < sizes.size(); i++) {
            topology = topology.withCluster("C" + (i + 1), sizes.get(i));
        }
        return zones == 0 ? topology : topology.withZones(zones);
    }

    /**
     * Generates configurations of the stream {@value #STREAM}, which captures {@code orders.>} and has 1 to 3 replicas,
     * as {@link #streamConfigs(String, String, int)} does.
     *
     * @return the generator
     */
    public static Arbitrary<StreamConfig> streamConfigs() {
        return streamConfigs(STREAM, SUBJECTS, 3);
    }

    /**
     * Generates valid stream configurations with file storage. They vary the replica count, the retention and discard
     * policies, the limits on messages, bytes and age, the duplicate window, direct gets and compression. They shrink
     * toward one replica and no limits.
     *
     * <p>A stream may delete acknowledged messages because of its limits or retention policy, and may reject a publish
     * when it is full. To vary another setting, map the result, as in
     * {@code .map(c -> c.toBuilder().storage(Storage.MEMORY).build())}.
     *
     * @param name the name of the stream
     * @param subject the subject that it captures, which may contain wildcards
     * @param maxReplicas the greatest replica count, from 1 to 5; see {@link ClusterTopology#maxReplicas}
     * @return the generator
     */
    public static Arbitrary<StreamConfig> streamConfigs(String name, String subject, int maxReplicas) {
        Arguments.requireWord(name, "name");
        Arguments.requireWord(subject, "subject");
        Arguments.requireRange(maxReplicas, 1, ClusterTopology.MAX_REPLICAS, "maxReplicas");
        Arbitrary<Integer> replicas = Arbitraries.frequency(IntStream.rangeClosed(1, maxReplicas)
                .mapToObj(count -> Tuple.of(count > 1 && count % 2 == 1 ? 4 : 1, count))
                .toList());
        return Builders.withBuilder(() -> StreamConfig.builder().name(name).subjects(List.of(subject)))
                .use(replicas)
                .in(StreamConfigBuilder::numReplicas)
                .use(mostly(Retention.LIMITS, List.of(Retention.INTEREST, Retention.WORK_QUEUE)))
                .in(StreamConfigBuilder::retention)
                .use(mostly(Discard.OLD, List.of(Discard.NEW)))
                .in(StreamConfigBuilder::discard)
                .use(mostly(0L, List.of(1_000L, 100L, 10L)))
                .in(StreamConfigBuilder::maxMsgs)
                .use(mostly(0L, List.of(1L << 20, 1L << 14)))
                .in(StreamConfigBuilder::maxBytes)
                .use(mostly(0L, List.of(100L, 10L, 1L)))
                .in(StreamConfigBuilder::maxMsgsPerSubject)
                .use(mostly(0L, List.of(seconds(3_600), seconds(60), seconds(10))))
                .in(StreamConfigBuilder::maxAgeNanos)
                .use(mostly(0L, List.of(seconds(10), seconds(1))))
                .in(StreamConfigBuilder::duplicateWindowNanos)
                .use(Arbitraries.of(false, true))
                .in(StreamConfigBuilder::allowDirect)
                .use(mostly("", List.of("s2")))
                .in(StreamConfigBuilder::compression)
                .build(StreamConfigBuilder::build);
    }

    /**
     * Generates configurations of the durable pull consumer {@value #CONSUMER} that every stream from
     * {@link #streamConfigs()} accepts. They all deliver every message and require explicit acknowledgments, as a work
     * queue demands. They vary the acknowledgment wait, the backoff, the limits on deliveries and pending messages, and
     * the filter.
     *
     * @return the generator
     */
    public static Arbitrary<ConsumerConfig> consumerConfigs() {
        return consumerConfigs(
                StreamConfig.builder()
                        .subjects(List.of(SUBJECTS))
                        .retention(Retention.WORK_QUEUE)
                        .build(),
                CONSUMER);
    }

    /**
     * Generates configurations of a durable pull consumer that a given stream accepts. They vary the same settings as
     * {@link #consumerConfigs()} and, where the stream's retention policy permits, the acknowledgment policy, the
     * delivery policy and the replica count. They shrink toward explicit acknowledgments and the server's defaults.
     *
     * @param stream the configuration of the stream
     * @param name the name of the consumer
     * @return the generator
     */
    public static Arbitrary<ConsumerConfig> consumerConfigs(StreamConfig stream, String name) {
        Arguments.requireWord(name, "name");
        boolean workQueue = requireNonNull(stream, "stream").retention() == Retention.WORK_QUEUE;
        List<AckPolicy> acks = workQueue ? List.of() : List.of(AckPolicy.ALL, AckPolicy.NONE);
        List<DeliverPolicy> starts = workQueue ? List.of() : List.of(DeliverPolicy.NEW, DeliverPolicy.LAST);
        List<Integer> replicas = stream.retention() == Retention.LIMITS ? List.of(1) : List.of();
        List<String> filters = stream.subjects().stream()
                .limit(1)
                .map(Arguments::literalSubject)
                .toList();
        return Builders.withBuilder(() -> ConsumerConfig.builder().durableName(name))
                .use(mostly(AckPolicy.EXPLICIT, acks))
                .in(ConsumerConfigBuilder::ackPolicy)
                .use(mostly(DeliverPolicy.ALL, starts))
                .in(ConsumerConfigBuilder::deliverPolicy)
                .use(mostly(0, replicas))
                .in(ConsumerConfigBuilder::numReplicas)
                .use(mostly("", filters))
                .in(ConsumerConfigBuilder::filterSubject)
                .use(Arbitraries.of(0L, seconds(5), seconds(1)))
                .in(ConsumerConfigBuilder::ackWaitNanos)
                .use(mostly(0, List.of(10, 3)))
                .in(ConsumerConfigBuilder::maxDeliver)
                .use(mostly(List.<Long>of(), List.of(List.of(seconds(1), seconds(5)))))
                .in(ConsumerConfigBuilder::backoffNanos)
                .use(mostly(0, List.of(100, 10, 1)))
                .in((builder, max) -> builder.maxAckPending(builder.ackPolicy() == AckPolicy.NONE ? 0 : max))
                .build(ConsumerConfigBuilder::build);
    }

    /**
     * Generates workloads for the stream {@value #STREAM} and its consumer {@value #CONSUMER}, as
     * {@link #workloads(String, String, String)} does.
     *
     * @return the generator
     */
    public static Arbitrary<Workload> workloads() {
        return workloads(STREAM, CONSUMER, SUBJECT);
    }

    /**
     * Generates workloads of every kind. Half of them {@linkplain #publishWorkloads publish}; the others consume, read,
     * purge or delete messages. Use {@code list()} for several workloads that run together.
     *
     * @param stream the name of the stream
     * @param consumer the name of a pull consumer of the stream
     * @param subject a subject without wildcards that the stream captures
     * @return the generator
     */
    public static Arbitrary<Workload> workloads(String stream, String consumer, String subject) {
        Workload consume = Workload.consume(stream, consumer);
        return Arbitraries.frequencyOf(List.of(
                Tuple.of(5, publishWorkloads(subject)),
                Tuple.of(
                        2,
                        Combinators.combine(Arbitraries.of(1, 10, 100), Arbitraries.of(100, 90, 50))
                                .as((batch, percent) -> consume.batch(batch).ackPercent(percent))),
                Tuple.of(1, Arbitraries.of(1, 2, 5, 10).map(Workload.read(stream)::ratePerSecond)),
                Tuple.of(
                        1,
                        Combinators.combine(Arbitraries.of(30, 10, 2), Arbitraries.of(0, 1, 10))
                                .as((interval, keep) -> Workload.purge(stream, Duration.ofSeconds(interval), keep))),
                Tuple.of(1, Arbitraries.of(1, 2, 5).map(Workload.deleteMessages(stream)::ratePerSecond))));
    }

    /**
     * Generates publishers of 1 to 20 messages per second, which keeps a try cheap. They vary the message size, the
     * number of clients, the timeout and the retries, and shrink toward one slow client that does not retry.
     *
     * @param subject a subject without wildcards that a stream captures
     * @return the generator
     */
    public static Arbitrary<Workload> publishWorkloads(String subject) {
        Workload publish = Workload.publish(subject);
        return Combinators.combine(
                        Arbitraries.of(1, 2, 5, 10, 20),
                        Arbitraries.of(16, 256, 4_096),
                        Arbitraries.of(1, 2, 3),
                        Arbitraries.of(5_000, 2_000, 500),
                        Arbitraries.of(0, 1, 3))
                .as((rate, size, clients, timeoutMillis, retries) -> publish.ratePerSecond(rate)
                        .messageSize(size)
                        .publishers(clients)
                        .ackTimeout(Duration.ofMillis(timeoutMillis))
                        .retries(retries));
    }

    /** Generates the default value two times out of three, and shrinks toward it. */
    private static <T> Arbitrary<T> mostly(T defaultValue, List<T> others) {
        List<Tuple.Tuple2<Integer, T>> weighted = new ArrayList<>();
        weighted.add(Tuple.of(Math.max(1, 2 * others.size()), defaultValue));
        others.forEach(other -> weighted.add(Tuple.of(1, other)));
        return Arbitraries.frequency(weighted);
    }

    private static long seconds(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
