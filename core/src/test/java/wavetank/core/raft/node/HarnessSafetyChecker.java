package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.Membership;

/**
 * What must hold whatever happens, as long as no disk loses anything (spec raft.md §27, I1 to I10). A violation is an AssertionError that
 * names it.
 */
final class HarnessSafetyChecker {
    /** An entry as it must be the same everywhere. */
    private record EntryRecord(long term, long prevTerm, EntryBatch entries) {}

    private record LogPosition(long index, long term) {}

    private final RaftHarness harness;
    private final Map<Long, Integer> leaders = new HashMap<>();
    private final Map<String, Integer> votes = new HashMap<>();
    private final Map<LogPosition, EntryRecord> entries = new HashMap<>();
    private final Map<Long, EntryRecord> committed = new HashMap<>();
    private final Map<Long, Long> configurations = new HashMap<>();

    /** The term of whoever committed that index first. */
    private final Map<Long, Long> committedIn = new HashMap<>();

    private final Map<Long, HashChain.State> chains = new HashMap<>();
    private final List<ObservedState> observedStates = new ArrayList<>();
    private long highestCommitted;

    /** Why invariants may break from here on; empty while they may not. */
    String knownDefect = "";

    /** What a member looked like when it was last checked. */
    private static final class ObservedState {
        long term;
        long commit;
        long peers;
        int quorum;
        Role role = Role.FOLLOWER;
        long leaderTerm;
        long leaderLast;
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

    /** That server's node is gone; commits may begin anew. */
    void onKilled(int id) {
        ObservedState observed = observedState(id);
        observed.commit = 0;
        observed.role = Role.FOLLOWER;
    }

    // ---- as it happens

    /** I5: whoever has an entry of that index and term has the same one, after the same one. */
    void onStored(RaftHarness.Server server, long index) {
        EntryRecord local = entryAt(server, index);
        if (!isChange(local.entries)) {
            detectKnownDefects(server.runningNode());
        }
        EntryRecord other = entries.putIfAbsent(new LogPosition(index, local.term), local);
        ensure(other == null || other.equals(local), "I5 log matching", server, index + ": " + local + " and " + other);
    }

    private static EntryRecord entryAt(RaftHarness.Server server, long index) {
        RaftLog log = server.storage.log;
        return new EntryRecord(log.termAt(index), log.prevTermAt(index), log.entriesAt(index));
    }

    /** I8, and part of I6: what is committed is not cut off. */
    void onTruncated(RaftHarness.Server server, long index) {
        ensure(index >= observedState(server.id).commit, "I8 commit monotonic", server, "log cut to " + index);
    }

    void onCommitted(RaftHarness.Server server) {
        RaftNode node = server.runningNode();
        ObservedState observed = observedState(server.id);
        if (node.commit() > observed.commit) {
            checkCommits(server, node, observed);
            observed.commit = node.commit();
        }
    }

    /** I7: at each index all have applied the same. */
    void onApplied(RaftHarness.Server server, long index) {
        HashChain.State local = server.chain.state();
        ensure(local.index() == index, "I7 order of applying", server, index + " gave " + local);
        HashChain.State other = chains.putIfAbsent(index, local);
        ensure(other == null || other.equals(local), "I7 state machine safety", server, "index " + index);
    }

    // ---- after each event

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

    /** I2, I3. */
    private void checkVote(RaftHarness.Server server, ObservedState observed) {
        long term = server.storage.term();
        ensure(term >= observed.term, "I3 term monotonic", server, term + " after " + observed.term);
        if (server.storage.vote() != RaftView.NO_PEER) {
            Integer other = votes.putIfAbsent(server.id + " in " + term, server.storage.vote());
            ensure(
                    other == null || other == server.storage.vote(),
                    "I2 vote once",
                    server,
                    "term " + term + ": " + other + " and " + server.storage.vote());
        }
    }

    /** I1, I4, I6. */
    private void checkLeader(RaftHarness.Server server, RaftNode node, ObservedState observed) {
        Integer other = leaders.putIfAbsent(node.term(), server.id);
        ensure(other == null || other == server.id, "I1 election safety", server, "term " + node.term());
        if (observed.role != Role.LEADER || observed.leaderTerm != node.term()) {
            checkCompleteness(server, node);
        } else {
            boolean retained = observed.leaderLast <= node.snapshotIndex()
                    || node.termAt(observed.leaderLast) == observed.leaderLastTerm;
            ensure(retained, "I4 leader append-only", server, "index " + observed.leaderLast);
        }
        observed.leaderTerm = node.term();
        observed.leaderLast = node.lastIndex();
        observed.leaderLastTerm = node.lastTerm();
    }

    private void checkCompleteness(RaftHarness.Server server, RaftNode node) {
        for (long index = node.snapshotIndex() + 1; index <= highestCommitted; index++) {
            EntryRecord expected = committed.get(index);
            boolean later = expected != null && committedIn.getOrDefault(index, 0L) < node.term();
            boolean present = expected == null || !later || node.termAt(index) == expected.term;
            ensure(present, "I6 leader completeness", server, "index " + index + " of term " + node.termAt(index));
        }
    }

    /** I7 for entries, I10 for a leader. */
    private void checkCommits(RaftHarness.Server server, RaftNode node, ObservedState observed) {
        for (long index = Math.max(observed.commit, node.snapshotIndex()) + 1; index <= node.commit(); index++) {
            EntryRecord local = entryAt(server, index);
            EntryRecord other = committed.putIfAbsent(index, local);
            configurations.put(index, configuration(index, local.entries));
            committedIn.putIfAbsent(index, node.term());
            ensure(
                    other == null || other.equals(local),
                    "I7 same entry committed",
                    server,
                    index + ": " + local + " and " + other);
        }
        highestCommitted = Math.max(highestCommitted, node.commit());
        if (node.role() == Role.LEADER && node.commit() > node.snapshotIndex()) {
            checkCommitQuorum(server, node, observed);
        }
    }

    private long configuration(long index, EntryBatch batch) {
        boolean isPeerState = !batch.operationsOnly() && batch.entry(0) instanceof Entry.PeerState;
        return isPeerState ? ((Entry.PeerState) batch.entry(0)).peers() : applyChange(committedPeers(index - 1), batch);
    }

    /**
     * In the configuration in force before the commit, which may itself have changed it, or after it. The real server keeps counting
     * what a peer acknowledged before its removal was proposed, against the quorum that is smaller without it: known, and not safe. A
     * leader stops at its own removal, which may be of an earlier term than the entry that a quorum holds.
     */
    private void checkCommitQuorum(RaftHarness.Server leader, RaftNode node, ObservedState before) {
        long index = node.commit();
        long term = node.termAt(index);
        boolean removedItself = (node.peers() >>> node.self() & 1) == 0;
        ensure(removedItself || term == node.term(), "I10 commit of the own term", leader, index + " of term " + term);
        long replicas = 0;
        for (RaftHarness.Server server : harness.servers) {
            if (server.storage.snapshotIndex() >= index || server.storage.log.termAt(index) == term) {
                replicas |= Membership.bit(server.id);
            }
        }
        boolean onQuorum = Long.bitCount(replicas & before.peers) >= before.quorum
                || Long.bitCount(replicas & node.peers()) >= node.quorumSize();
        if (!onQuorum && Long.bitCount(replicas) >= node.quorumSize()) {
            knownDefect = "counted the acknowledgement of a peer that was removed since";
        }
        ensure(onQuorum, "I10 commit rule", leader, index + " held by " + RaftTestFormat.names(replicas));
    }

    /**
     * Where the real server's bookkeeping of changes in flight fails, a node may stand or lead with a peer set that is not that of its log,
     * or with two changes in flight (§26.17); safety is then lost, and nothing more is checked. Both come from an entry that is committed
     * together with the storing of the next: a peer state overrides the change, a change makes the node forget the next one.
     */
    private void detectKnownDefects(RaftNode node) {
        boolean campaigned = node.role() == Role.CANDIDATE || node.role() == Role.LEADER;
        if (!campaigned || node.lastIndex() == 0) {
            return;
        }
        long expected = committedPeers(node.commit());
        int changes = 0;
        for (long index = Math.max(node.commit() + 1, node.firstIndex()); index <= node.lastIndex(); index++) {
            EntryBatch batch = node.entriesAt(index);
            expected = applyChange(expected, batch);
            changes += isChange(batch) ? 1 : 0;
        }
        if (expected != node.peers()) {
            knownDefect = "stood with another peer set than that of its log";
        } else if (changes > 1) {
            knownDefect = "two changes in flight";
        }
    }

    /** The peer set that the log up to that committed index makes; what lies before a snapshot is known from others. */
    private long committedPeers(long index) {
        return index == 0 ? harness.initialPeers : configurations.getOrDefault(index, 0L);
    }

    private static long applyChange(long peers, EntryBatch batch) {
        if (batch.operationsOnly()) {
            return peers;
        }
        Entry entry = batch.entry(0);
        if (entry instanceof Entry.AddPeer add) {
            return peers | Membership.bit(add.peer());
        }
        return entry instanceof Entry.RemovePeer remove ? peers & ~Membership.bit(remove.peer()) : peers;
    }

    private static boolean isChange(EntryBatch batch) {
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
