package wavetank.testkit;

import java.util.List;
import wavetank.core.api.common.Placement;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;

/** Performs one {@link ClusterAction} on a cluster. */
interface ActionExecution {
    void inject(Action action);

    ServerSelector servers(Target target);

    ServerSelector properSubset(Target target);

    List<ServerSelector> sides(List<Target> sides);

    GroupRef group(GroupTarget group);

    void cutGateway(Target first, Target second, Direction direction);

    void scale(GroupTarget stream, int replicas);

    void move(GroupTarget stream, Placement placement);

    void moveToClusterOf(GroupTarget stream, Target destination);

    void removePeer(GroupTarget stream, Target peer);

    void removeServer(Target server);

    void addServer(Target cluster, List<String> tags);

    void publish(GroupTarget stream);
}
