package wavetank.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.ActionChainArbitrary;
import net.jqwik.api.state.Transformer;

/**
 * Actions for jqwik's stateful tests, in which an {@link ActionChain} applies random actions to a {@link Cluster}. Use
 * a chain instead of a {@link FaultSchedule} to interleave faults with actions of your own, or to check a condition
 * after every step. This class requires jqwik on the class path.
 *
 * <pre><code>
 * &#64;Property(tries = 200)
 * void recovers(&#64;ForAll("chains") ActionChain&lt;Cluster&gt; chain) {
 *     Cluster cluster = chain.withInvariant(c -&gt; assertThat(c).hasNoLostMessages()).run();
 *     cluster.healAndSettle();
 *     assertThat(cluster).hasNoLostMessages().hasConverged();
 * }
 *
 * &#64;Provide
 * Arbitrary&lt;ActionChain&lt;Cluster&gt;&gt; chains() {
 *     return ClusterChains.startWith(() -&gt; {
 *         Cluster cluster = Cluster.builder().servers(3).seed(1).build();
 *         cluster.addStream("ORDERS", 3, "orders.&gt;").addConsumer("WORKER");
 *         return cluster;
 *     });
 * }
 * </code></pre>
 *
 * <p>To choose the actions and their weights, start with {@link ActionChain#startWith} and add them with
 * {@code withAction}. Every action fits any cluster in any state: it does nothing if it does not apply, and it
 * tolerates a failed request. An invariant violation fails the test as usual.
 */
public final class ClusterChains {
    private static final int DEFAULT_LENGTH = 30;

    private ClusterChains() {}

    /**
     * Generates chains of 30 actions drawn from {@link #faults()}, {@link #advanceTime()}, {@link #publish()},
     * {@link #fetchAndAck()} and {@link #healAndSettle()}. Use {@code withAction} on the result to add more, and
     * {@code withMaxTransformations} to change the length.
     *
     * @param clusters creates the initial cluster. jqwik calls it for every try and every shrinking attempt, so it must
     *     build a new cluster with the same seed each time. To vary the seed, use
     *     {@code Arbitraries.longs().flatMap(seed -> ClusterChains.startWith(...))}.
     * @return the generator
     */
    public static ActionChainArbitrary<Cluster> startWith(Supplier<Cluster> clusters) {
        return ActionChain.startWith(requireNonNull(clusters, "clusters"))
                .withAction(6, faults())
                .withAction(6, advanceTime())
                .withAction(5, publish())
                .withAction(2, fetchAndAck())
                .withAction(1, healAndSettle())
                .withMaxTransformations(DEFAULT_LENGTH);
    }

    /**
     * Performs one action of the default {@linkplain ClusterArbitraries#faultSchedules() schedules}. It does not wait
     * for the fault to end.
     *
     * @return the chain action
     */
    public static Action.Independent<Cluster> faults() {
        return faults(ClusterArbitraries.faultSchedules());
    }

    /**
     * Performs one action of the given schedules, such as {@code faultSchedules().withOperatorActions()}. It does not
     * wait for the fault to end.
     *
     * @param schedules supplies the kinds of action, the targets and the durations; its size and delays are ignored
     * @return the chain action
     */
    public static Action.Independent<Cluster> faults(FaultScheduleArbitrary schedules) {
        return performing(requireNonNull(schedules, "schedules").actionGroups());
    }

    /**
     * Performs a generated action, or skips it if it does not apply.
     *
     * @param actions the generator, such as {@code Arbitraries.of(first, second)}
     * @return the chain action
     */
    public static Action.Independent<Cluster> perform(Arbitrary<ClusterAction> actions) {
        return performing(requireNonNull(actions, "actions").map(List::of));
    }

    /**
     * Advances virtual time by 1 ms to 10 s.
     *
     * @return the chain action
     */
    public static Action.Independent<Cluster> advanceTime() {
        return advanceTime(Duration.ofMillis(1), Duration.ofSeconds(10));
    }

    /**
     * Advances virtual time by a duration in a range.
     *
     * @param min the shortest duration; not negative
     * @param max the longest duration; at least {@code min}
     * @return the chain action
     */
    public static Action.Independent<Cluster> advanceTime(Duration min, Duration max) {
        Arguments.requireOrdered(min, max);
        Arbitrary<Transformer<Cluster>> transformers = Arbitraries.of(ActionGenerator.durations(min, max))
                .map(time -> Transformer.mutate("run for " + Arguments.format(time), cluster -> cluster.runFor(time)));
        return () -> transformers;
    }

    /**
     * Publishes one message to one of the cluster's streams, as {@link ClusterAction#publish} does.
     *
     * @return the chain action
     */
    public static Action.Independent<Cluster> publish() {
        return faults(ClusterArbitraries.faultSchedules().ofKinds(ActionKind.PUBLISH));
    }

    /**
     * Fetches up to 10 messages from one of the pull consumers in the default account, and acknowledges them.
     *
     * @return the chain action
     */
    public static Action.Independent<Cluster> fetchAndAck() {
        Arbitrary<Transformer<Cluster>> transformers = Combinators.combine(
                        Arbitraries.integers().between(0, 11), Arbitraries.of(1, 3, 10))
                .as((index, batch) -> Transformer.mutate(
                        "fetch and acknowledge up to " + batch + " from " + GroupTarget.consumer(index),
                        cluster -> fetchAndAck(cluster, index, batch)));
        return () -> transformers;
    }

    private static void fetchAndAck(Cluster cluster, int index, int batch) {
        try {
            List<ConsumerHandle> consumers = cluster.streams().stream()
                    .flatMap(stream -> stream.consumers().stream())
                    .filter(consumer -> consumer.exists() && consumer.config().isPull())
                    .toList();
            if (!consumers.isEmpty()) {
                consumers.get(index % consumers.size()).fetch(batch).forEach(ReceivedMessage::ack);
            }
        } catch (JetStreamException e) {
            // The consumer is unavailable, which a fault may cause. The harness has logged the failed request.
        }
    }

    /**
     * Calls {@link Cluster#healAndSettle()}, which also stops the background workloads.
     *
     * @return the chain action
     */
    public static Action.Independent<Cluster> healAndSettle() {
        return Action.just(Transformer.mutate("heal and settle", Cluster::healAndSettle));
    }

    private static Action.Independent<Cluster> performing(Arbitrary<List<ClusterAction>> groups) {
        Arbitrary<Transformer<Cluster>> transformers = groups.map(actions -> Transformer.mutate(
                actions.stream().map(ClusterAction::toString).collect(joining(", then ")),
                cluster -> actions.forEach(new ActionRunner(cluster.driver())::performOrSkip)));
        return () -> transformers;
    }
}
