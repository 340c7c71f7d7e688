package wavetank.testkit;

import org.assertj.core.api.SoftAssertions;

/**
 * AssertJ's {@link SoftAssertions} with the assertions of {@link ClusterAssertions}. It reports all failures together
 * instead of stopping at the first.
 *
 * <pre>{@code
 * ClusterSoftAssertions softly = new ClusterSoftAssertions();
 * softly.assertThat(cluster).hasNoLostMessages().hasConverged();
 * softly.assertThat(orders).hasMessageCount(100);
 * softly.assertThat(attempts).isLessThan(5);
 * softly.assertAll();
 * }</pre>
 *
 * <p>It also works with AssertJ's {@code SoftAssertionsExtension} for JUnit 5.
 */
public class ClusterSoftAssertions extends SoftAssertions {
    /** Creates an instance without failures. */
    public ClusterSoftAssertions() {}

    /**
     * Starts soft assertions on a whole cluster.
     *
     * @param actual the cluster
     * @return the assertion object
     */
    public ClusterAssert assertThat(Cluster actual) {
        return proxy(ClusterAssert.class, Cluster.class, actual);
    }

    /**
     * Starts soft assertions on a stream.
     *
     * @param actual the stream
     * @return the assertion object
     */
    public StreamAssert assertThat(StreamHandle actual) {
        return proxy(StreamAssert.class, StreamHandle.class, actual);
    }

    /**
     * Starts soft assertions on a consumer.
     *
     * @param actual the consumer
     * @return the assertion object
     */
    public ConsumerAssert assertThat(ConsumerHandle actual) {
        return proxy(ConsumerAssert.class, ConsumerHandle.class, actual);
    }

    /**
     * Starts soft assertions on the leader and the peers of any group, such as {@link Cluster#meta()}.
     *
     * @param actual the group
     * @return the assertion object
     */
    @SuppressWarnings("unchecked") // a class literal has no type arguments
    public GroupAssert<?, GroupHandle> assertThat(GroupHandle actual) {
        return proxy(GroupAssert.class, GroupHandle.class, actual);
    }
}
