package wavetank.core.raft;

import static wavetank.core.kernel.Micros.MILLISECOND;

/** Computes the health and lag that a node reports for itself and its peers. */
final class RaftHealth {
    /** NATS {@code Healthy} waits up to 10 ms for the applied index to advance. */
    private static final long PROGRESS_WINDOW = 10 * MILLISECOND;

    private RaftHealth() {}

    /**
     * Returns the number of committed entries that the peer has not acknowledged, or 0 on a non-leader (NATS
     * {@code Peers()}).
     */
    static long lag(RaftView node, int peer) {
        if (peer == node.self() || node.leader() != node.self()) {
            return 0;
        }
        return Math.max(0, node.commit() - node.replicated(peer));
    }

    /**
     * Returns whether this node considers the peer current (up to date). For a leader, a peer is current if it has no
     * lag. For any other node, only the node itself and a leader with recent contact are current (NATS
     * {@code Peers()}).
     */
    static boolean isPeerCurrent(RaftView node, int peer, long now) {
        if (peer == node.self()) {
            return true;
        }
        if (node.leader() == node.self()) {
            return lag(node, peer) == 0;
        }
        return peer == node.leader() && hasRecentContact(node, peer, now);
    }

    /**
     * Returns whether the node is the leader, or an up-to-date follower that has applied all commits (NATS
     * {@code Current()}).
     */
    static boolean isCurrent(RaftView node, long now) {
        return isCurrentIgnoringAppliedIndex(node, now)
                && (node.role() == Role.LEADER || node.commit() == node.applied());
    }

    /**
     * Returns whether the node is current or has just applied an entry (NATS {@code Healthy()}). NATS waits up to 10 ms
     * for the applied index to advance, whereas this method checks whether it advanced in the last 10 ms.
     */
    static boolean isHealthy(RaftView node, long now) {
        return isCurrent(node, now)
                || (isCurrentIgnoringAppliedIndex(node, now)
                        && node.applied() > 0
                        && now - node.appliedAt() <= PROGRESS_WINDOW);
    }

    /** Returns whether the node and the peers recently in contact with it form a quorum (NATS {@code Quorum()}). */
    static boolean hasQuorum(RaftView node, long now) {
        int reachable = 0;
        for (long remaining = node.peers(); remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            if (peer == node.self()
                    || hasContactWithin(node, peer, now, node.timings().lostQuorum())) {
                reachable++;
            }
        }
        return reachable >= node.quorumSize();
    }

    /** Checks all conditions of {@code isCurrent} except that every committed entry is applied. */
    private static boolean isCurrentIgnoringAppliedIndex(RaftView node, long now) {
        if (node.role() == Role.CLOSED || node.commit() == 0) {
            return false;
        }
        if (node.role() == Role.LEADER) {
            return true;
        }
        if (node.isCatchingUp() || (node.isPaused() && node.highestKnownCommit() > node.commit())) {
            return false;
        }
        return node.leader() == RaftView.NO_PEER
                || node.leader() == node.self()
                || hasRecentContact(node, node.leader(), now);
    }

    /** Returns whether the peer was in contact within two heartbeat intervals, as in NATS. */
    private static boolean hasRecentContact(RaftView node, int peer, long now) {
        return hasContactWithin(node, peer, now, 2 * node.timings().heartbeat() + 1);
    }

    private static boolean hasContactWithin(RaftView node, int peer, long now, long period) {
        long lastContact = node.lastContact(peer);
        return lastContact != RaftView.NO_CONTACT && now - lastContact < period;
    }
}
