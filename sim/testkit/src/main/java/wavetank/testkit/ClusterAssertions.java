package wavetank.testkit;

/**
 * The entry point for AssertJ assertions on a simulated cluster and its streams and consumers.
 *
 * <pre>{@code
 * import static wavetank.testkit.ClusterAssertions.assertThat;
 *
 * cluster.healAndSettle();
 * assertThat(cluster).hasNoLostMessages().hasConverged();
 * assertThat(orders).hasReplicas(3).isSpreadAcross("az:").hasNoDuplicateMessageIds();
 * assertThat(billing).as("after the outage").hasNoBacklog();
 * }</pre>
 *
 * <p>This class can be imported statically next to {@code org.assertj.core.api.Assertions.assertThat}. To collect
 * several failures, use {@link ClusterSoftAssertions}.
 *
 * <p>An assertion examines the cluster as it is. It does not wait, advance virtual time, send a message or change the
 * cluster in any other way. To wait first, call {@link Cluster#healAndSettle()} or {@link Cluster#runUntil}.
 *
 * <p>A failure message names the seed and the virtual time, and shows the peers of each affected group, the active
 * faults and the last relevant events.
 */
public final class ClusterAssertions {
    private ClusterAssertions() {}

    /**
     * Starts assertions on a whole cluster, including the streams of all accounts.
     *
     * @param actual the cluster
     * @return the assertion object
     */
    public static ClusterAssert assertThat(Cluster actual) {
        return new ClusterAssert(actual);
    }

    /**
     * Starts assertions on a stream.
     *
     * @param actual the stream
     * @return the assertion object
     */
    public static StreamAssert assertThat(StreamHandle actual) {
        return new StreamAssert(actual);
    }

    /**
     * Starts assertions on a consumer.
     *
     * @param actual the consumer
     * @return the assertion object
     */
    public static ConsumerAssert assertThat(ConsumerHandle actual) {
        return new ConsumerAssert(actual);
    }

    /**
     * Starts assertions on the leader and the peers of any group, such as {@link Cluster#meta()}.
     *
     * @param actual the group
     * @return the assertion object
     */
    public static GroupAssert<?, GroupHandle> assertThat(GroupHandle actual) {
        return new GroupAssert<>(actual);
    }
}
