package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.assertj.core.api.AbstractAssert;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.export.CheckLog;
import wavetank.sim.harness.invariant.ConvergenceStatus;
import wavetank.sim.model.Condition;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;

/**
 * Assertions on the leader, the replicas and the placement of a stream, a consumer or the meta group. They never change
 * the cluster. Obtain an instance from {@link ClusterAssertions#assertThat(GroupHandle)}.
 *
 * <p>A <em>leader</em> is one that can commit, as in {@link GroupHandle#leader()}. The <em>replicas</em> are the servers
 * to which the group is assigned, whether they are running or not. During a move, they include both the old and the new
 * servers. An assertion on the replicas fails if the group does not exist or no running server knows it.
 *
 * @param <S> the type that the assertions return, for chaining
 * @param <A> the type of the handle
 */
public class GroupAssert<S extends GroupAssert<S, A>, A extends GroupHandle> extends AbstractAssert<S, A> {
    /**
     * Creates the assertions. AssertJ's soft assertions need this constructor; tests call
     * {@link ClusterAssertions#assertThat(GroupHandle)}.
     *
     * @param actual the group
     */
    public GroupAssert(A actual) {
        super(actual, GroupAssert.class);
    }

    // ---- leadership

    /**
     * Verifies that the group has a leader that can commit.
     *
     * @return this assertion object
     * @throws AssertionError if it has none
     */
    public S hasLeader() {
        if (!checks().condition(new Condition.CanCommit(group()), leader().isPresent())) {
            throw leaderFailure("to have a leader");
        }
        return myself;
    }

    /**
     * Verifies that a particular server leads the group and can commit.
     *
     * @param server the name of the server
     * @return this assertion object
     * @throws AssertionError if the group has another leader or none
     * @throws IllegalArgumentException if the cluster has no such server
     */
    public S hasLeader(String server) {
        if (!leader().equals(Optional.of(requireServer(server)))) {
            logWrongLeader(new ServerSelector.Server(server));
            throw leaderFailure("to be led by " + server);
        }
        return myself;
    }

    /**
     * Verifies that the group has a leader, and that it is not a particular server, such as the previous leader.
     *
     * @param server the name of the server
     * @return this assertion object
     * @throws AssertionError if that server is the leader, or if there is no leader
     * @throws IllegalArgumentException if the cluster has no such server
     */
    public S hasLeaderOtherThan(String server) {
        requireServer(server);
        if (leader().orElse(server).equals(server)) {
            logWrongLeader(new ServerSelector.AllBut(new ServerSelector.Server(server)));
            throw leaderFailure("to have a leader other than " + server);
        }
        return myself;
    }

    /**
     * Verifies that no leader can commit. A leader that has lost its quorum but has not noticed yet does not count.
     *
     * @return this assertion object
     * @throws AssertionError if the group has a leader
     */
    public S hasNoLeader() {
        if (!checks().condition(new Condition.CannotCommit(group()), leader().isEmpty())) {
            throw leaderFailure("to have no leader");
        }
        return myself;
    }

    private void logWrongLeader(ServerSelector wanted) {
        checks().conditionIfFalse(new Condition.And(
                List.of(new Condition.CanCommit(group()), new Condition.LeaderIs(group(), wanted))));
    }

    private Optional<String> leader() {
        return harness().inspector().committingLeader(group()).map(SimServer::name);
    }

    private AssertionError leaderFailure(String expected) {
        return report(
                expected, leader().map(name -> "its leader is " + name + ".").orElse(describeNoLeader()));
    }

    /**
     * Verifies that the group has converged. The assertion does not wait; call {@link Cluster#healAndSettle()} first.
     *
     * <p>A group has converged if it has a leader that can commit, and each other replica is running, can reach the
     * leader and has all committed entries. A stream must also not be moving, and its replicas must store the same
     * messages, except for the newest ones, of whose commit a follower learns with the next heartbeat. Replicas on
     * servers that were removed from the cluster are ignored.
     *
     * @return this assertion object
     * @throws AssertionError if the group has not converged; the message gives the reasons
     */
    public S hasConverged() {
        List<String> reasons = ConvergenceStatus.problems(harness().context(), group()).stream()
                .map(ConvergenceStatus.Problem::reason)
                .toList();
        if (!checks().condition(new Condition.HasConverged(group()), reasons.isEmpty())) {
            throw report("to have converged", "it has not:" + FailureReport.lines(reasons));
        }
        return myself;
    }

    // ---- placement

    /**
     * Verifies the number of servers to which the group is assigned. It can differ from the configured replica count
     * after a peer removal and during a move.
     *
     * @param count the expected number, at least 1
     * @return this assertion object
     * @throws AssertionError if the number differs
     * @throws IllegalArgumentException if {@code count} is less than 1
     */
    public S hasReplicas(int count) {
        Arguments.requireAtLeast(count, 1, "count");
        String expected = "to have " + FailureReport.count(count, "replica");
        List<String> servers = names(replicas(expected));
        if (servers.size() != count) {
            if (count <= ClusterTopology.MAX_REPLICAS) {
                checks().conditionIfFalse(new Condition.HasReplicas(group(), count));
            }
            throw report(expected, "it has " + servers.size() + ", on " + servers + ".");
        }
        return myself;
    }

    /**
     * Verifies that the replicas are on exactly these servers.
     *
     * @param servers the server names, in any order
     * @return this assertion object
     * @throws AssertionError if the replicas are on other servers
     * @throws IllegalArgumentException if no server is given, or if the cluster has no such server
     */
    public S isPlacedOn(String... servers) {
        List<String> wanted = requireServers(servers);
        String expected = "to be placed on " + wanted;
        List<String> placedOn = names(replicas(expected));
        if (!placedOn.equals(wanted)) {
            throw report(expected, "it is on " + placedOn + ".");
        }
        return myself;
    }

    /**
     * Verifies that none of these servers has a replica.
     *
     * @param servers the server names
     * @return this assertion object
     * @throws AssertionError if one of them has a replica
     * @throws IllegalArgumentException if no server is given, or if the cluster has no such server
     */
    public S isNotPlacedOn(String... servers) {
        List<String> unwanted = requireServers(servers);
        String expected = "not to be placed on " + (unwanted.size() == 1 ? unwanted.get(0) : "any of " + unwanted);
        List<String> placedOn = names(replicas(expected));
        if (placedOn.stream().anyMatch(unwanted::contains)) {
            throw report(expected, "it is on " + placedOn + ".");
        }
        return myself;
    }

    /**
     * Verifies that all replicas are in one particular cluster of a supercluster.
     *
     * @param cluster the name of the cluster
     * @return this assertion object
     * @throws AssertionError if a replica is in another cluster
     * @throws IllegalArgumentException if there is no such cluster
     */
    public S isPlacedInCluster(String cluster) {
        objects.assertNotNull(info, actual);
        actual.driver().catalog().requireCluster(cluster);
        String expected = "to be placed in cluster " + cluster;
        List<String> misplaced = replicas(expected).stream()
                .filter(server -> !server.cluster().equals(cluster))
                .map(server -> server.name() + " is in " + server.cluster())
                .toList();
        if (!misplaced.isEmpty()) {
            throw report(expected, String.join(", ", misplaced) + ".");
        }
        return myself;
    }

    /**
     * Verifies that the server of every replica has a tag. Tags are compared without regard to case, as in NATS.
     *
     * @param tag the tag, such as {@code ssd} or {@code az:1}
     * @return this assertion object
     * @throws AssertionError if a replica is on a server without the tag
     * @throws IllegalArgumentException if no server of the cluster has the tag
     */
    public S isPlacedOnServersTagged(String tag) {
        requireNonNull(tag, "tag");
        List<String> tags = allTags();
        Arguments.requireKnown(
                tags.stream().filter(tag::equalsIgnoreCase).findFirst().orElse(tag), tags, "tag");
        String expected = "to be placed on servers tagged " + tag;
        List<String> untagged = names(replicas(expected).stream()
                .filter(server -> server.spec().tags().stream().noneMatch(tag::equalsIgnoreCase))
                .toList());
        if (!untagged.isEmpty()) {
            throw report(expected, "the tag is missing on " + untagged + ".");
        }
        return myself;
    }

    /**
     * Verifies that the server of every replica has a tag with a prefix, and that no two of these tags are equal. This is
     * the rule that the server option {@code unique_tag} enforces. For example, {@code isSpreadAcross("az:")} verifies
     * that each replica is in its own availability zone.
     *
     * @param tagPrefix the prefix, compared without regard to case; a server's first tag with the prefix counts
     * @return this assertion object
     * @throws AssertionError if two replicas share a tag, or if a replica's server has no such tag
     * @throws IllegalArgumentException if no server of the cluster has a tag with the prefix
     */
    public S isSpreadAcross(String tagPrefix) {
        Arguments.requireWord(tagPrefix, "tagPrefix");
        List<String> tags = allTags();
        if (firstWithPrefix(tags, tagPrefix).isEmpty()) {
            throw new IllegalArgumentException("no tag starts with '" + tagPrefix + "': "
                    + (tags.isEmpty() ? "the servers have no tags" : "the tags are " + String.join(", ", tags)));
        }
        String expected = "to have a different '" + tagPrefix + "' tag for each replica";
        List<String> problems = new ArrayList<>();
        SortedMap<String, List<String>> serversByTag = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (SimServer server : replicas(expected)) {
            firstWithPrefix(server.spec().tags(), tagPrefix)
                    .ifPresentOrElse(
                            tag -> serversByTag
                                    .computeIfAbsent(tag, key -> new ArrayList<>())
                                    .add(server.name()),
                            () -> problems.add(server.name() + " has none"));
        }
        serversByTag.forEach((tag, servers) -> {
            if (servers.size() > 1) {
                problems.add(servers + " share " + tag);
            }
        });
        if (!problems.isEmpty()) {
            throw report(expected, String.join(", and ", problems) + ".");
        }
        return myself;
    }

    private static Optional<String> firstWithPrefix(List<String> tags, String prefix) {
        return tags.stream()
                .filter(tag -> tag.regionMatches(true, 0, prefix, 0, prefix.length()))
                .findFirst();
    }

    /** Returns the assigned servers, and fails if they are not known, so that no assertion passes on an empty list. */
    private List<SimServer> replicas(String expected) {
        List<SimServer> peers = harness().inspector().peers(group());
        if (peers.isEmpty()) {
            throw report(expected, describeNoLeader());
        }
        return peers;
    }

    private static List<String> names(List<SimServer> servers) {
        return servers.stream().map(SimServer::name).sorted().toList();
    }

    private List<SimServer> allServers() {
        return harness().cluster().servers();
    }

    private List<String> allTags() {
        return allServers().stream()
                .flatMap(server -> server.spec().tags().stream())
                .distinct()
                .toList();
    }

    private String requireServer(String server) {
        return Arguments.requireKnown(server, harness().cluster().serverNames(), "server");
    }

    private List<String> requireServers(String[] servers) {
        List<String> sorted = Arguments.sortedNames(servers, "servers");
        Arguments.requireAtLeast(sorted.size(), 1, "the number of servers");
        sorted.forEach(this::requireServer);
        return sorted;
    }

    // ---- shared with the subclasses

    final ClusterHarness harness() {
        objects.assertNotNull(info, actual);
        return actual.driver().harness();
    }

    final CheckLog checks() {
        objects.assertNotNull(info, actual);
        return actual.driver().checks();
    }

    final GroupRef group() {
        objects.assertNotNull(info, actual);
        return actual.group();
    }

    /** Returns the end of a sentence that says why the group has no leader. */
    final String describeNoLeader() {
        if (PeerTable.isDeleted(harness().inspector(), group())) {
            return "it does not exist.";
        }
        return harness().inspector().peers(group()).isEmpty() ? "no running server knows it." : "no leader can commit.";
    }

    /** Returns the error "Expected GROUP {@code expected}, but {@code found}". */
    final AssertionError report(String expected, String found) {
        String summary = "Expected " + PeerTable.name(group()) + " " + expected + ", but " + found;
        List<GroupRef> groups = new ArrayList<>(List.of(group()));
        if (group() instanceof GroupRef.Consumer consumer) {
            groups.add(new GroupRef.Stream(consumer.stream()));
        }
        return failure("%s", actual.driver().describeFailure(summary, groups));
    }
}
