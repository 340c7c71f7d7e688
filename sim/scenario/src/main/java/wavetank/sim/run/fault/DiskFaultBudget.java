package wavetank.sim.run.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.context.RunContext;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.FaultOptions.FileKind;
import wavetank.sim.scenario.GroupRef;
import wavetank.sim.scenario.topology.DiskSpec.Budget;

/**
 * How much damage disks may take. With {@link Budget#RECOVERABLE}, each group keeps a majority of peers whose files are as they should be: a server whose disk was hit counts
 * as one that is not until it has been started again and has all that it lacked.
 */
public final class DiskFaultBudget {
    private final RunContext context;
    private Budget budget;

    /** Servers whose disks were hit, by number, and in which of its runs each was; never whole again: {@link Integer#MAX_VALUE}. */
    private final SortedMap<Integer, Integer> damagedInRun = new TreeMap<>();

    DiskFaultBudget(RunContext context) {
        this.context = context;
        this.budget = context.scenario().disk().budget();
    }

    public void set(Budget newBudget) {
        budget = newBudget;
    }

    /** Whether damage to these servers would go too far; else it is counted. */
    boolean rejects(Action.DiskFault damage, List<SimServer> servers) {
        damagedInRun
                .entrySet()
                .removeIf(entry -> hasRecovered(context.cluster().servers().get(entry.getKey()), entry.getValue()));
        if (budget == Budget.RECOVERABLE && !leavesIntactMajority(servers)) {
            return true;
        }
        boolean permanent = damage.file() == FileKind.MESSAGE_BLOCKS;
        servers.forEach(s -> damagedInRun.put(
                s.index(), permanent && !s.profile().discardsCorruptReplicas() ? Integer.MAX_VALUE : s.startCount()));
        return false;
    }

    private boolean hasRecovered(SimServer server, int run) {
        return server.startCount() > run && context.cluster().diskFaults().isFullyRecovered(server);
    }

    private boolean leavesIntactMajority(List<SimServer> newlyDamaged) {
        for (GroupRef group : context.inspector().allGroups()) {
            List<SimServer> peers = new ArrayList<>(
                    group instanceof GroupRef.Meta
                            ? context.cluster().servers()
                            : context.inspector().peers(group));
            int peerCount = peers.size();
            peers.removeIf(peer -> newlyDamaged.contains(peer) || damagedInRun.containsKey(peer.index()));
            if (2 * peers.size() <= peerCount) {
                return false;
            }
        }
        return true;
    }
}
