package wavetank.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.fault.FaultInjector.NotApplicableException;
import wavetank.sim.model.GroupRef;

/**
 * Resolves targets against the current state of a cluster. It draws no random numbers, so the recorded actions name
 * their servers and replay exactly. An unknown name causes an {@link IllegalArgumentException}.
 */
final class TargetResolver {
    private final ClusterCatalog catalog;
    private final ClusterInspector inspector;
    private final List<String> accounts;
    private final List<SimServer> all;

    TargetResolver(ClusterDriver driver) {
        this.catalog = driver.catalog();
        this.inspector = driver.inspector();
        this.accounts = List.copyOf(driver.harness().cluster().accounts().keySet());
        this.all = List.copyOf(driver.harness().cluster().servers());
    }

    List<SimServer> allServers() {
        return all;
    }

    /** Returns the selected servers, of which there is at least one. */
    List<SimServer> servers(Target target) throws NotApplicableException {
        List<SimServer> servers = select(target);
        if (servers.isEmpty()) {
            throw new NotApplicableException("no server matches '" + target + "'");
        }
        return servers;
    }

    GroupRef group(GroupTarget target) throws NotApplicableException {
        List<GroupRef> groups = groups(target);
        if (groups.isEmpty()) {
            throw new NotApplicableException("there is no " + (target.isStream() ? "stream" : "consumer"));
        }
        return groups.get(0);
    }

    /** Checks the names in an action's argument if it is a target. */
    void requireKnownNames(Object argument) {
        if (argument instanceof Target target) {
            select(target);
        } else if (argument instanceof GroupTarget group) {
            groups(group);
        }
    }

    /** Returns the selected servers, which may be none. */
    List<SimServer> select(Target target) {
        return switch (target.kind()) {
            case NAMED_SERVER -> List.of(catalog.server(target.name()));
            case INDEXED_SERVER -> nth(all, target.index());
            case ALL -> all;
            case MINORITY -> consecutive(target.index(), (all.size() - 1) / 2);
            case MAJORITY -> consecutive(target.index(), all.size() / 2 + 1);
            case NAMED_CLUSTER -> inCluster(catalog.requireCluster(target.name()));
            case INDEXED_CLUSTER ->
                inCluster(nth(clusterNames(), target.index()).get(0));
            case TAGGED -> tagged(target.name());
            case LEADER -> leader(target.group());
            case FOLLOWER -> nth(followers(target.group()), target.index());
            case FOLLOWERS -> followers(target.group());
            case REPLICA -> nth(replicas(target.group()), target.index());
            case REPLICAS -> replicas(target.group());
            case UNION ->
                target.members().stream()
                        .flatMap(member -> select(member).stream())
                        .distinct()
                        .toList();
            case ALL_EXCEPT -> where(Predicate.not(select(target.members().get(0))::contains));
        };
    }

    List<SimServer> inCluster(String cluster) {
        return where(server -> server.cluster().equals(cluster));
    }

    private List<String> clusterNames() {
        return all.stream().map(SimServer::cluster).distinct().toList();
    }

    private List<SimServer> consecutive(int first, int count) {
        return IntStream.range(0, count)
                .mapToObj(offset -> all.get((first % all.size() + offset) % all.size()))
                .toList();
    }

    private List<SimServer> tagged(String tag) {
        SortedSet<String> tags = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        all.forEach(server -> tags.addAll(server.spec().tags()));
        Arguments.requireKnown(tag, tags, "tag");
        return where(server -> server.spec().tags().stream().anyMatch(tag::equalsIgnoreCase));
    }

    private List<SimServer> leader(GroupTarget target) {
        return groups(target).stream()
                .flatMap(group -> inspector.leader(group).stream())
                .toList();
    }

    private List<SimServer> followers(GroupTarget target) {
        List<SimServer> leader = leader(target);
        return replicas(target).stream().filter(Predicate.not(leader::contains)).toList();
    }

    private List<SimServer> replicas(GroupTarget target) {
        List<GroupRef> group = groups(target);
        return group.isEmpty() ? List.of() : where(inspector.peers(group.get(0))::contains);
    }

    /** Returns the group, or none if the target is an index and the cluster has no group of its kind. */
    private List<GroupRef> groups(GroupTarget target) {
        return switch (target.kind()) {
            case META -> List.of(new GroupRef.Meta());
            case NAMED_STREAM -> List.of(new GroupRef.Stream(requireStream(target)));
            case INDEXED_STREAM ->
                nth(streams().stream().<GroupRef>map(GroupRef.Stream::new).toList(), target.index());
            case NAMED_CONSUMER -> {
                String stream = requireStream(target);
                Arguments.requireKnown(target.consumerName(), consumersOf(stream), "consumer");
                yield List.of(new GroupRef.Consumer(stream, target.consumerName()));
            }
            case INDEXED_CONSUMER -> nth(consumers(), target.index());
        };
    }

    private String requireStream(GroupTarget target) {
        String name = target.streamName();
        String shortest = inspector.reference(inspector.account(name), GroupRef.streamName(name));
        return Arguments.requireKnown(shortest, streams(), "stream");
    }

    /** Returns the references to the streams of all accounts, in alphabetical order. */
    private SortedSet<String> streams() {
        SortedSet<String> streams = new TreeSet<>();
        for (String account : accounts) {
            catalog.streams(account).forEach(name -> streams.add(inspector.reference(account, name)));
        }
        return streams;
    }

    private List<GroupRef> consumers() {
        List<GroupRef> consumers = new ArrayList<>();
        for (String stream : streams()) {
            consumersOf(stream).forEach(name -> consumers.add(new GroupRef.Consumer(stream, name)));
        }
        return consumers;
    }

    private List<String> consumersOf(String stream) {
        return catalog.consumers(inspector.account(stream), GroupRef.streamName(stream));
    }

    private List<SimServer> where(Predicate<SimServer> condition) {
        return all.stream().filter(condition).toList();
    }

    private static <T> List<T> nth(List<T> candidates, int index) {
        return candidates.isEmpty() ? List.of() : List.of(candidates.get(index % candidates.size()));
    }
}
