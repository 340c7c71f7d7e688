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

/** Holds the rules of RAFT against every member of every group that moves (rows S1 to S10 and L4 of the fault model). */
public final class RaftChecker implements ClusterObserver {
    private final CheckerConfig config;
    private final Consumer<Violation> sink;

    /** Looked up by name only. */
    private final Map<String, GroupChecker> groups = new HashMap<>();

    public RaftChecker(CheckerConfig config, Consumer<Violation> sink) {
        this.config = config;
        this.sink = sink;
    }

    /** All rules, at every event, over servers {@code n1}, {@code n2} and so on of the default version. */
    public RaftChecker(int servers, Consumer<Violation> sink) {
        this(CheckerConfig.all(defaultServerNames(servers), RaftProfile.V2_14_5), sink);
    }

    private static List<String> defaultServerNames(int servers) {
        return IntStream.rangeClosed(1, servers).mapToObj(i -> "n" + i).toList();
    }

    /** A look at each event finds nothing in one that changes nothing; of looks that are taken now and then, none may be left out. */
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

    /** The log of that stream's group has something that excuses it: the order to delete a message that was not there, or one that halts it. */
    public void grantWaiver(String group, Waiver waiver) {
        checkerFor(group).grantWaiver(waiver);
    }

    /** Whether what is looked at just now was read from a leader of that term: another one may lead in its place by now. */
    public void setReadTerm(String group, long term, boolean isRead) {
        checkerFor(group).setReadTerm(term, isRead);
    }

    /** What it means for that group to break that rule now. */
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
