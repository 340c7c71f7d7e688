package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/**
 * State that a node needs only while it is the leader: timers, queued proposals, acknowledgements and catch-ups. One
 * instance is reused for all of the node's terms, so that elections do not allocate. All times are virtual µs.
 *
 * <p>A new leader is <em>announced</em> to its state machine once the state machine has processed the first entry of
 * the term.
 */
public final class LeaderState {
    private final RaftTimings timings;
    private final AckTracker acks = new AckTracker();
    private final ProposalQueue proposals = new ProposalQueue();

    private boolean active;
    private boolean announced;
    private long announcedAt;

    /**
     * Leadership is announced once the state machine has processed this index (NATS {@code aflr}). 0 if no announcement
     * is pending.
     */
    private long announceIndex;

    private long nextHeartbeatAt = NEVER;
    private long nextQuorumCheckAt = NEVER;

    /** The time of the last appended entry (NATS {@code active}). */
    private long lastAppendAt;

    private @Nullable EntryBatch cachedPeerState;

    /** Head of the linked list of active catch-ups, newest first. */
    private @Nullable CatchupSession activeCatchups;

    /** A finished catch-up, kept for reuse. */
    private @Nullable CatchupSession spareCatchup;

    public LeaderState(RaftTimings timings) {
        this.timings = timings;
    }

    // ---- lifecycle

    /** Starts the leader's timers for a term whose first entry will be at {@code firstIndex}. */
    public void activate(long now, long firstIndex) {
        assert !active : "already leader";
        active = true;
        announceIndex = firstIndex;
        nextHeartbeatAt = now + timings.heartbeat();
        nextQuorumCheckAt = now + timings.lostQuorumCheck();
    }

    /** Stops the timers and drops all acknowledgements, queued proposals and catch-ups. */
    public void deactivate() {
        active = false;
        announced = false;
        announceIndex = 0;
        nextHeartbeatAt = NEVER;
        nextQuorumCheckAt = NEVER;
        activeCatchups = null;
        acks.clear();
        proposals.clear();
    }

    /**
     * Restores the state of an announced leader when its group wakes from quiescence, an idle period whose heartbeats
     * were not simulated.
     *
     * @param savedQuorumCheckAt the time at which the next quorum check was due when the group was quiesced
     */
    public void restore(long savedAnnouncedAt, long savedQuorumCheckAt, long lastHeartbeatAt) {
        assert !active : "already leader";
        active = true;
        announced = true;
        announcedAt = savedAnnouncedAt;
        lastAppendAt = lastHeartbeatAt - timings.heartbeat();
        nextHeartbeatAt = lastHeartbeatAt + timings.heartbeat();
        nextQuorumCheckAt = savedQuorumCheckAt > lastHeartbeatAt
                ? savedQuorumCheckAt
                : nextTick(savedQuorumCheckAt, timings.lostQuorumCheck(), lastHeartbeatAt);
    }

    /** Returns whether processing up to {@code processedIndex} triggers the pending announcement. */
    public boolean isReadyToAnnounce(long processedIndex) {
        return announceIndex != 0 && processedIndex >= announceIndex;
    }

    public void announce(long now) {
        assert active && !announced : "no announcement is pending";
        announceIndex = 0;
        announced = true;
        announcedAt = now;
    }

    public boolean isAnnounced() {
        return announced;
    }

    public long announcedAt() {
        return announcedAt;
    }

    // ---- timers

    /** Returns the time of the next heartbeat, quorum check or catch-up timeout. */
    public long deadline() {
        long earliest = Math.min(nextHeartbeatAt, nextQuorumCheckAt);
        for (CatchupSession session = activeCatchups; session != null; session = session.next) {
            earliest = Math.min(earliest, session.timeoutAt());
        }
        return earliest;
    }

    public long nextHeartbeatAt() {
        return nextHeartbeatAt;
    }

    public long nextQuorumCheckAt() {
        return nextQuorumCheckAt;
    }

    /** Returns whether the heartbeat timer is due, and if so advances it. */
    public boolean pollHeartbeat(long now) {
        if (nextHeartbeatAt > now) {
            return false;
        }
        nextHeartbeatAt = nextTick(nextHeartbeatAt, timings.heartbeat(), now);
        return true;
    }

    /** Returns whether the quorum check timer is due, and if so advances it. */
    public boolean pollQuorumCheck(long now) {
        if (nextQuorumCheckAt > now) {
            return false;
        }
        nextQuorumCheckAt = nextTick(nextQuorumCheckAt, timings.lostQuorumCheck(), now);
        return true;
    }

    /** Returns the first tick after {@code now} of a periodic timer, which keeps its phase and skips missed ticks. */
    private static long nextTick(long due, long period, long now) {
        return due + ((now - due) / period + 1) * period;
    }

    public void recordAppend(long now) {
        assert active : "not leader";
        lastAppendAt = now;
    }

    /**
     * Returns whether no entry was appended within the last heartbeat interval (NATS {@code notActive}). The comparison
     * is {@code >=} because NATS starts its heartbeat ticker just after it appends the first entry of the term, so a
     * full interval has passed at the first tick.
     */
    public boolean isIdle(long now) {
        return now - lastAppendAt >= timings.heartbeat();
    }

    // ---- replication

    public AckTracker acks() {
        return acks;
    }

    public ProposalQueue proposals() {
        return proposals;
    }

    /** Returns the current peer set as an entry, reusing the previous entry if the set is unchanged. */
    public EntryBatch peerStateEntry(Membership members) {
        EntryBatch batch = cachedPeerState;
        if (batch == null || !members.matches((Entry.PeerState) batch.entry(0))) {
            batch = EntryBatch.of(new Entry.PeerState(members.peers(), members.clusterSize()));
            cachedPeerState = batch;
        }
        return batch;
    }

    // ---- catch-ups

    /**
     * Starts sending the entries from {@code firstIndex} to {@code lastIndex} to a peer, which must have no active
     * catch-up.
     */
    public CatchupSession startCatchup(long now, int peer, long inbox, long firstIndex, long lastIndex) {
        assert findCatchup(peer) == null : "peer " + peer + " is already catching up";
        CatchupSession session = spareCatchup == null ? new CatchupSession() : spareCatchup;
        spareCatchup = null;
        session.start(now, peer, inbox, firstIndex, lastIndex);
        session.next = activeCatchups;
        activeCatchups = session;
        return session;
    }

    /** Removes a catch-up, which the caller must not use after the next {@link #startCatchup}. */
    public void endCatchup(CatchupSession session) {
        spareCatchup = session;
        if (activeCatchups == session) {
            activeCatchups = session.next;
            return;
        }
        for (CatchupSession previous = activeCatchups; previous != null; previous = previous.next) {
            if (previous.next == session) {
                previous.next = session.next;
            }
        }
    }

    /** Returns the peer's active catch-up, or null. */
    public @Nullable CatchupSession findCatchup(int peer) {
        CatchupSession session = activeCatchups;
        while (session != null && session.peer() != peer) {
            session = session.next;
        }
        return session;
    }

    /** Returns the newest catch-up that has timed out, or null. */
    public @Nullable CatchupSession findExpiredCatchup(long now) {
        CatchupSession session = activeCatchups;
        while (session != null && session.timeoutAt() > now) {
            session = session.next;
        }
        return session;
    }

    public boolean hasCatchups() {
        return activeCatchups != null;
    }

    public int catchupCount() {
        int count = 0;
        for (CatchupSession session = activeCatchups; session != null; session = session.next) {
            count++;
        }
        return count;
    }

    // ---- assertions

    /** Asserts that this state is consistent with the node's role and returns true, for use in an {@code assert}. */
    public boolean assertInvariants(boolean isLeader) {
        assert active == isLeader : "leader state is active: " + active;
        assert active == (nextHeartbeatAt != NEVER) : "heartbeat timer: " + nextHeartbeatAt;
        assert active == (nextQuorumCheckAt != NEVER) : "quorum check timer: " + nextQuorumCheckAt;
        assert active || !announced : "announced without being leader";
        assert !announced || announceIndex == 0 : "announced before index " + announceIndex;
        assert active || proposals.isEmpty() : proposals.size() + " proposals queued on a non-leader";
        assert active || activeCatchups == null : "catch-up active on a non-leader";
        return true;
    }
}
