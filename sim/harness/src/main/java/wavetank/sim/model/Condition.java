package wavetank.sim.model;

import java.util.List;

/** A predicate on the state of the simulated cluster at one instant. */
public sealed interface Condition {
    record And(List<Condition> parts) implements Condition {
        public And {
            parts = List.copyOf(parts);
        }
    }

    record HasLeader(GroupRef group) implements Condition {}

    /** No running member claims to be the leader. */
    record HasNoLeader(GroupRef group) implements Condition {}

    record LeaderIs(GroupRef group, ServerSelector server) implements Condition {}

    /** The leader has changed since the start of the timeline, or since this condition was last met. */
    record LeaderChanged(GroupRef group) implements Condition {}

    /** The group has a leader, which sees every assigned peer as current and not catching up. */
    record IsCurrent(GroupRef group) implements Condition {}

    /** The replica lags by at least this many Raft entries, as shown in reports. */
    record ReplicaLags(ServerSelector server, GroupRef group, long entries) implements Condition {}

    /**
     * The group's assignment in the meta state lists exactly this many peers, and all of them are members of the Raft
     * group.
     */
    record HasReplicas(GroupRef group, int count) implements Condition {}

    /** Each selected server hosts exactly this many stream and consumer replicas. */
    record HoldsReplicas(ServerSelector servers, int count) implements Condition {}

    record IsOffline(ServerSelector server) implements Condition {}

    /** None of the selected servers is reported as offline. */
    record IsOnline(ServerSelector servers) implements Condition {}

    record HasMessages(String stream, long atLeast) implements Condition {}

    /** All workloads have finished. */
    record WorkloadsDone() implements Condition {}
}
