package wavetank.sim.cluster;

import java.util.List;
import wavetank.core.server.meta.MetaGroup;
import wavetank.sim.cluster.host.CrashSignal;
import wavetank.sim.cluster.raft.GroupMember;

/** Injects faults into the meta group's Raft node on one server, as the nats-server tests do. */
public final class MetaGroupFaults {
    public static final String META = MetaGroup.NAME;

    private final SimCluster cluster;

    public MetaGroupFaults(SimCluster cluster) {
        this.cluster = cluster;
    }

    private List<GroupMember> metaMembers(SimServer server) {
        return cluster.runtime().membersOf(server.index()).stream()
                .filter(member -> member.group().equals(META))
                .toList();
    }

    /** Pauses or resumes applying meta entries. While paused, the server still persists and acknowledges them. */
    public void setApplyPaused(SimServer server, boolean paused) {
        for (GroupMember member : metaMembers(server)) {
            CrashSignal.runCrashable(paused ? member::pauseApply : member::resumeApply);
        }
    }

    /** Turns observer mode on or off. An observer never campaigns, and steps down if it is the leader. */
    public void setObserver(SimServer server, boolean observer) {
        for (GroupMember member : metaMembers(server)) {
            CrashSignal.runCrashable(() -> setObserver(member, observer));
        }
    }

    private static void setObserver(GroupMember member, boolean observer) {
        member.setObserver(observer);
        if (observer && member.view().isLeader()) {
            member.stepDown(-1, -1L);
        }
    }

    /** Deletes the meta group's directory on a stopped server. Streams and consumers are kept. */
    public void wipeMeta(SimServer server) {
        assert !server.isRunning() : server.name() + " is running";
        server.wipe(META);
    }
}
