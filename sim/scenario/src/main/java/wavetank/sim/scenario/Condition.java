package wavetank.sim.scenario;

import java.util.List;

/** Something that is so or not at an instant, seen in the simulator's state. */
public sealed interface Condition {
    record And(List<Condition> parts) implements Condition {
        public And {
            parts = List.copyOf(parts);
        }
    }

    record HasLeader(GroupRef group) implements Condition {}

    /** No live member announces leadership. */
    record HasNoLeader(GroupRef group) implements Condition {}

    record LeaderIs(GroupRef group, ServerSelector server) implements Condition {}

    /** Since t0, or since the last such condition that was met. */
    record LeaderChanged(GroupRef group) implements Condition {}

    /** A leader, and every peer of the assignment current and not catching up, seen by the leader. */
    record IsCurrent(GroupRef group) implements Condition {}

    /** At least so many RAFT entries, as in reports. */
    record ReplicaLags(ServerSelector server, GroupRef group, long entries) implements Condition {}

    /** So many peers in the assignment, all of them members of the group. */
    record HasReplicas(GroupRef group, int count) implements Condition {}

    /** Each of them so many, of streams and consumers. */
    record HoldsReplicas(ServerSelector servers, int count) implements Condition {}

    record IsOffline(ServerSelector server) implements Condition {}

    /** None of them is called offline. */
    record IsOnline(ServerSelector servers) implements Condition {}

    record HasMessages(String stream, long atLeast) implements Condition {}

    /** Every workload has ended. */
    record WorkloadsDone() implements Condition {}
}
