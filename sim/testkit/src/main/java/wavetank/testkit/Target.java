package wavetank.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a {@link ClusterAction} applies to. A target is resolved when the action is performed, so
 * {@code leaderOf(...)} means the leader at that moment.
 *
 * <p>A target that uses a name must match the cluster. A target that uses an index or a role fits any cluster: indexes
 * count from 0 and wrap around. If such a target selects no server, for example the leader during an election, the
 * action does not apply. No target is random, so a shrunk schedule keeps selecting the same servers.
 *
 * <pre>{@code
 * GroupTarget orders = GroupTarget.stream("ORDERS");
 * ClusterAction.kill(Target.server("n2"));
 * ClusterAction.isolate(Target.leaderOf(orders).and(Target.followerOf(orders, 0)));
 * ClusterAction.pause(Target.allExcept(Target.replicasOf(orders)));
 * }</pre>
 *
 * <p>A target is an immutable value.
 */
public final class Target {
    enum Kind {
        NAMED_SERVER,
        INDEXED_SERVER,
        ALL,
        MINORITY,
        MAJORITY,
        NAMED_CLUSTER,
        INDEXED_CLUSTER,
        TAGGED,
        LEADER,
        FOLLOWER,
        FOLLOWERS,
        REPLICA,
        REPLICAS,
        UNION,
        ALL_EXCEPT
    }

    private final Kind kind;
    private final String name;
    private final int index;
    private final @Nullable GroupTarget group;
    private final List<Target> members;

    private Target(Kind kind, String name, int index, @Nullable GroupTarget group, List<Target> members) {
        Arguments.requireAtLeast(index, 0, "index");
        this.kind = kind;
        this.name = name;
        this.index = index;
        this.group = group;
        this.members = members;
    }

    private static Target named(Kind kind, String name) {
        return new Target(kind, name, 0, null, List.of());
    }

    private static Target indexed(Kind kind, int index) {
        return new Target(kind, "", index, null, List.of());
    }

    private static Target inGroup(Kind kind, GroupTarget group, int index) {
        return new Target(kind, "", index, requireNonNull(group, "group"), List.of());
    }

    private static Target composed(Kind kind, List<Target> members) {
        return new Target(kind, "", 0, null, members);
    }

    /**
     * Selects a server by name.
     *
     * @param name a name such as {@code n1}
     * @return the target
     */
    public static Target server(String name) {
        return named(Kind.NAMED_SERVER, Arguments.requireWord(name, "name"));
    }

    /**
     * Selects a server by its position in the topology. In a cluster of 3 servers, both 0 and 3 select {@code n1}.
     *
     * @param index the position, counted from 0 and taken modulo the number of servers
     * @return the target
     */
    public static Target server(int index) {
        return indexed(Kind.INDEXED_SERVER, index);
    }

    /**
     * Selects servers by name.
     *
     * @param names at least one name
     * @return the target
     */
    public static Target servers(String... names) {
        Arguments.requireAtLeast(requireNonNull(names, "names").length, 1, "the number of names");
        return names.length == 1
                ? server(names[0])
                : composed(Kind.UNION, Arrays.stream(names).map(Target::server).toList());
    }

    /** {@return a target that selects every server} */
    public static Target all() {
        return indexed(Kind.ALL, 0);
    }

    /**
     * Selects the largest minority of all servers: 2 of 5, 1 of 3 or 4, and none of 1 or 2. The servers are consecutive
     * in the topology.
     *
     * @param index the position of the first server, counted from 0 and taken modulo the number of servers
     * @return the target
     */
    public static Target minority(int index) {
        return indexed(Kind.MINORITY, index);
    }

    /**
     * Selects the smallest majority of all servers: 3 of 4 or 5, and 2 of 2 or 3. The servers are consecutive in the
     * topology.
     *
     * @param index the position of the first server, counted from 0 and taken modulo the number of servers
     * @return the target
     */
    public static Target majority(int index) {
        return indexed(Kind.MAJORITY, index);
    }

    /**
     * Selects the servers of a NATS cluster by its name.
     *
     * @param name a name such as {@code C1}
     * @return the target
     */
    public static Target cluster(String name) {
        return named(Kind.NAMED_CLUSTER, Arguments.requireWord(name, "name"));
    }

    /**
     * Selects the servers of a NATS cluster by its position in the topology.
     *
     * @param index the position, counted from 0 and taken modulo the number of clusters
     * @return the target
     */
    public static Target cluster(int index) {
        return indexed(Kind.INDEXED_CLUSTER, index);
    }

    /**
     * Selects the servers that have a placement tag.
     *
     * @param tag a tag such as {@code az:1}, which at least one server must have
     * @return the target
     */
    public static Target tagged(String tag) {
        return named(Kind.TAGGED, Arguments.requireWord(tag, "tag"));
    }

    /**
     * Selects the server that acts as the leader of a group, even if it has lost its quorum. If several do, it selects
     * the one with the highest term.
     *
     * @param group the meta group, a stream or a consumer
     * @return the target
     */
    public static Target leaderOf(GroupTarget group) {
        return inGroup(Kind.LEADER, group, 0);
    }

    /**
     * Selects one of the {@linkplain #followersOf followers} of a group.
     *
     * @param group the meta group, a stream or a consumer
     * @param index the position among the followers in topology order, counted from 0 and taken modulo their number
     * @return the target
     */
    public static Target followerOf(GroupTarget group, int index) {
        return inGroup(Kind.FOLLOWER, group, index);
    }

    /**
     * Selects the {@linkplain #replicasOf replicas} of a group except its leader.
     *
     * @param group the meta group, a stream or a consumer
     * @return the target
     */
    public static Target followersOf(GroupTarget group) {
        return inGroup(Kind.FOLLOWERS, group, 0);
    }

    /**
     * Selects one of the {@linkplain #replicasOf replicas} of a group. Unlike a leader or a follower, it is the same
     * server before and after an election.
     *
     * @param group the meta group, a stream or a consumer
     * @param index the position among the replicas in topology order, counted from 0 and taken modulo their number
     * @return the target
     */
    public static Target replicaOf(GroupTarget group, int index) {
        return inGroup(Kind.REPLICA, group, index);
    }

    /**
     * Selects the servers that a group is assigned to, whether or not they are running.
     *
     * @param group the meta group, a stream or a consumer
     * @return the target
     */
    public static Target replicasOf(GroupTarget group) {
        return inGroup(Kind.REPLICAS, group, 0);
    }

    /**
     * Selects the servers that another target does not select.
     *
     * @param excluded the servers to leave out
     * @return the target
     */
    public static Target allExcept(Target excluded) {
        return composed(Kind.ALL_EXCEPT, List.of(requireNonNull(excluded, "excluded")));
    }

    /**
     * Selects the servers of this target and those of another.
     *
     * @param other the servers to add
     * @return the union of both targets
     */
    public Target and(Target other) {
        return composed(Kind.UNION, List.of(this, requireNonNull(other, "other")));
    }

    Kind kind() {
        return kind;
    }

    String name() {
        return name;
    }

    int index() {
        return index;
    }

    GroupTarget group() {
        return requireNonNull(group);
    }

    List<Target> members() {
        return members;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Target that
                && kind == that.kind
                && name.equals(that.name)
                && index == that.index
                && Objects.equals(group, that.group)
                && members.equals(that.members);
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind.name(), name, index, group, members);
    }

    /** Returns a description such as {@code n1}, {@code server[2]} or {@code leader of stream[0]}. */
    @Override
    public String toString() {
        return switch (kind) {
            case NAMED_SERVER -> name;
            case INDEXED_SERVER -> "server[" + index + "]";
            case ALL -> "all servers";
            case MINORITY -> "minority from server[" + index + "]";
            case MAJORITY -> "majority from server[" + index + "]";
            case NAMED_CLUSTER -> "cluster " + name;
            case INDEXED_CLUSTER -> "cluster[" + index + "]";
            case TAGGED -> "servers tagged " + name;
            case LEADER -> "leader of " + group;
            case FOLLOWER -> "follower[" + index + "] of " + group;
            case FOLLOWERS -> "followers of " + group;
            case REPLICA -> "replica[" + index + "] of " + group;
            case REPLICAS -> "replicas of " + group;
            case UNION -> members.stream().map(Target::toString).collect(joining(", ", "[", "]"));
            case ALL_EXCEPT -> "all servers except " + members.get(0);
        };
    }
}
