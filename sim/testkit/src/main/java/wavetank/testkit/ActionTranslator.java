package wavetank.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.Placement;
import wavetank.core.meta.StreamAssignment;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.fault.FaultInjector.NotApplicableException;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;

/** Translates a {@link ClusterAction} to the harness action that it means in the current state of a cluster. */
final class ActionTranslator {
    /** Creates the harness action for one {@link ClusterAction}, without changing the cluster. */
    interface Translation {
        Action apply(ActionTranslator translator) throws NotApplicableException;
    }

    private final ClusterDriver driver;
    private final ClusterInspector inspector;
    private final TargetResolver targets;

    ActionTranslator(ClusterDriver driver) {
        this.driver = driver;
        this.inspector = driver.inspector();
        this.targets = new TargetResolver(driver);
    }

    ServerSelector servers(Target target) throws NotApplicableException {
        return target.kind() == Target.Kind.ALL ? new ServerSelector.All() : selector(targets.servers(target));
    }

    GroupRef group(GroupTarget target) throws NotApplicableException {
        return targets.group(target);
    }

    /** Returns the servers on one side of a partition. */
    ServerSelector side(Target target) throws NotApplicableException {
        return sides(List.of(target)).get(0);
    }

    /** Returns disjoint, non-empty sides that separate at least two servers. */
    List<ServerSelector> sides(List<Target> sides) throws NotApplicableException {
        List<SimServer> rest = new ArrayList<>(targets.allServers());
        List<ServerSelector> selectors = new ArrayList<>();
        for (Target side : sides) {
            List<SimServer> servers =
                    targets.select(side).stream().filter(rest::contains).toList();
            if (!servers.isEmpty()) {
                rest.removeAll(servers);
                selectors.add(selector(servers));
            }
        }
        if (selectors.size() + (rest.isEmpty() ? 0 : 1) < 2) {
            throw new NotApplicableException("all servers would be on the same side");
        }
        return selectors;
    }

    Action cutGateway(Target first, Target second, Direction direction) throws NotApplicableException {
        String from = clusterOf(first);
        String to = clusterOf(second);
        if (from.equals(to)) {
            throw new NotApplicableException("both ends are in the same cluster");
        }
        return new Action.CutGateway(from, to, direction);
    }

    Action scale(GroupTarget target, int replicas) throws NotApplicableException {
        StreamAssignment stream = assignment(target);
        if (target.kind() == GroupTarget.Kind.NAMED_STREAM) {
            driver.catalog().requireReplicas(replicas, stream.config().placement());
        }
        int servers = targets.inCluster(clusterOf(Target.replicasOf(target))).size();
        if (replicas > servers) {
            throw new NotApplicableException("the stream's cluster has too few servers (" + servers + ")");
        }
        return new ClientAction.ScaleStream(inspector.reference(stream), replicas);
    }

    Action move(GroupTarget target, Placement placement) throws NotApplicableException {
        driver.catalog().requirePlacement(placement);
        StreamAssignment stream = assignment(target);
        return new ClientAction.UpdateStream(
                stream.account(),
                stream.config().toBuilder().placement(placement).build());
    }

    Action moveToClusterOf(GroupTarget stream, Target destination) throws NotApplicableException {
        String cluster = clusterOf(destination);
        if (cluster.equals(clusterOf(Target.replicasOf(stream)))) {
            throw new NotApplicableException("the stream is already in that cluster");
        }
        return move(stream, new Placement(cluster, List.of(), ""));
    }

    Action removePeer(GroupTarget stream, Target peer) throws NotApplicableException {
        List<SimServer> selected = targets.servers(peer);
        List<SimServer> replicas = targets.servers(Target.replicasOf(stream));
        SimServer server = selected.stream()
                .filter(replicas::contains)
                .findFirst()
                .orElseThrow(() -> new NotApplicableException(
                        "the replicas are on " + selector(replicas).text()));
        return new ClientAction.RemovePeer(group(stream).text(), selector(List.of(server)));
    }

    Action removeServer(Target target) throws NotApplicableException {
        List<SimServer> server = targets.servers(target).subList(0, 1);
        if (targets.allServers().size() == 1) {
            throw new NotApplicableException("a standalone server has no meta group");
        }
        return new ClientAction.RemoveServer(selector(server));
    }

    Action addServer(Target target, List<String> tags) throws NotApplicableException {
        String cluster = clusterOf(target);
        String suffix = "-" + cluster.toLowerCase(Locale.ROOT);
        if (!targets.inCluster(cluster).get(0).name().endsWith(suffix)) {
            suffix = "";
        }
        int number = 1;
        while (driver.harness().cluster().server("n" + number + suffix) != null) {
            number++;
        }
        return new Action.AddServer("n" + number + suffix, Optional.of(cluster), tags);
    }

    Action publish(GroupTarget target) throws NotApplicableException {
        StreamAssignment stream = assignment(target);
        if (stream.config().subjects().isEmpty()) {
            throw new NotApplicableException("the stream captures no subject");
        }
        return new ClientAction.Publish(
                stream.account(),
                Arguments.literalSubject(stream.config().subjects().get(0)),
                Headers.NONE,
                Payload.of("sent at " + driver.harness().context().time() + "us"),
                Optional.empty(),
                ClientAction.DEFAULT_TIMEOUT_MICROS);
    }

    private StreamAssignment assignment(GroupTarget stream) throws NotApplicableException {
        return inspector.stream(group(stream).text())
                .orElseThrow(() -> new NotApplicableException("no running server knows the stream"));
    }

    private String clusterOf(Target target) throws NotApplicableException {
        return targets.servers(target).get(0).cluster();
    }

    private static ServerSelector selector(List<SimServer> servers) {
        List<ServerSelector> names = servers.stream()
                .<ServerSelector>map(server -> new ServerSelector.Server(server.name()))
                .toList();
        return names.size() == 1 ? names.get(0) : new ServerSelector.Union(names);
    }
}
