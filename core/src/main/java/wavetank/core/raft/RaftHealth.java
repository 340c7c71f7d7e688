package wavetank.core.raft;

import static wavetank.core.kernel.Micros.MILLISECOND;

/** What a node says of itself and its peers when it is asked. */
final class RaftHealth {
    /** NATS {@code Healthy} looks for 10 ms whether the gap shrinks. */
    private static final long PROGRESS_WITHIN = 10 * MILLISECOND;

    private RaftHealth() {}

    /** NATS {@code Peers()}: what that peer lacks of what is committed; only a leader knows. */
    static long lag(RaftView n, int peer) {
        if (peer == n.self() || n.leader() != n.self()) {
            return 0;
        }
        return Math.max(0, n.commit() - n.replicated(peer));
    }

    /** NATS {@code Peers()}. */
    static boolean isPeerCurrent(RaftView n, int peer, long now) {
        if (peer == n.self()) {
            return true;
        }
        if (n.leader() == n.self()) {
            return lag(n, peer) == 0;
        }
        return peer == n.leader() && heardLately(n, peer, now);
    }

    /** NATS {@code Current()}. */
    static boolean isCurrent(RaftView n, long now) {
        return isReady(n, now) && (n.role() == Role.LEADER || n.commit() == n.applied());
    }

    /** NATS {@code Healthy()}; what it would see by waiting is taken from what has just happened. */
    static boolean isHealthy(RaftView n, long now) {
        return isCurrent(n, now) || (isReady(n, now) && n.applied() > 0 && now - n.appliedAt() <= PROGRESS_WITHIN);
    }

    /** NATS {@code Quorum()}. */
    static boolean hasQuorum(RaftView n, long now) {
        int reached = 0;
        for (long rest = n.peers(); rest != 0; rest &= rest - 1) {
            int peer = Long.numberOfTrailingZeros(rest);
            if (peer == n.self()
                    || Membership.isWithin(n.lastHeard(peer), now, n.timings().lostQuorum())) {
                reached++;
            }
        }
        return reached >= n.quorumSize();
    }

    /** All of {@code isCurrent} but that everything is applied. */
    private static boolean isReady(RaftView n, long now) {
        if (n.role() == Role.CLOSED || n.commit() == 0) {
            return false;
        }
        if (n.role() == Role.LEADER) {
            return true;
        }
        if (n.isCatchingUp() || (n.isPaused() && n.heardCommit() > n.commit())) {
            return false;
        }
        return n.leader() == RaftView.NOBODY || n.leader() == n.self() || heardLately(n, n.leader(), now);
    }

    /** NATS: within two heartbeats. */
    private static boolean heardLately(RaftView n, int peer, long now) {
        return Membership.isWithin(n.lastHeard(peer), now, 2 * n.timings().heartbeat() + 1);
    }
}
