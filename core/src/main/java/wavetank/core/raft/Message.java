package wavetank.core.raft;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.raft.log.EntryBatch;

/**
 * A mutable, pooled message between the Raft nodes of one group. It is valid only until the receiving node has finished
 * handling it.
 *
 * <p>{@link #kind} determines which fields are used; the others keep their default values. {@link RaftMessage} is the
 * immutable, printable equivalent.
 */
public class Message extends Event {
    /**
     * Append entry that is broadcast to the group, as opposed to a catch-up entry. Uses term, commit, prevTerm,
     * prevIndex and entries, which are empty in a heartbeat.
     */
    public static final byte APPEND_ENTRY = 1;

    /** Catch-up append entry. Uses the fields of {@link #APPEND_ENTRY}, plus inbox and leaderTerm. */
    public static final byte CATCHUP_ENTRY = 2;

    /** Response to an append entry. Uses term, index and success. A non-zero inbox requests a catch-up. */
    public static final byte APPEND_RESPONSE = 3;

    /** Vote request. Uses term, plus prevTerm and prevIndex, which identify the candidate's last log entry. */
    public static final byte VOTE_REQUEST = 4;

    /** Response to a vote request. Uses term, success (vote granted) and empty (the voter's log is empty). */
    public static final byte VOTE_RESPONSE = 5;

    /** Proposal forwarded to the leader. Uses entries. */
    public static final byte PROPOSAL = 6;

    /** Peer removal forwarded to the leader. The index field holds the peer. */
    public static final byte REMOVE_PEER = 7;

    private static final int APPEND_RESPONSE_SIZE = 25;
    private static final int VOTE_REQUEST_SIZE = 32;
    private static final int VOTE_RESPONSE_SIZE = 17;

    public byte kind;
    public byte to;
    public byte from;
    public boolean success;
    public boolean empty;

    /** Identifies the connection that carries the message. Used only by the simulated network. */
    public int connection;

    public long term;
    public long commit;
    public long prevTerm;
    public long prevIndex;
    public long index;
    public long leaderTerm;
    public long inbox;
    public @Nullable EntryBatch entries;

    /**
     * Resets the payload fields. The other fields need no reset: the sender sets {@code kind}, {@code to} and
     * {@code from} on each use, and the event queue maintains the inherited fields.
     */
    public void clear() {
        success = false;
        empty = false;
        term = 0;
        commit = 0;
        prevTerm = 0;
        prevIndex = 0;
        index = 0;
        leaderTerm = 0;
        inbox = 0;
        entries = null;
    }

    /** Copies the kind, addresses and payload of another message. */
    public void copy(Message other) {
        kind = other.kind;
        to = other.to;
        from = other.from;
        success = other.success;
        empty = other.empty;
        group = other.group;
        connection = other.connection;
        term = other.term;
        commit = other.commit;
        prevTerm = other.prevTerm;
        prevIndex = other.prevIndex;
        index = other.index;
        leaderTerm = other.leaderTerm;
        inbox = other.inbox;
        entries = other.entries;
    }

    /** Returns the entries. The message must be of a kind that has them. */
    public EntryBatch batch() {
        EntryBatch batch = entries;
        if (batch == null) {
            throw new AssertionError("a message of kind " + kind + " without entries");
        }
        return batch;
    }

    /** Returns the size in bytes of the body in the NATS wire encoding ({@code raft.go}). */
    public int encodedSize() {
        return switch (kind) {
            case APPEND_ENTRY -> batch().encodedSize();
            case CATCHUP_ENTRY -> batch().encodedSize() - 1 + varintSize(leaderTerm);
            case APPEND_RESPONSE -> APPEND_RESPONSE_SIZE;
            case VOTE_REQUEST -> VOTE_REQUEST_SIZE;
            case VOTE_RESPONSE -> VOTE_RESPONSE_SIZE;
            case PROPOSAL -> batch().dataSize();
            case REMOVE_PEER -> Long.BYTES;
            default -> throw new AssertionError(kind);
        };
    }

    private static int varintSize(long value) {
        return 1 + (63 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }

    /** Returns an immutable copy of this message. */
    public RaftMessage toMessage() {
        return switch (kind) {
            case APPEND_ENTRY -> new RaftMessage.AppendEntry(from, term, commit, prevTerm, prevIndex, batch());
            case CATCHUP_ENTRY ->
                new RaftMessage.CatchupEntry(from, inbox, term, commit, prevTerm, prevIndex, batch(), leaderTerm);
            case APPEND_RESPONSE -> new RaftMessage.AppendResponse(from, term, index, success, inbox);
            case VOTE_REQUEST -> new RaftMessage.VoteRequest(from, term, prevTerm, prevIndex);
            case VOTE_RESPONSE -> new RaftMessage.VoteResponse(from, term, success, empty);
            case PROPOSAL -> new RaftMessage.Proposal(from, batch());
            case REMOVE_PEER -> new RaftMessage.RemovePeer(from, (int) index);
            default -> throw new AssertionError(kind);
        };
    }

    @Override
    public String toString() {
        return toMessage().toString();
    }
}
