package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.NEVER;
import static wavetank.core.kernel.Micros.SECOND;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftSnapshot;

/**
 * Leader-side catch-up of one follower (NATS {@code runCatchup}), sent in bursts of 2 MiB up to a fixed last index.
 *
 * <p>The follower does not acknowledge catch-up entries, so a larger gap takes several rounds: the leader sends one
 * burst and times out after 2 s, and the follower requests a new catch-up.
 */
public final class CatchupHandler {
    /** NATS {@code maxOutstanding}. Checked before each entry, so the last entry of a burst may exceed it. */
    private static final int MAX_OUTSTANDING_BYTES = 2 * 1024 * 1024;

    /** NATS {@code activityInterval}. */
    private static final long ACTIVITY_TIMEOUT = 2 * SECOND;

    private int peer;
    private long inbox;
    private long term;
    private long start;
    private long last;

    /** The last index sent. */
    private long sent;

    private long outstandingBytes;
    private long timeoutAt;

    /** Acknowledged indexes, which no longer count as outstanding. Never iterated. */
    private @Nullable LongOpenHashSet acknowledged;

    private @Nullable CatchupHandler next;

    private CatchupHandler() {}

    /** Starts a catch-up, reusing the object of a finished one if available. */
    private static CatchupHandler create(RaftNode node, long now, int peer, long inbox, long start) {
        CatchupHandler task =
                node.leaderState.spareCatchup == null ? new CatchupHandler() : node.leaderState.spareCatchup;
        node.leaderState.spareCatchup = null;
        task.peer = peer;
        task.inbox = inbox;
        task.term = node.term;
        task.start = start;
        task.last = node.lastIndex;
        task.sent = start - 1;
        task.outstandingBytes = 0;
        task.timeoutAt = now + ACTIVITY_TIMEOUT;
        task.acknowledged = null;
        return task;
    }

    // ---- linked list of the leader's active catch-ups

    static int count(@Nullable CatchupHandler first) {
        int count = 0;
        for (CatchupHandler task = first; task != null; task = task.next) {
            count++;
        }
        return count;
    }

    /** Returns the earliest timeout (virtual µs) in the list that starts at this catch-up. */
    public long deadline() {
        long earliest = NEVER;
        for (CatchupHandler task = this; task != null; task = task.next) {
            earliest = Math.min(earliest, task.timeoutAt);
        }
        return earliest;
    }

    private static @Nullable CatchupHandler find(RaftNode node, int peer) {
        CatchupHandler task = node.leaderState.activeCatchups;
        while (task != null && task.peer != peer) {
            task = task.next;
        }
        return task;
    }

    private static void drop(RaftNode node, CatchupHandler task) {
        if (node.leaderState.activeCatchups == task) {
            node.leaderState.activeCatchups = task.next;
            return;
        }
        for (CatchupHandler previous = node.leaderState.activeCatchups; previous != null; previous = previous.next) {
            if (previous.next == task) {
                previous.next = task.next;
            }
        }
    }

    // ---- catch-up requests

    /** Handles a follower's request for the entries after its last index (NATS {@code catchupFollower}). */
    static void begin(RaftNode node, long now, Message message, RaftEffects out) {
        cancel(node, now, message.from, out);
        long from = message.index + 1;
        if (from < node.log.first()) {
            from = sendSnapshot(node, now, message, out);
            if (from == 0 || from > node.log.last()) {
                return;
            }
        }
        if (from > node.log.last()) {
            out.log(LogLevel.WARN, "Request from follower for entry at index [" + from + "] errored - EOF");
            node.becomeFollower(now, RaftView.NO_PEER, out);
            return;
        }
        CatchupHandler task = create(node, now, message.from, message.inbox, from);
        task.next = node.leaderState.activeCatchups;
        node.leaderState.activeCatchups = task;
        if (task.sendBurst(node, out)) {
            finish(node, now, task, out);
        }
    }

    /**
     * Cancels the peer's previous catch-up. As in NATS, it counts as finished if the log has grown since it started.
     */
    private static void cancel(RaftNode node, long now, int peer, RaftEffects out) {
        CatchupHandler task = find(node, peer);
        if (task == null) {
            return;
        }
        if (node.lastIndex > task.last) {
            finish(node, now, task, out);
        } else {
            drop(node, task);
        }
    }

    /**
     * Sends the snapshot and its peer set as one append entry (NATS {@code sendSnapshotToFollower}).
     *
     * @return the index to continue from, or 0 if there is no snapshot, in which case the leader has stepped down
     */
    private static long sendSnapshot(RaftNode node, long now, Message message, RaftEffects out) {
        RaftSnapshot snapshot = node.storage.readableSnapshot();
        if (snapshot == null) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
            out.log(
                    LogLevel.ERROR,
                    "Error sending snapshot to follower [" + message.from + "]: "
                            + SnapshotResult.NOTHING_APPLIED.error());
            return 0;
        }
        long index = Math.max(snapshot.index(), node.log.first() - 1);
        EntryBatch entries = EntryBatch.of(List.of(
                new Entry.Snapshot(snapshot.state()), new Entry.PeerState(snapshot.peers(), snapshot.clusterSize())));
        out.catchupEntry(message.from, message.inbox, node.term, node.commit, snapshot.term(), index, entries, 0);
        return index + 1;
    }

    // ---- active catch-ups

    /** Sends entries until the limit of outstanding bytes is reached. Returns true if nothing is left to send. */
    private boolean sendBurst(RaftNode node, RaftEffects out) {
        while (outstandingBytes <= MAX_OUTSTANDING_BYTES) {
            sent++;
            if (sent > last || !node.log.contains(sent)) {
                return true;
            }
            EntryBatch entries = node.log.entriesAt(sent);
            outstandingBytes += entries.encodedSize();
            out.catchupEntry(
                    peer,
                    inbox,
                    node.log.termAt(sent),
                    node.log.commitAt(sent),
                    node.log.prevTermAt(sent),
                    sent - 1,
                    entries,
                    term);
        }
        return false;
    }

    /** Handles an acknowledgement from a peer that may be catching up. */
    static void onAcknowledged(RaftNode node, long now, int peer, long index, RaftEffects out) {
        CatchupHandler task = find(node, peer);
        if (task == null) {
            return;
        }
        task.timeoutAt = now + ACTIVITY_TIMEOUT;
        task.release(node, index);
        if (index > task.last || task.sendBurst(node, out)) {
            finish(node, now, task, out);
        }
    }

    private void release(RaftNode node, long index) {
        if (index < start || index > sent || !node.log.contains(index)) {
            return;
        }
        if (acknowledged == null) {
            acknowledged = new LongOpenHashSet();
        }
        if (acknowledged.add(index)) {
            outstandingBytes -= node.log.entriesAt(index).encodedSize();
        }
    }

    static void onTick(RaftNode node, long now, RaftEffects out) {
        CatchupHandler task = node.leaderState.activeCatchups;
        while (task != null && node.role == Role.LEADER) {
            CatchupHandler nextTask = task.next;
            if (task.timeoutAt <= now) {
                finish(node, now, task, out);
            }
            task = nextTask;
        }
    }

    /**
     * Ends a catch-up, whether it completed or timed out. As in NATS, a non-member is then proposed for addition even
     * if it was removed earlier.
     */
    private static void finish(RaftNode node, long now, CatchupHandler task, RaftEffects out) {
        drop(node, task);
        node.leaderState.spareCatchup = task;
        if (!node.members.contains(task.peer) && node.rare.desiredPeers == 0) {
            MembershipHandler.requestAdd(node, now, task.peer, out);
        }
    }
}
