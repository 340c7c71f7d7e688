package wavetank.sim.model;

import java.util.List;

/** A predicate on the state of the simulated cluster at one instant. */
public sealed interface Condition {
    /** Returns the condition in scenario syntax. */
    String text();

    record And(List<Condition> parts) implements Condition {
        public And {
            parts = List.copyOf(parts);
        }

        @Override
        public String text() {
            return String.join(" and ", parts.stream().map(Condition::text).toList());
        }
    }

    record HasLeader(GroupRef group) implements Condition {
        @Override
        public String text() {
            return group.text() + " has a leader";
        }
    }

    /** No running member claims to be the leader. */
    record HasNoLeader(GroupRef group) implements Condition {
        @Override
        public String text() {
            return group.text() + " has no leader";
        }
    }

    /** The group has a leader that can reach a quorum. */
    record CanCommit(GroupRef group) implements Condition {
        @Override
        public String text() {
            return group.text() + " can commit";
        }
    }

    record CannotCommit(GroupRef group) implements Condition {
        @Override
        public String text() {
            return group.text() + " cannot commit";
        }
    }

    /** The group can commit, and all its peers are running and hold the same data as the leader. */
    record HasConverged(GroupRef group) implements Condition {
        @Override
        public String text() {
            return group.text() + " has converged";
        }
    }

    record AllConverged() implements Condition {
        @Override
        public String text() {
            return "all groups have converged";
        }
    }

    record LeaderIs(GroupRef group, ServerSelector server) implements Condition {
        @Override
        public String text() {
            return group.text() + " leader is " + server.text();
        }
    }

    /** The leader has changed since the start of the timeline, or since this condition was last met. */
    record LeaderChanged(GroupRef group) implements Condition {
        @Override
        public String text() {
            return group.text() + " leader changed";
        }
    }

    /** The group has a leader, which sees every assigned peer as current and not catching up. */
    record IsCurrent(GroupRef group) implements Condition {
        @Override
        public String text() {
            return group.text() + " is current";
        }
    }

    /** The replica lags by at least this many Raft entries, as shown in reports. */
    record ReplicaLags(ServerSelector server, GroupRef group, long entries) implements Condition {
        @Override
        public String text() {
            return "replica " + server.text() + " of " + group.text() + " lags by at least " + entries;
        }
    }

    /**
     * The group's assignment in the meta state lists exactly this many peers, and all of them are members of the Raft
     * group.
     */
    record HasReplicas(GroupRef group, int count) implements Condition {
        @Override
        public String text() {
            return group.text() + " has " + count + " replicas";
        }
    }

    /** Each selected server hosts exactly this many stream and consumer replicas. */
    record HoldsReplicas(ServerSelector servers, int count) implements Condition {
        @Override
        public String text() {
            return servers.text() + " holds " + count + " replicas";
        }
    }

    record IsOffline(ServerSelector server) implements Condition {
        @Override
        public String text() {
            return server.text() + " is offline";
        }
    }

    /** None of the selected servers is reported as offline. */
    record IsOnline(ServerSelector servers) implements Condition {
        @Override
        public String text() {
            return servers.text() + " is online";
        }
    }

    record HasMessages(String stream, long atLeast) implements Condition {
        @Override
        public String text() {
            return stream + " has at least " + atLeast + " messages";
        }
    }

    /** All workloads have finished. */
    record WorkloadsDone() implements Condition {
        @Override
        public String text() {
            return "workloads done";
        }
    }
}
