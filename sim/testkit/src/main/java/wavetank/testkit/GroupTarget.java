package wavetank.testkit;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a Raft group in a {@link ClusterAction}: the meta group, a stream or a consumer. It is resolved when
 * the action is performed.
 *
 * <p>A reference by name must match a stream or consumer of the cluster. A reference by index fits any cluster: the
 * index is taken modulo the number of streams or consumers, and the action does not apply if there are none.
 *
 * <pre>{@code
 * ClusterAction.stepDown(GroupTarget.meta());
 * ClusterAction.kill(Target.leaderOf(GroupTarget.stream("ORDERS")));
 * ClusterAction.pause(Target.followerOf(GroupTarget.consumer(0), 1));
 * }</pre>
 *
 * <p>A group target is an immutable value.
 */
public final class GroupTarget {
    enum Kind {
        META,
        NAMED_STREAM,
        INDEXED_STREAM,
        NAMED_CONSUMER,
        INDEXED_CONSUMER
    }

    private final Kind kind;
    private final String stream;
    private final String consumer;
    private final int index;

    private GroupTarget(Kind kind, String stream, String consumer, int index) {
        Arguments.requireAtLeast(index, 0, "index");
        this.kind = kind;
        this.stream = stream;
        this.consumer = consumer;
        this.index = index;
    }

    /** {@return the meta group, which assigns streams and consumers to servers} A standalone server has none. */
    public static GroupTarget meta() {
        return new GroupTarget(Kind.META, "", "", 0);
    }

    /**
     * Refers to a stream by name.
     *
     * @param name the name of the stream, or {@code ACCOUNT/STREAM} if several accounts have a stream of that name
     * @return the reference
     */
    public static GroupTarget stream(String name) {
        return new GroupTarget(Kind.NAMED_STREAM, Arguments.requireWord(name, "name"), "", 0);
    }

    /**
     * Refers to a stream by its position among the cluster's streams, ordered by name.
     *
     * @param index the position, counted from 0 and taken modulo the number of streams
     * @return the reference
     */
    public static GroupTarget stream(int index) {
        return new GroupTarget(Kind.INDEXED_STREAM, "", "", index);
    }

    /**
     * Refers to a consumer by name.
     *
     * @param stream the name of its stream
     * @param name the name of the consumer
     * @return the reference
     */
    public static GroupTarget consumer(String stream, String name) {
        return new GroupTarget(
                Kind.NAMED_CONSUMER, Arguments.requireWord(stream, "stream"), Arguments.requireWord(name, "name"), 0);
    }

    /**
     * Refers to a consumer by its position among the consumers of all streams, ordered by stream and name.
     *
     * @param index the position, counted from 0 and taken modulo the number of consumers
     * @return the reference
     */
    public static GroupTarget consumer(int index) {
        return new GroupTarget(Kind.INDEXED_CONSUMER, "", "", index);
    }

    Kind kind() {
        return kind;
    }

    String streamName() {
        return stream;
    }

    String consumerName() {
        return consumer;
    }

    int index() {
        return index;
    }

    boolean isStream() {
        return kind == Kind.NAMED_STREAM || kind == Kind.INDEXED_STREAM;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GroupTarget that
                && kind == that.kind
                && stream.equals(that.stream)
                && consumer.equals(that.consumer)
                && index == that.index;
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind.name(), stream, consumer, index);
    }

    /** Returns {@code meta}, a name such as {@code ORDERS > WORKER}, or an index such as {@code stream[0]}. */
    @Override
    public String toString() {
        return switch (kind) {
            case META -> "meta";
            case NAMED_STREAM -> stream;
            case INDEXED_STREAM -> "stream[" + index + "]";
            case NAMED_CONSUMER -> stream + " > " + consumer;
            case INDEXED_CONSUMER -> "consumer[" + index + "]";
        };
    }
}
