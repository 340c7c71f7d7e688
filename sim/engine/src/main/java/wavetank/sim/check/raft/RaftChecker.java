package wavetank.sim.check.raft;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftView;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;
import wavetank.sim.check.Waiver;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.raft.StorageLoss;

/**
 * An observer that checks the Raft safety invariants (S1 to S10) and leader stability (L4) whenever a group member
 * changes state.
 */
public final class RaftChecker implements ClusterObserver {
    private final CheckerConfig config;
    private final Consumer<Violation> sink;

    /** Checkers by group name; never iterated. */
    private final Map<String, GroupChecker> groups = new HashMap<>();

    public RaftChecker(CheckerConfig config, Consumer<Violation> sink) {
        this.config = config;
        this.sink = sink;
    }

    /**
     * Creates a checker for all invariants at every event, for servers {@code n1}, {@code n2}, … of the default
     * version.
     */
    public RaftChecker(int servers, Consumer<Violation> sink) {
        this(CheckerConfig.all(defaultServerNames(servers), RaftProfile.V2_14_5), sink);
    }

    private static List<String> defaultServerNames(int servers) {
        return IntStream.rangeClosed(1, servers).mapToObj(i -> "n" + i).toList();
    }

    /**
     * Returns whether the simulator must not skip heartbeats. When only every Nth event is checked, skipping them would
     * change which events are sampled.
     */
    @Override
    public boolean observesHeartbeats() {
        return config.checkInterval() > 1;
    }

    @Override
    public void afterStep(long now, String group, RaftView view) {
        checkerFor(group).check(now, view);
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        if (leader) {
            checkerFor(group).onLeaderElected(now, server);
        } else {
            checkerFor(group).onLeaderLost(now);
        }
    }

    @Override
    public void onStorageDeleted(String group, int server) {
        GroupChecker checker = checkerFor(group);
        checker.onStateDeleted(server);
        if (checker.isDeleted()) {
            groups.remove(group);
        }
    }

    @Override
    public void onStorageLoss(String group, int server, StorageLoss loss) {
        checkerFor(group).onDataLoss(server, loss);
    }

    /** For the rest of the run, reports the group's violations that this waiver covers as known NATS anomalies. */
    public void grantWaiver(String group, Waiver waiver) {
        checkerFor(group).grantWaiver(waiver);
    }

    /** Enables or disables the waiver for a stale read that was served by the leader of the given term. */
    public void setStaleLeaderReadWaiver(String group, long term, boolean enabled) {
        checkerFor(group).setStaleLeaderReadWaiver(term, enabled);
    }

    /** Returns the severity that a violation of the invariant currently has in the group. */
    public Severity severity(String group, Invariant invariant) {
        return checkerFor(group).severity(invariant);
    }

    private GroupChecker checkerFor(String group) {
        GroupChecker checker = groups.get(group);
        if (checker == null) {
            checker = new GroupChecker(group, config, sink);
            groups.put(group, checker);
        }
        return checker;
    }
}
