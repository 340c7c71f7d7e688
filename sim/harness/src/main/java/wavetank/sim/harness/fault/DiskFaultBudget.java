package wavetank.sim.harness.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.topology.DiskSpec.Budget;

/**
 * Limits the file corruption that faults can inject.
 *
 * <p>With {@link Budget#RECOVERABLE}, every group keeps a majority of peers with intact files. A server counts as
 * damaged until it has restarted and recovered the data that it lost.
 */
public final class DiskFaultBudget {
    private final RunContext context;
    private Budget budget;

    /**
     * Maps the index of each damaged server to its incarnation (number of starts) at the time of the damage, or to
     * {@link Integer#MAX_VALUE} if it never recovers.
     */
    private final SortedMap<Integer, Integer> damagedAtIncarnation = new TreeMap<>();

    DiskFaultBudget(RunContext context) {
        this.context = context;
        this.budget = context.scenario().disk().budget();
    }

    public void set(Budget newBudget) {
        budget = newBudget;
    }

    /** Returns whether damaging these servers would exceed the budget. If not, records them as damaged. */
    boolean rejectOrRecordDamage(Action.DiskFault diskFault, List<SimServer> servers) {
        damagedAtIncarnation
                .entrySet()
                .removeIf(entry -> hasRecovered(context.cluster().servers().get(entry.getKey()), entry.getValue()));
        if (budget == Budget.RECOVERABLE && !leavesIntactMajority(servers)) {
            return true;
        }
        boolean permanent = diskFault.file() == FileKind.MESSAGE_BLOCKS;
        servers.forEach(s -> damagedAtIncarnation.put(
                s.index(), permanent && !s.profile().discardsCorruptReplicas() ? Integer.MAX_VALUE : s.incarnation()));
        return false;
    }

    private boolean hasRecovered(SimServer server, int damagedIncarnation) {
        return server.incarnation() > damagedIncarnation
                && context.cluster().diskFaults().isFullyRecovered(server);
    }

    private boolean leavesIntactMajority(List<SimServer> newlyDamaged) {
        for (GroupRef group : context.inspector().allGroups()) {
            List<SimServer> peers = new ArrayList<>(
                    group instanceof GroupRef.Meta
                            ? context.cluster().servers()
                            : context.inspector().peers(group));
            int peerCount = peers.size();
            peers.removeIf(peer -> newlyDamaged.contains(peer) || damagedAtIncarnation.containsKey(peer.index()));
            if (2 * peers.size() <= peerCount) {
                return false;
            }
        }
        return true;
    }
}
