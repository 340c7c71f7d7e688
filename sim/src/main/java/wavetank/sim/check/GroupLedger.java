package wavetank.sim.check;

import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.sim.cluster.Loss;
import wavetank.sim.cluster.SimCluster;

/**
 * What one group has shown so far, and whether what it shows next can be true. A look costs what has changed since the last one at that
 * member: entries and commits once each, an election one entry, a leader's commit as many members as make a quorum.
 */
final class GroupLedger {
    private final Rules rules;
    private final Findings findings;
    private final Circumstances circumstances;
    private final Unrest unrest = new Unrest();
    private final @Nullable MemberWatch[] watches;
    private final Ballots ballots;
    private final PeerChanges changes;
    private final Entries entries;

    /** By server that has lost its log or part of it, or was reset: what it may have acknowledged before: its highest term and last index until then. */
    private final long[] termAtLoss;

    private final long[] lastAtLoss;

    /** Servers that may have forgotten, when they start, for whom they have voted. */
    private long doubtfulVotes;

    private final Long2IntOpenHashMap leaders = new Long2IntOpenHashMap();

    /** The highest term that has had a leader. */
    private long lastLed;

    /** All that have ever been peers of a leader. */
    private long everPeers;

    private long looks;

    GroupLedger(String group, Rules rules, Consumer<Violation> report) {
        this.rules = rules;
        this.findings = new Findings(group, rules, this::severity, report);
        this.circumstances = new Circumstances(rules);
        this.watches = new MemberWatch[SimCluster.MAX_SERVERS];
        this.ballots = new Ballots(SimCluster.MAX_SERVERS, findings);
        this.changes = new PeerChanges(rules, circumstances, findings);
        this.entries = new Entries(findings);
        this.termAtLoss = new long[SimCluster.MAX_SERVERS];
        this.lastAtLoss = new long[SimCluster.MAX_SERVERS];
        leaders.defaultReturnValue(RaftView.NOBODY);
    }

    /** That server has nothing of this group any more. */
    void forget(int server) {
        leaveBehind(server);
        ballots.forget(server);
    }

    /** That server is about to lose, or has just lost, something of this group; {@link #forget} comes after it, if it does. */
    void lose(int server, Loss loss) {
        circumstances.lost(loss);
        if (loss == Loss.VOTE) {
            doubtfulVotes |= 1L << server;
        }
        leaveBehind(server);
    }

    private void leaveBehind(int server) {
        MemberWatch watch = watches[server];
        if (watch != null) {
            termAtLoss[server] = Math.max(termAtLoss[server], ballots.term(server));
            lastAtLoss[server] = Math.max(lastAtLoss[server], watch.last);
            watches[server] = null;
        }
    }

    void vacant(long now) {
        unrest.vacant(now);
    }

    /** L4. */
    void elected(long now, int server) {
        if (rules.faulty().getAsBoolean()) {
            unrest.calm();
        } else if (unrest.elected(now)) {
            findings.at(now);
            findings.violated(Invariant.L4, server, Unrest.BOUND, "another one");
        }
    }

    /** Whether no server has anything of it, and none has lost anything: it was deleted. */
    boolean isAbandoned() {
        for (MemberWatch watch : watches) {
            if (watch != null) {
                return false;
            }
        }
        return severity(Invariant.S4) == Severity.VIOLATION;
    }

    void logged(Excuse excuse) {
        circumstances.logged(excuse);
    }

    void deposedRead(long term, boolean isRead) {
        circumstances.deposedRead(isRead && lastLed > term);
    }

    Severity severity(Invariant invariant) {
        circumstances.ownChange(hasOwnChange());
        circumstances.wrongClock(rules.wrongClock().getAsBoolean());
        circumstances.peerSetFromLog(hasPeerSetFromLog());
        return circumstances.severity(invariant);
    }

    /** A member has moved. */
    void look(long time, RaftView view) {
        findings.at(time);
        int server = view.self();
        MemberWatch watch = watches[server];
        if (watch == null || watch.view != view) {
            watch = new MemberWatch(view);
            watches[server] = watch;
            PeerChanges.begins(view, watch);
            if ((doubtfulVotes >>> server & 1) != 0) {
                ballots.forget(server);
            }
        }
        boolean adding = PeerChanges.isAdding(view, watch);
        boolean elected = view.role() == Role.LEADER && watch.leaderTerm != view.term();
        boolean costly = elected || ++looks % rules.every() == 0;
        if (elected && isBegunAnew(view)) {
            circumstances.begunAnew();
        }
        if (elected && watch.outdated != 0 && watch.outdated == view.peers()) {
            circumstances.logged(Excuse.PEER_SET_FROM_LOG);
        }
        ballots.look(view, watch);
        changes.look(view, watch);
        PeerChanges.adopts(view, watch);
        if (costly) {
            entries.stored(view, watch);
        }
        if (view.role() == Role.LEADER) {
            leader(view, watch, server);
            everPeers |= view.peers();
        }
        entries.commitGoesOn(view, watch, server);
        if (costly) {
            entries.committed(view, watch, server);
        }
        quorum(view, watch, server, adding);
        order(view, watch, server);
        remember(view, watch);
    }

    /** Whether a group that has committed something gets a leader from those alone who never had anything of it. */
    private boolean isBegunAnew(RaftView view) {
        boolean empty = view.snapshotIndex() == 0 && (view.lastIndex() == 0 || view.termAt(1) == view.term());
        if (!entries.hasCommitted() || !empty) {
            return false;
        }
        for (int server = 0; server < watches.length; server++) {
            boolean voted = (view.voters() >>> server & 1) != 0;
            if (voted && !isNew(server, view.term())) {
                return false;
            }
        }
        return true;
    }

    private boolean isNew(int server, long term) {
        MemberWatch watch = watches[server];
        boolean hadSomething = watch != null && watch.last > 0 && watch.view.termAt(1) != term;
        return termAtLoss[server] == 0 && !hadSomething;
    }

    private void remember(RaftView view, MemberWatch watch) {
        boolean compacted = view.snapshotIndex() != watch.snapshot;
        watch.commit = view.commit();
        watch.last = view.lastIndex();
        watch.lastTerm = view.lastTerm();
        watch.peers = view.peers();
        watch.quorum = view.quorumSize();
        watch.snapshot = view.snapshotIndex();
        watch.catchingUp = view.isCatchingUp();
        if (compacted) {
            prune();
        }
    }

    /** What no log holds any more, nobody can hold against another; but for the last of it, which each leader must have. */
    private void prune() {
        long kept = Long.MAX_VALUE;
        for (MemberWatch watch : watches) {
            boolean holds = watch != null && watch.view.firstIndex() <= watch.view.lastIndex();
            if (holds) {
                kept = Math.min(kept, watch.view.firstIndex());
            } else if (watch != null && watch.view.snapshotIndex() > 0) {
                kept = Math.min(kept, watch.view.snapshotIndex() + 1);
            }
        }
        if (kept != Long.MAX_VALUE) {
            entries.forgetBelow(kept - 1);
        }
    }

    private boolean hasOwnChange() {
        for (int server = 0; server < watches.length; server++) {
            MemberWatch watch = watches[server];
            if (watch != null && watch.view.isChanging(server)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasPeerSetFromLog() {
        for (MemberWatch watch : watches) {
            if (watch != null && watch.adopted != 0 && watch.adopted == watch.view.peers()) {
                return true;
            }
        }
        return false;
    }

    // ---- leaders

    private void leader(RaftView view, MemberWatch watch, int server) {
        long term = view.term();
        if (watch.leaderTerm != term) {
            elected(view, server, term);
            watch.leaderTerm = term;
            return;
        }
        boolean kept = watch.last <= view.snapshotIndex() || view.termAt(watch.last) == watch.lastTerm;
        if (!kept) {
            findings.violated(
                    Invariant.S3,
                    server,
                    "entry " + watch.last + " of term " + watch.lastTerm + " stays while it leads",
                    "term " + view.termAt(watch.last));
        }
    }

    private void elected(RaftView view, int server, long term) {
        lastLed = Math.max(lastLed, term);
        int other = leaders.putIfAbsent(term, server);
        if (other != RaftView.NOBODY && other != server) {
            findings.violated(
                    Invariant.S1,
                    List.of(other, server),
                    findings.name(other) + " alone leads in term " + term,
                    findings.name(server) + " leads too");
        }
        outsiders(view, server, term);
        if (!entries.isComplete(view)) {
            if ((everPeers >>> server & 1) == 0) {
                circumstances.logged(Excuse.STRANGER_ELECTED);
            }
            entries.reportMissing(view, server);
        }
    }

    /** While fewer peers are known than the cluster has, whoever votes may be one of them (NATS {@code shouldCountVoteFromPeer}). */
    private void outsiders(RaftView view, int server, long term) {
        long outside = view.voters() & ~view.peers();
        if (outside != 0 && Long.bitCount(view.peers()) >= view.clusterSize()) {
            findings.violated(
                    Invariant.S10,
                    server,
                    "votes of " + findings.names(view.peers()) + " in term " + term,
                    "a vote of " + findings.names(outside));
        }
    }

    /**
     * In the configuration before the commit, which may itself have changed it, or after it. While fewer peers are known than the cluster
     * has, or some are being added, whoever acknowledges may be one of them.
     */
    private void quorum(RaftView view, MemberWatch before, int server, boolean adding) {
        boolean advanced = view.commit() > before.commit && view.commit() > view.snapshotIndex();
        if (view.role() != Role.LEADER || before.leaderTerm != view.term() || !advanced) {
            return;
        }
        long index = view.commit();
        long term = view.termAt(index);
        if (term != view.term()) {
            findings.violated(Invariant.S6, server, "an entry of term " + view.term(), "term " + term);
        }
        boolean allKnown = !adding && Long.bitCount(view.peers()) >= view.clusterSize();
        boolean held = isHeld(index, term, before.peers, before.quorum)
                || isHeld(index, term, allKnown ? view.peers() : everybody(), view.quorumSize());
        if (!held) {
            long leaving = PeerChanges.leaving(view, before.changes);
            circumstances.removedCounted(
                    leaving != 0 && isHeld(index, term, view.peers() | leaving, view.quorumSize()));
            findings.violated(
                    Invariant.S6,
                    server,
                    "entry " + index + " in " + view.quorumSize() + " logs of " + findings.names(view.peers()),
                    "in those of " + findings.names(holders(index, term)));
        }
    }

    private long everybody() {
        return -1L >>> (Long.SIZE - watches.length);
    }

    private boolean isHeld(long index, long term, long peers, int quorum) {
        int missing = quorum;
        for (long left = peers; left != 0 && missing > 0; left &= left - 1) {
            missing -= holds(Long.numberOfTrailingZeros(left), index, term) ? 1 : 0;
        }
        return missing <= 0;
    }

    /** Whether that server has the entry, or may have acknowledged it before it lost it. */
    private boolean holds(int server, long index, long term) {
        MemberWatch watch = watches[server];
        boolean has = watch != null && (watch.view.snapshotIndex() >= index || watch.view.termAt(index) == term);
        return has || (termAtLoss[server] >= term && lastAtLoss[server] >= index);
    }

    private long holders(long index, long term) {
        long holders = 0;
        for (int server = 0; server < watches.length; server++) {
            holders |= holds(server, index, term) ? 1L << server : 0;
        }
        return holders;
    }

    // ---- order

    private void order(RaftView view, MemberWatch watch, int server) {
        boolean ordered = view.applied() <= view.processed()
                && view.processed() <= view.commit()
                && view.commit() <= view.lastIndex();
        if (!ordered && !Entries.isReplaying(view)) {
            findings.violated(
                    Invariant.S8,
                    server,
                    "applied ≤ processed ≤ commit ≤ last index",
                    view.applied() + ", " + view.processed() + ", " + view.commit() + ", " + view.lastIndex());
        }
        snapshotOrder(view, watch, server);
    }

    /** A snapshot that was received stands for the whole log; one that was taken stands for what is applied. */
    private void snapshotOrder(RaftView view, MemberWatch watch, int server) {
        boolean applied = view.snapshotIndex() <= view.applied();
        boolean received = view.snapshotIndex() > watch.snapshot && view.snapshotIndex() == view.lastIndex();
        watch.restoring = !applied && (watch.restoring || (received && view.role() != Role.LEADER));
        watch.goneSnapshot = view.lastIndex() == 0 ? view.snapshotIndex() : watch.goneSnapshot;
        if ((!applied && !watch.restoring) || view.snapshotIndex() > view.lastIndex()) {
            circumstances.snapshotGone(view.snapshotIndex() == watch.goneSnapshot);
            findings.violated(
                    Invariant.S8,
                    server,
                    "a snapshot of what is applied",
                    "snapshot " + view.snapshotIndex() + ", applied " + view.applied());
            circumstances.snapshotGone(false);
        }
    }
}
