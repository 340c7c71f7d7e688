package wavetank.core.raft.node;

import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.ProposalQueue;

/** Appends entries to the leader's log, broadcasts them, and commits those that a quorum has stored. */
final class Replicator {
    private Replicator() {}

    /** Appends and sends all queued proposals in batches (NATS {@code runAsLeader}). */
    static void flush(RaftState node, long now, RaftEffects out) {
        ProposalQueue proposals = node.leaderState.proposals();
        if (proposals.isEmpty()) {
            return;
        }
        assert node.role() == Role.LEADER : node.role();
        int from = 0;
        for (EntryBatch batch = proposals.nextBatch(from); batch != null; batch = proposals.nextBatch(from)) {
            from += batch.entryCount();
            append(node, now, batch, out);
        }
        proposals.clear();
    }

    /**
     * Stores the entries and broadcasts them (NATS {@code sendAppendEntryLocked}). Returns false if the write fails.
     */
    static boolean append(RaftState node, long now, EntryBatch entries, RaftEffects out) {
        long prevTerm = node.lastTerm();
        long prevIndex = node.lastIndex();
        long commit = node.commit();
        if (!node.store(now, node.term(), commit, entries, out)) {
            return false;
        }
        if (node.role() == Role.LEADER) {
            node.leaderState.recordAppend(now);
        }
        out.appendEntry(node.term(), commit, prevTerm, prevIndex, entries);
        commitIfSingleNode(node, now, out);
        return true;
    }

    /** Replicates the current peer set and cluster size. */
    static void appendPeerState(RaftState node, long now, RaftEffects out) {
        append(node, now, node.leaderState.peerStateEntry(node.members), out);
    }

    static void sendHeartbeat(RaftState node, long now, RaftEffects out) {
        out.appendEntry(node.term(), node.commit(), node.lastTerm(), node.lastIndex(), EntryBatch.EMPTY);
        commitIfSingleNode(node, now, out);
    }

    /** Commits the whole log if the group has a single member, which needs no acknowledgements. */
    static void commitIfSingleNode(RaftState node, long now, RaftEffects out) {
        if (node.clusterSize() == 1) {
            tryCommit(node, now, node.lastIndex(), out);
        }
    }

    /** Commits up to {@code index} if a quorum has stored it (NATS {@code tryCommit}). */
    static void tryCommit(RaftState node, long now, long index, RaftEffects out) {
        if (isAckedByQuorum(node, index)) {
            CommitHandler.advance(node, now, index, out);
        }
    }

    /** Returns whether a quorum has acknowledged this index. Acknowledgements of later indexes do not count. */
    static boolean isAckedByQuorum(RaftState node, long index) {
        return node.protocol.countReplicas(node, index) >= node.members.quorum();
    }
}
