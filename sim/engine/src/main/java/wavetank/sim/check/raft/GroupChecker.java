package wavetank.sim.check.raft;

import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;
import wavetank.sim.check.Waiver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.raft.StorageLoss;

/**
 * Checks the Raft invariants for one group. Checks are incremental: each entry and commit is examined once per member,
 * an election costs one entry lookup, and a leader's commit costs one lookup per quorum member.
 */
final class GroupChecker {
    private final CheckerConfig config;
    private final GroupViolationReporter reporter;
    private final WaiverTracker waivers;
    private final ElectionChurn churn = new ElectionChurn();
    private final @Nullable MemberObservation[] observations;
    private final TermVoteChecker termVotes;
    private final MembershipChangeTracker changes;
    private final LogInvariants log;

    /**
     * The highest term and last log index of each server before it lost log entries or was reset. They are upper bounds
     * on the entries that it may have acknowledged.
     */
    private final long[] termAtLoss;

    private final long[] lastIndexAtLoss;

    /** Bit set of the servers whose persisted vote may be missing at their next start. */
    private long possiblyLostVotes;

    private final Long2IntOpenHashMap leadersByTerm = new Long2IntOpenHashMap();

    /** The highest term in which a leader was elected. */
    private long highestLeaderTerm;

    /** Bit set of the servers that have ever been in a leader's peer set. */
    private long allTimePeers;

    private long checkCount;

    GroupChecker(String group, CheckerConfig config, Consumer<Violation> sink) {
        this.config = config;
        this.reporter = new GroupViolationReporter(group, config, this::severity, sink);
        this.waivers = new WaiverTracker(config);
        this.observations = new MemberObservation[SimCluster.MAX_SERVERS];
        this.termVotes = new TermVoteChecker(SimCluster.MAX_SERVERS, reporter);
        this.changes = new MembershipChangeTracker(config, waivers, reporter);
        this.log = new LogInvariants(reporter);
        this.termAtLoss = new long[SimCluster.MAX_SERVERS];
        this.lastIndexAtLoss = new long[SimCluster.MAX_SERVERS];
        leadersByTerm.defaultReturnValue(RaftView.NO_PEER);
    }

    /** Records that the server has deleted its state for this group. */
    void onStateDeleted(int server) {
        discardObservation(server);
        termVotes.clear(server);
    }

    /** Records a data loss on the server. If all state is deleted, {@link #onStateDeleted} is called afterwards. */
    void onDataLoss(int server, StorageLoss loss) {
        waivers.recordLoss(loss);
        if (loss == StorageLoss.VOTE) {
            possiblyLostVotes |= 1L << server;
        }
        discardObservation(server);
    }

    private void discardObservation(int server) {
        MemberObservation observed = observations[server];
        if (observed != null) {
            termAtLoss[server] = Math.max(termAtLoss[server], termVotes.term(server));
            lastIndexAtLoss[server] = Math.max(lastIndexAtLoss[server], observed.lastIndex);
            observations[server] = null;
        }
    }

    void onLeaderLost(long now) {
        churn.onLeaderLost(now);
    }

    /** Records an election and checks that leadership is stable while no fault is active (L4). */
    void onLeaderElected(long now, int server) {
        if (config.faultActive().getAsBoolean()) {
            churn.reset();
        } else if (churn.recordElection(now)) {
            reporter.setTime(now);
            reporter.report(Invariant.L4, server, ElectionChurn.LIMIT_DESCRIPTION, "the limit was exceeded");
        }
    }

    /** Returns whether the group was deleted, that is, no server has state for it and data loss is not the cause. */
    boolean isDeleted() {
        for (MemberObservation observed : observations) {
            if (observed != null) {
                return false;
            }
        }
        return severity(Invariant.S4) == Severity.VIOLATION;
    }

    void grantWaiver(Waiver waiver) {
        waivers.grant(waiver);
    }

    void setStaleLeaderReadWaiver(long term, boolean enabled) {
        waivers.setStaleLeaderRead(enabled && highestLeaderTerm > term);
    }

    Severity severity(Invariant invariant) {
        waivers.setOwnChangeInFlight(hasOwnChangeInFlight());
        waivers.setClockSkewed(config.clockSkewed().getAsBoolean());
        waivers.setPeerSetFromLog(hasPeerSetFromLog());
        return waivers.severity(invariant);
    }

    /** Checks a member whose state has changed. */
    void check(long time, RaftView view) {
        reporter.setTime(time);
        int server = view.self();
        MemberObservation observed = observations[server];
        if (observed == null || observed.view != view) {
            observed = new MemberObservation(view);
            observations[server] = observed;
            MembershipChangeTracker.trackInitialPeers(view, observed);
            if ((possiblyLostVotes >>> server & 1) != 0) {
                termVotes.clear(server);
            }
        }
        boolean isAddingPeer = MembershipChangeTracker.isAddingPeer(view, observed);
        boolean elected = view.role() == Role.LEADER && observed.leaderTerm != view.term();
        boolean compareLogs = elected || ++checkCount % config.checkInterval() == 0;
        if (elected && isRebootstrapped(view)) {
            waivers.recordRebootstrap();
        }
        if (elected && observed.stalePeers != 0 && observed.stalePeers == view.peers()) {
            waivers.grant(Waiver.STALE_PEER_SET);
        }
        termVotes.check(view, observed);
        changes.check(view, observed);
        MembershipChangeTracker.trackAdoptedPeers(view, observed);
        if (compareLogs) {
            log.checkStored(view, observed);
        }
        if (view.role() == Role.LEADER) {
            checkLeader(view, observed, server);
            allTimePeers |= view.peers();
        }
        log.checkCommitMonotonic(view, observed, server);
        if (compareLogs) {
            log.checkCommitted(view, observed, server);
        }
        checkCommitQuorum(view, observed, server, isAddingPeer);
        checkIndexOrder(view, observed, server);
        updateObservation(view, observed);
    }

    /**
     * Returns whether the group has committed entries, but this leader was elected only by members that never stored
     * any of them.
     */
    private boolean isRebootstrapped(RaftView view) {
        boolean hasNoEarlierEntries =
                view.snapshotIndex() == 0 && (view.lastIndex() == 0 || view.termAt(1) == view.term());
        if (!log.hasCommitted() || !hasNoEarlierEntries) {
            return false;
        }
        for (int server = 0; server < observations.length; server++) {
            boolean voted = (view.votesGranted() >>> server & 1) != 0;
            if (voted && !isNewMember(server, view.term())) {
                return false;
            }
        }
        return true;
    }

    private boolean isNewMember(int server, long term) {
        MemberObservation observed = observations[server];
        boolean hadEntries = observed != null && observed.lastIndex > 0 && observed.view.termAt(1) != term;
        return termAtLoss[server] == 0 && !hadEntries;
    }

    private void updateObservation(RaftView view, MemberObservation observed) {
        boolean compacted = view.snapshotIndex() != observed.snapshotIndex;
        observed.commit = view.commit();
        observed.lastIndex = view.lastIndex();
        observed.lastTerm = view.lastTerm();
        observed.peers = view.peers();
        observed.quorum = view.quorumSize();
        observed.snapshotIndex = view.snapshotIndex();
        observed.catchingUp = view.isCatchingUp();
        if (compacted) {
            prune();
        }
    }

    /**
     * Discards the recorded entries that all members have compacted out of their logs. The newest of them is kept for
     * the leader completeness check.
     */
    private void prune() {
        long lowestIndex = Long.MAX_VALUE;
        for (MemberObservation observed : observations) {
            boolean hasEntries = observed != null && observed.view.firstIndex() <= observed.view.lastIndex();
            if (hasEntries) {
                lowestIndex = Math.min(lowestIndex, observed.view.firstIndex());
            } else if (observed != null && observed.view.snapshotIndex() > 0) {
                lowestIndex = Math.min(lowestIndex, observed.view.snapshotIndex() + 1);
            }
        }
        if (lowestIndex != Long.MAX_VALUE) {
            log.pruneBelow(lowestIndex - 1);
        }
    }

    private boolean hasOwnChangeInFlight() {
        for (int server = 0; server < observations.length; server++) {
            MemberObservation observed = observations[server];
            if (observed != null && observed.view.hasPendingChange(server)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasPeerSetFromLog() {
        for (MemberObservation observed : observations) {
            if (observed != null && observed.adoptedPeers != 0 && observed.adoptedPeers == observed.view.peers()) {
                return true;
            }
        }
        return false;
    }

    // ---- leaders

    private void checkLeader(RaftView view, MemberObservation observed, int server) {
        long term = view.term();
        if (observed.leaderTerm != term) {
            checkNewLeader(view, server, term);
            observed.leaderTerm = term;
            return;
        }
        boolean isRetained =
                observed.lastIndex <= view.snapshotIndex() || view.termAt(observed.lastIndex) == observed.lastTerm;
        if (!isRetained) {
            reporter.report(
                    Invariant.S3,
                    server,
                    "entry " + observed.lastIndex + " of term " + observed.lastTerm + " remains in the leader's log",
                    "term " + view.termAt(observed.lastIndex));
        }
    }

    private void checkNewLeader(RaftView view, int server, long term) {
        highestLeaderTerm = Math.max(highestLeaderTerm, term);
        int other = leadersByTerm.putIfAbsent(term, server);
        if (other != RaftView.NO_PEER && other != server) {
            reporter.report(
                    Invariant.S1,
                    List.of(other, server),
                    reporter.serverName(other) + " is the only leader of term " + term,
                    reporter.serverName(server) + " is also a leader");
        }
        checkVoters(view, server, term);
        if (!log.isComplete(view)) {
            if ((allTimePeers >>> server & 1) == 0) {
                waivers.grant(Waiver.NON_MEMBER_ELECTED);
            }
            log.reportMissing(view, server);
        }
    }

    /**
     * Checks that only members voted (S10). While the leader knows fewer peers than the cluster size, any voter may be
     * a member that it does not know yet (NATS {@code shouldCountVoteFromPeer}).
     */
    private void checkVoters(RaftView view, int server, long term) {
        long nonMembers = view.votesGranted() & ~view.peers();
        if (nonMembers != 0 && Long.bitCount(view.peers()) >= view.clusterSize()) {
            reporter.report(
                    Invariant.S10,
                    server,
                    "votes only from " + reporter.serverNames(view.peers()) + " in term " + term,
                    "a vote from " + reporter.serverNames(nonMembers));
        }
    }

    /**
     * Checks that a newly committed entry is stored on a quorum of the peer set from either before or after the commit
     * (S6). While some peers are unknown or being added, any server's acknowledgment counts.
     */
    private void checkCommitQuorum(RaftView view, MemberObservation before, int server, boolean isAddingPeer) {
        boolean advanced = view.commit() > before.commit && view.commit() > view.snapshotIndex();
        if (view.role() != Role.LEADER || before.leaderTerm != view.term() || !advanced) {
            return;
        }
        long index = view.commit();
        long term = view.termAt(index);
        if (term != view.term()) {
            reporter.report(
                    Invariant.S6,
                    server,
                    "the leader commits an entry of its own term " + view.term(),
                    "it committed an entry of term " + term);
        }
        boolean allPeersKnown = !isAddingPeer && Long.bitCount(view.peers()) >= view.clusterSize();
        boolean hasQuorum = isStoredOnQuorum(index, term, before.peers, before.quorum)
                || isStoredOnQuorum(index, term, allPeersKnown ? view.peers() : allServers(), view.quorumSize());
        if (!hasQuorum) {
            long leaving = MembershipChangeTracker.peersBeingRemoved(view, before.changeIndexes);
            waivers.setRemovedPeerCounted(
                    leaving != 0 && isStoredOnQuorum(index, term, view.peers() | leaving, view.quorumSize()));
            reporter.report(
                    Invariant.S6,
                    server,
                    "entry " + index + " is stored on " + view.quorumSize() + " of "
                            + reporter.serverNames(view.peers()),
                    "it is stored on " + reporter.serverNames(serversWithEntry(index, term)));
        }
    }

    private long allServers() {
        return -1L >>> (Long.SIZE - observations.length);
    }

    private boolean isStoredOnQuorum(long index, long term, long peers, int quorum) {
        int acksNeeded = quorum;
        for (long remaining = peers; remaining != 0 && acksNeeded > 0; remaining &= remaining - 1) {
            acksNeeded -= mayHaveAcknowledged(Long.numberOfTrailingZeros(remaining), index, term) ? 1 : 0;
        }
        return acksNeeded <= 0;
    }

    /** Returns whether the server has the entry or may have acknowledged it before losing it. */
    private boolean mayHaveAcknowledged(int server, long index, long term) {
        MemberObservation observed = observations[server];
        boolean storesEntry =
                observed != null && (observed.view.snapshotIndex() >= index || observed.view.termAt(index) == term);
        return storesEntry || (termAtLoss[server] >= term && lastIndexAtLoss[server] >= index);
    }

    private long serversWithEntry(long index, long term) {
        long holders = 0;
        for (int server = 0; server < observations.length; server++) {
            holders |= mayHaveAcknowledged(server, index, term) ? 1L << server : 0;
        }
        return holders;
    }

    // ---- index order

    private void checkIndexOrder(RaftView view, MemberObservation observed, int server) {
        boolean ordered = view.applied() <= view.processed()
                && view.processed() <= view.commit()
                && view.commit() <= view.lastIndex();
        if (!ordered && !LogInvariants.isReplaying(view)) {
            reporter.report(
                    Invariant.S8,
                    server,
                    "applied ≤ processed ≤ commit ≤ last index",
                    view.applied() + ", " + view.processed() + ", " + view.commit() + ", " + view.lastIndex());
        }
        checkSnapshotIndex(view, observed, server);
    }

    /**
     * Checks that a local snapshot covers only applied entries. A received snapshot may replace the whole log before it
     * is applied.
     */
    private void checkSnapshotIndex(RaftView view, MemberObservation observed, int server) {
        boolean isSnapshotApplied = view.snapshotIndex() <= view.applied();
        boolean isSnapshotReceived =
                view.snapshotIndex() > observed.snapshotIndex && view.snapshotIndex() == view.lastIndex();
        observed.restoring =
                !isSnapshotApplied && (observed.restoring || (isSnapshotReceived && view.role() != Role.LEADER));
        observed.lostSnapshotIndex = view.lastIndex() == 0 ? view.snapshotIndex() : observed.lostSnapshotIndex;
        if ((!isSnapshotApplied && !observed.restoring) || view.snapshotIndex() > view.lastIndex()) {
            waivers.setSnapshotLost(view.snapshotIndex() == observed.lostSnapshotIndex);
            reporter.report(
                    Invariant.S8,
                    server,
                    "snapshot index ≤ applied index",
                    "snapshot " + view.snapshotIndex() + ", applied " + view.applied());
            waivers.setSnapshotLost(false);
        }
    }
}
