package wavetank.core.raft;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;

/**
 * What a node needs only while it stands for election or leads. It comes into being with the first candidacy ({@link RaftNode#office}) and stays
 * with the node, so that of an idle group only those members have one that stood; all others share {@link #VACANT}, which is only read.
 */
final class Office {
    /** Nobody's: no votes, nothing queued, no timer. */
    static final Office VACANT = new Office();

    // ---- candidate
    long votes;
    long emptyVotes;

    // ---- leader
    long leaderSince;

    /** Leadership is announced when this index is processed (NATS {@code aflr}); 0 = it is, or does not lead. */
    long announceAt;

    long quorumCheckAt = NEVER;
    long heartbeatAt = NEVER;

    /** When an entry was last stored and sent (NATS {@code active}): only without one, a leader's heart beats. */
    long activeAt;

    /** The peer set as an entry, as it was last needed. */
    private @Nullable EntryBatch peerState;

    /** The catch-ups that run. */
    @Nullable
    CatchupServer serving;

    /** The object of a catch-up that is over, for the next one. */
    @Nullable
    CatchupServer served;

    final Acks acks = new Acks();
    final Proposals proposals = new Proposals();

    /** The peer set as an entry; the same object as long as it is the same set. */
    EntryBatch peerState(Membership members) {
        EntryBatch batch = peerState;
        if (batch == null || !members.are((Entry.PeerState) batch.entry(0))) {
            batch = EntryBatch.of(new Entry.PeerState(members.peers, members.clusterSize));
            peerState = batch;
        }
        return batch;
    }

    /** When a leader wants to be woken next. */
    long deadline() {
        long next = Math.min(heartbeatAt, quorumCheckAt);
        CatchupServer first = serving;
        return first == null ? next : Math.min(next, first.deadline());
    }

    /** The node leads no longer, or never came to it. Its term of office leaves nothing behind but when it was. */
    void leave() {
        if (this != VACANT) {
            announceAt = 0;
            heartbeatAt = NEVER;
            quorumCheckAt = NEVER;
            serving = null;
            acks.clear();
            proposals.clear();
        }
    }
}
