package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;

/**
 * Checks the Raft safety invariants in a {@link RaftHarness}, assuming that no disk loses data. A violation throws an
 * {@link AssertionError} that names the invariant.
 */
final class HarnessSafetyChecker {
    /** The parts of a log entry that must be identical on all members. */
    private record EntryRecord(long term, long prevTerm, EntryBatch entries) {}

    private record LogPosition(long index, long term) {}

    private final RaftHarness harness;
    private final Map<Long, Integer> leaders = new HashMap<>();
    private final Map<String, Integer> votes = new HashMap<>();
    private final Map<LogPosition, EntryRecord> entries = new HashMap<>();
    private final Map<Long, EntryRecord> committed = new HashMap<>();
    private final Map<Long, Long> peerSetsByIndex = new HashMap<>();

    /** The term in which each index was first committed. */
    private final Map<Long, Long> commitTerms = new HashMap<>();

    private final Map<Long, HashChain.State> statesByIndex = new HashMap<>();
    private final List<ObservedState> observedStates = new ArrayList<>();
    private long highestCommitted;

    /**
     * A description of the known defect that has occurred, or an empty string if none has. Once it is set, violations
     * are no longer reported.
     */
    String knownDefect = "";

    /** A member's state at its last check. */
    private static final class ObservedState {
        long term;
        long commit;
        long peers;
        int quorum;
        Role role = Role.FOLLOWER;
        long leaderTerm;
        long leaderLastIndex;
        long leaderLastTerm;
    }

    HarnessSafetyChecker(RaftHarness harness) {
        this.harness = harness;
    }

    private ObservedState observedState(int id) {
        while (observedStates.size() <= id) {
            observedStates.add(new ObservedState());
        }
        return observedStates.get(id);
    }

    /** Resets the observed state of a killed node, whose commit index will restart from 0. */
    void onKilled(int id) {
        ObservedState observed = observedState(id);
        observed.commit = 0;
        observed.role = Role.FOLLOWER;
    }

    // ---- checks on each effect

    /** Checks log matching: entries with the same index and term have the same contents and the same predecessor. */
    void onStored(RaftHarness.Server server, long index) {
        EntryRecord local = entryAt(server, index);
        if (!isMembershipChange(local.entries)) {
            detectKnownDefects(server.runningNode());
        }
        EntryRecord other = entries.putIfAbsent(new LogPosition(index, local.term), local);
        ensure(other == null || other.equals(local), "log matching", server, index + ": " + local + " and " + other);
    }

    private static EntryRecord entryAt(RaftHarness.Server server, long index) {
        RaftLog log = server.storage.log();
        return new EntryRecord(log.termAt(index), log.prevTermAt(index), log.entriesAt(index));
    }

    /** Checks that no committed entry is truncated. */
    void onTruncated(RaftHarness.Server server, long index) {
        ensure(index >= observedState(server.id).commit, "commit monotonic", server, "log truncated to " + index);
    }

    void onCommitted(RaftHarness.Server server) {
        RaftNode node = server.runningNode();
        ObservedState observed = observedState(server.id);
        if (node.commit() > observed.commit) {
            checkCommits(server, node, observed);
            observed.commit = node.commit();
        }
    }

    /** Checks state machine safety: all members reach the same state at each index. */
    void onApplied(RaftHarness.Server server, long index) {
        HashChain.State local = server.chain.state();
        ensure(local.index() == index, "apply order", server, "applied " + index + " but the state is " + local);
        HashChain.State other = statesByIndex.putIfAbsent(index, local);
        ensure(other == null || other.equals(local), "state machine safety", server, "index " + index);
    }

    // ---- checks after each event

    void check(RaftHarness.Server server) {
        RaftNode node = server.runningNode();
        ObservedState observed = observedState(server.id);
        checkVote(server, observed);
        if (node.role() == Role.LEADER) {
            checkLeader(server, node, observed);
        }
        detectKnownDefects(node);
        observed.term = server.storage.term();
        observed.commit = node.commit();
        observed.peers = node.peers();
        observed.quorum = node.quorumSize();
        observed.role = node.role();
    }

    /** Checks that the persisted term never decreases and that a member votes at most once per term. */
    private void checkVote(RaftHarness.Server server, ObservedState observed) {
        long term = server.storage.term();
        ensure(term >= observed.term, "term monotonic", server, term + " after " + observed.term);
        if (server.storage.vote() != RaftView.NO_PEER) {
            Integer other = votes.putIfAbsent(server.id + " in " + term, server.storage.vote());
            ensure(
                    other == null || other == server.storage.vote(),
                    "vote once",
                    server,
                    "term " + term + ": " + other + " and " + server.storage.vote());
        }
    }

    /** Checks election safety, leader append-only and leader completeness. */
    private void checkLeader(RaftHarness.Server server, RaftNode node, ObservedState observed) {
        Integer other = leaders.putIfAbsent(node.term(), server.id);
        ensure(other == null || other == server.id, "election safety", server, "term " + node.term());
        if (observed.role != Role.LEADER || observed.leaderTerm != node.term()) {
            checkLeaderCompleteness(server, node);
        } else {
            boolean retained = observed.leaderLastIndex <= node.snapshotIndex()
                    || node.termAt(observed.leaderLastIndex) == observed.leaderLastTerm;
            ensure(retained, "leader append-only", server, "index " + observed.leaderLastIndex);
        }
        observed.leaderTerm = node.term();
        observed.leaderLastIndex = node.lastIndex();
        observed.leaderLastTerm = node.lastTerm();
    }

    private void checkLeaderCompleteness(RaftHarness.Server server, RaftNode node) {
        for (long index = node.snapshotIndex() + 1; index <= highestCommitted; index++) {
            EntryRecord expected = committed.get(index);
            boolean committedInEarlierTerm = expected != null && commitTerms.getOrDefault(index, 0L) < node.term();
            boolean presentIfRequired =
                    expected == null || !committedInEarlierTerm || node.termAt(index) == expected.term;
            ensure(
                    presentIfRequired,
                    "leader completeness",
                    server,
                    "index " + index + " of term " + node.termAt(index));
        }
    }

    /** Checks that all members commit the same entries, and that a leader follows the commit rule. */
    private void checkCommits(RaftHarness.Server server, RaftNode node, ObservedState observed) {
        for (long index = Math.max(observed.commit, node.snapshotIndex()) + 1; index <= node.commit(); index++) {
            EntryRecord local = entryAt(server, index);
            EntryRecord other = committed.putIfAbsent(index, local);
            peerSetsByIndex.put(index, peersAfter(index, local.entries));
            commitTerms.putIfAbsent(index, node.term());
            ensure(
                    other == null || other.equals(local),
                    "same entry committed",
                    server,
                    index + ": " + local + " and " + other);
        }
        highestCommitted = Math.max(highestCommitted, node.commit());
        if (node.role() == Role.LEADER && node.commit() > node.snapshotIndex()) {
            checkCommitQuorum(server, node, observed);
        }
    }

    private long peersAfter(long index, EntryBatch batch) {
        boolean isPeerState = !batch.operationsOnly() && batch.entry(0) instanceof Entry.PeerState;
        return isPeerState ? ((Entry.PeerState) batch.entry(0)).peers() : applyChange(committedPeers(index - 1), batch);
    }

    /**
     * Checks that a quorum has the committed entry, in the configuration before or after the commit.
     *
     * <p>nats-server still counts acknowledgements that a peer sent before its removal, which is a known defect. A
     * leader stops committing at the entry that removes it from the group, so in that case the last committed entry may
     * be from an earlier term.
     */
    private void checkCommitQuorum(RaftHarness.Server leader, RaftNode node, ObservedState before) {
        long index = node.commit();
        long term = node.termAt(index);
        boolean removedItself = (node.peers() >>> node.self() & 1) == 0;
        ensure(removedItself || term == node.term(), "commit in current term", leader, index + " of term " + term);
        long replicas = 0;
        for (RaftHarness.Server server : harness.servers) {
            if (server.storage.snapshotIndex() >= index || server.storage.log().termAt(index) == term) {
                replicas |= PeerSets.of(server.id);
            }
        }
        boolean storedOnQuorum = Long.bitCount(replicas & before.peers) >= before.quorum
                || Long.bitCount(replicas & node.peers()) >= node.quorumSize();
        if (!storedOnQuorum && Long.bitCount(replicas) >= node.quorumSize()) {
            knownDefect = "counted an acknowledgement from a removed peer";
        }
        ensure(storedOnQuorum, "commit rule", leader, index + " stored on " + RaftTestFormat.serverNames(replicas));
    }

    /**
     * Detects the known defects that let a node campaign or lead with a peer set that differs from the one implied by
     * its log, or with two uncommitted membership changes. Safety is not guaranteed afterwards, so checking stops.
     *
     * <p>Both occur when a single AppendEntries message delivers a new membership change and commits an earlier entry.
     * If the earlier entry is a peer state, committing it reverts the new change. If it is a membership change,
     * committing it clears the record that the new change is pending.
     */
    private void detectKnownDefects(RaftNode node) {
        boolean isCandidateOrLeader = node.role() == Role.CANDIDATE || node.role() == Role.LEADER;
        if (!isCandidateOrLeader || node.lastIndex() == 0) {
            return;
        }
        long expected = committedPeers(node.commit());
        int changes = 0;
        for (long index = Math.max(node.commit() + 1, node.firstIndex()); index <= node.lastIndex(); index++) {
            EntryBatch batch = node.entriesAt(index);
            expected = applyChange(expected, batch);
            changes += isMembershipChange(batch) ? 1 : 0;
        }
        if (expected != node.peers()) {
            knownDefect = "campaigned with a peer set that differs from its log";
        } else if (changes > 1) {
            knownDefect = "two pending changes";
        }
    }

    /** Returns the peer set at a committed index, as recorded when a member committed it. */
    private long committedPeers(long index) {
        return index == 0 ? harness.initialPeers : peerSetsByIndex.getOrDefault(index, 0L);
    }

    private static long applyChange(long peers, EntryBatch batch) {
        if (batch.operationsOnly()) {
            return peers;
        }
        Entry entry = batch.entry(0);
        if (entry instanceof Entry.AddPeer add) {
            return peers | PeerSets.of(add.peer());
        }
        return entry instanceof Entry.RemovePeer remove ? peers & ~PeerSets.of(remove.peer()) : peers;
    }

    private static boolean isMembershipChange(EntryBatch batch) {
        return !batch.operationsOnly()
                && (batch.entry(0) instanceof Entry.AddPeer || batch.entry(0) instanceof Entry.RemovePeer);
    }

    private void ensure(boolean condition, String invariant, RaftHarness.Server server, String detail) {
        if (!condition && knownDefect.isEmpty()) {
            throw new AssertionError(invariant + " violated at " + RaftHarness.name(server.id) + ", "
                    + RaftHarness.seconds(harness.now) + " s, seed " + harness.seed + ": " + detail + "\n"
                    + String.join("\n", harness.trace));
        }
    }
}
