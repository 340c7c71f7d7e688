package wavetank.core.raft.node;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import java.util.List;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.CatchupSession;
import wavetank.core.raft.storage.RaftSnapshot;

/**
 * Sends missing entries to followers that request a catch-up (NATS {@code catchupFollower}, {@code runCatchup}).
 *
 * <p>A catch-up ends at the index that was the leader's last when it started, and at most 2 MiB of it may be
 * unacknowledged. The follower does not acknowledge catch-up entries, so a larger gap takes several rounds: the leader
 * sends one 2 MiB burst and times out after 2 s, and the follower requests a new catch-up.
 */
final class CatchupHandler {
    private CatchupHandler() {}

    /** Handles a follower's request for the entries after its last index. */
    static void onRequest(RaftState node, long now, Message request, RaftEffects out) {
        endPreviousCatchup(node, now, request.from, out);
        long startIndex = request.index + 1;
        if (startIndex < node.log.first()) {
            startIndex = sendSnapshot(node, now, request, out);
            if (startIndex == 0 || startIndex > node.log.last()) {
                return;
            }
        }
        if (startIndex > node.log.last()) {
            out.log(LogLevel.WARN, "Request from follower for entry at index [" + startIndex + "] errored - EOF");
            node.becomeFollower(now, NO_PEER, TransitionReason.CATCHUP_FAILED, out);
            return;
        }
        CatchupSession session =
                node.leaderState.startCatchup(now, request.from, request.inbox, startIndex, node.lastIndex());
        if (sendBurst(node, session, out)) {
            finish(node, now, session, out);
        }
    }

    /**
     * Ends the peer's previous catch-up, if any. As in NATS, it goes through {@link #finish} only if the log has grown
     * since that catch-up started.
     */
    private static void endPreviousCatchup(RaftState node, long now, int peer, RaftEffects out) {
        CatchupSession session = node.leaderState.findCatchup(peer);
        if (session == null) {
            return;
        }
        if (node.lastIndex() > session.lastIndex()) {
            finish(node, now, session, out);
        } else {
            node.leaderState.endCatchup(session);
        }
    }

    /**
     * Sends the snapshot and its peer set as one append entry (NATS {@code sendSnapshotToFollower}).
     *
     * @return the index to continue from, or 0 if there is no snapshot, in which case the leader has stepped down
     */
    private static long sendSnapshot(RaftState node, long now, Message request, RaftEffects out) {
        RaftSnapshot snapshot = node.storage.readableSnapshot();
        if (snapshot == null) {
            node.becomeFollower(now, NO_PEER, TransitionReason.CATCHUP_FAILED, out);
            out.log(
                    LogLevel.ERROR,
                    "Error sending snapshot to follower [" + request.from + "]: "
                            + SnapshotResult.NOTHING_APPLIED.error());
            return 0;
        }
        long index = Math.max(snapshot.index(), node.log.first() - 1);
        EntryBatch entries = EntryBatch.of(List.of(
                new Entry.Snapshot(snapshot.state()), new Entry.PeerState(snapshot.peers(), snapshot.clusterSize())));
        out.catchupEntry(request.from, request.inbox, node.term(), node.commit(), snapshot.term(), index, entries, 0);
        return index + 1;
    }

    /** Sends entries until the flow control limit is reached. Returns true if nothing is left to send. */
    private static boolean sendBurst(RaftState node, CatchupSession session, RaftEffects out) {
        RaftLog log = node.log;
        while (session.canSend()) {
            long index = session.nextIndex();
            if (index > session.lastIndex() || !log.contains(index)) {
                return true;
            }
            EntryBatch entries = log.entriesAt(index);
            session.recordSent(entries.encodedSize());
            out.catchupEntry(
                    session.peer(),
                    session.inbox(),
                    log.termAt(index),
                    log.commitAt(index),
                    log.prevTermAt(index),
                    index - 1,
                    entries,
                    node.term());
        }
        return false;
    }

    /** Continues the peer's catch-up, if it has one, after an acknowledgement. */
    static void onAck(RaftState node, long now, int peer, long index, RaftEffects out) {
        CatchupSession session = node.leaderState.findCatchup(peer);
        if (session == null) {
            return;
        }
        session.recordActivity(now);
        if (node.log.contains(index)) {
            session.recordAck(index, node.log.entriesAt(index).encodedSize());
        }
        if (index > session.lastIndex() || sendBurst(node, session, out)) {
            finish(node, now, session, out);
        }
    }

    /** Ends the catch-ups that have timed out. */
    static void onTick(RaftState node, long now, RaftEffects out) {
        CatchupSession session = node.leaderState.findExpiredCatchup(now);
        while (session != null) {
            finish(node, now, session, out);
            session = node.leaderState.findExpiredCatchup(now);
        }
    }

    /**
     * Ends a catch-up, whether it completed or timed out. As in NATS, if the follower is not a member and no desired
     * peer set is configured, the leader then proposes to add it, even if it was removed earlier.
     */
    private static void finish(RaftState node, long now, CatchupSession session, RaftEffects out) {
        node.leaderState.endCatchup(session);
        if (!node.members.contains(session.peer()) && !node.admission.hasDesiredPeers()) {
            MembershipHandler.requestAdd(node, now, session.peer(), out);
        }
    }
}
