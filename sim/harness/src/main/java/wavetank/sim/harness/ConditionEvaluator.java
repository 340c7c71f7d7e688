package wavetank.sim.harness;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.harness.invariant.ConvergenceStatus;
import wavetank.sim.harness.workload.WorkloadManager;
import wavetank.sim.model.Condition;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;

/** Evaluates scenario conditions, such as {@code ORDERS has a leader}, against the current state of the cluster. */
public final class ConditionEvaluator {
    private final RunContext context;
    private final SelectorResolver selectors;
    private final WorkloadManager workloads;

    /**
     * Leader of each group at the start of the timeline, or when the group's most recent {@code leader changed}
     * condition was met.
     */
    private final SortedMap<String, Optional<SimServer>> baselineLeaders = new TreeMap<>();

    public ConditionEvaluator(RunContext context, SelectorResolver selectors, WorkloadManager workloads) {
        this.context = context;
        this.selectors = selectors;
        this.workloads = workloads;
    }

    /** Records the leader of each group at the start of the timeline. */
    public void recordInitialLeaders() {
        for (GroupRef group : context.inspector().allGroups()) {
            baselineLeaders.put(group.text(), context.inspector().leader(group));
        }
    }

    public boolean holds(Condition condition) {
        ClusterInspector inspector = context.inspector();
        if (condition instanceof Condition.And and) {
            return and.parts().stream().allMatch(this::holds);
        } else if (condition instanceof Condition.HasLeader has) {
            return inspector.leader(has.group()).isPresent();
        } else if (condition instanceof Condition.HasNoLeader none) {
            return inspector.leader(none.group()).isEmpty();
        } else if (condition instanceof Condition.CanCommit can) {
            return inspector.committingLeader(can.group()).isPresent();
        } else if (condition instanceof Condition.CannotCommit cannot) {
            return inspector.committingLeader(cannot.group()).isEmpty();
        } else if (condition instanceof Condition.HasConverged || condition instanceof Condition.AllConverged) {
            return convergenceProblems(condition).isEmpty();
        } else if (condition instanceof Condition.LeaderIs leaderIs) {
            List<SimServer> candidates = selectors.resolve(leaderIs.server());
            return inspector.leader(leaderIs.group()).map(candidates::contains).orElse(false);
        } else if (condition instanceof Condition.LeaderChanged changed) {
            return hasLeaderChanged(changed.group());
        } else if (condition instanceof Condition.IsCurrent current) {
            return inspector.isCurrent(current.group());
        } else if (condition instanceof Condition.ReplicaLags lags) {
            return resolveFirst(lags.server())
                    .map(s -> inspector.lag(lags.group(), s) >= lags.entries())
                    .orElse(false);
        } else if (condition instanceof Condition.HasReplicas has) {
            return inspector.hasReplicas(has.group(), has.count());
        } else if (condition instanceof Condition.HoldsReplicas holds) {
            return selectors.resolve(holds.servers()).stream()
                    .allMatch(s -> inspector.replicaCountOn(s) == holds.count());
        } else if (condition instanceof Condition.IsOnline online) {
            return selectors.resolve(online.servers()).stream().noneMatch(inspector::isOffline);
        } else if (condition instanceof Condition.IsOffline offline) {
            return resolveFirst(offline.server()).map(inspector::isOffline).orElse(false);
        } else if (condition instanceof Condition.HasMessages messages) {
            return inspector.messageCount(messages.stream()) >= messages.atLeast();
        }
        return workloads.isDone();
    }

    /** Returns the reasons why a condition about convergence is false; empty for any other condition. */
    public List<ConvergenceStatus.Problem> convergenceProblems(Condition condition) {
        if (condition instanceof Condition.HasConverged converged) {
            return ConvergenceStatus.problems(context, converged.group());
        }
        return condition instanceof Condition.AllConverged ? ConvergenceStatus.problems(context) : List.of();
    }

    private Optional<SimServer> resolveFirst(ServerSelector selector) {
        return selectors.resolve(selector).stream().findFirst();
    }

    private boolean hasLeaderChanged(GroupRef group) {
        Optional<SimServer> leader = context.inspector().leader(group);
        Optional<SimServer> baseline = baselineLeaders.getOrDefault(group.text(), Optional.empty());
        return leader.isPresent() && !leader.equals(baseline);
    }

    /** Notes that a timeline condition was met. A later {@code leader changed} compares against the current leader. */
    public void markMet(Condition condition) {
        if (condition instanceof Condition.And and) {
            and.parts().forEach(this::markMet);
        } else if (condition instanceof Condition.LeaderChanged changed) {
            baselineLeaders.put(changed.group().text(), context.inspector().leader(changed.group()));
        }
    }
}
