package wavetank.sim.cluster;

import java.util.List;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.cluster.raft.GroupMember;

/** Faults that single members of RAFT groups have, as the server's own tests cause them. */
public final class MetaGroupFaults {
    public static final String META = "_meta_";

    private final SimCluster cluster;

    public MetaGroupFaults(SimCluster cluster) {
        this.cluster = cluster;
    }

    private List<GroupMember> metaMembers(SimServer server) {
        return cluster.runtime().membersOf(server.index()).stream()
                .filter(member -> member.group().equals(META))
                .toList();
    }

    /** The server stores and acknowledges what the meta group decides, and does not carry it out, until it is told to go on. */
    public void pauseApplies(SimServer server, boolean paused) {
        for (GroupMember member : metaMembers(server)) {
            CrashPoints.runCrashable(paused ? member::pauseApply : member::resumeApply);
        }
    }

    /** The server's member of the meta group never stands for election; if it leads, it hands over. */
    public void setObserver(SimServer server, boolean observer) {
        for (GroupMember member : metaMembers(server)) {
            CrashPoints.runCrashable(() -> setObserver(member, observer));
        }
    }

    private static void setObserver(GroupMember member, boolean observer) {
        member.setObserver(observer);
        if (observer && member.view().isLeader()) {
            member.stepDown(-1, -1L);
        }
    }

    /** The directory of the meta group is deleted on a server that does not run; streams and consumers stay. */
    public void wipeMeta(SimServer server) {
        assert !server.isRunning() : server.name() + " runs";
        cluster.runtime().wipe(server, META);
    }
}
