package wavetank.core.stream.catchup;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ServerContext;
import wavetank.core.raft.RaftMember;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * The leader side of stream catch-ups. It runs one session per peer, paced by the peer's acknowledgments (NATS
 * {@code runCatchup}).
 */
public final class StreamCatchupSender {
    private static final int MAX_OUTSTANDING_BYTES = 64 << 20;
    private static final int MAX_OUTSTANDING_MESSAGES = 262_144;
    private static final int BATCH_BYTES = 128 << 10;
    private static final int BATCH_MESSAGES = 500;
    private static final int MESSAGE_OVERHEAD = 100;
    private static final long ACTIVITY_TIMEOUT = 30 * SECOND;

    /** The state of the catch-up of one peer. */
    private static final class Session {
        final long id;
        final long lastSeq;
        final boolean endsWhenStalled;
        long nextSeq;
        long outstandingBytes;
        long outstandingMessages;
        long acknowledgedSeq;
        long lastActivityAt;
        boolean ended;

        /** Set after the activity timeout. Sending stops, but the peer is still reported as lagging. */
        boolean stalled;

        Session(long id, long firstSeq, long lastSeq, long now, boolean endsWhenStalled) {
            this.endsWhenStalled = endsWhenStalled;
            this.id = id;
            this.nextSeq = firstSeq;
            this.acknowledgedSeq = firstSeq - 1;
            this.lastSeq = lastSeq;
            this.lastActivityAt = now;
        }
    }

    private final ServerContext env;
    private final StreamStore store;
    private final SyncChannel channel;
    private final SortedMap<Integer, Session> sessions = new TreeMap<>();

    public StreamCatchupSender(ServerContext env, StreamStore store, SyncChannel channel) {
        this.env = env;
        this.store = store;
        this.channel = channel;
    }

    /**
     * Handles a catch-up message from a peer. {@code raft} is the stream's Raft node, or null if this replica is not
     * the leader.
     */
    public void onSync(int peer, StreamSync message, @Nullable RaftMember raft) {
        if (message instanceof StreamSync.Request request && raft != null) {
            onRequest(peer, request, raft);
        } else if (message instanceof StreamSync.Ack ack) {
            onAck(peer, ack);
        }
    }

    /**
     * Starts a session, replacing any earlier one for the peer. A leader that has not applied enough of its log ignores
     * the request so that the peer retries; a leader that lacks the messages steps down.
     */
    private void onRequest(int peer, StreamSync.Request request, RaftMember raft) {
        long applied = raft.view().applied();
        if (applied < request.minApplied() && raft.view().lastIndex() >= request.minApplied()) {
            return;
        }
        if (store.lastSeq() < request.lastSeq()) {
            raft.stepDown(-1, -1L);
            return;
        }
        Session session = new Session(
                request.requestId(),
                request.firstSeq(),
                request.lastSeq(),
                env.now(),
                raft.view().profile().forgetsStalledCatchups());
        sessions.put(peer, session);
        env.scheduler().schedule(ACTIVITY_TIMEOUT, () -> checkActivity(peer, session));
        send(peer, session);
    }

    private void onAck(int peer, StreamSync.Ack ack) {
        Session session = sessions.get(peer);
        if (session == null || session.id != ack.requestId()) {
            return;
        }
        session.lastActivityAt = env.now();
        session.outstandingBytes -= ack.bytes();
        session.outstandingMessages -= ack.messages();
        session.acknowledgedSeq += ack.messages();
        if (session.ended && session.outstandingMessages == 0) {
            sessions.remove(peer);
        } else if (!session.stalled) {
            send(peer, session);
        }
    }

    public void stop() {
        sessions.clear();
    }

    /**
     * Returns the number of messages that the peer lacks according to its active or stalled session, or 0 if it has
     * none.
     */
    public long lag(int peer) {
        Session session = sessions.get(peer);
        return session == null ? 0 : Math.max(1, session.lastSeq - session.acknowledgedSeq);
    }

    private void send(int peer, Session session) {
        while (!session.ended
                && session.outstandingBytes < MAX_OUTSTANDING_BYTES
                && session.outstandingMessages < MAX_OUTSTANDING_MESSAGES) {
            StreamSync.@Nullable Batch batch = nextBatch(session);
            if (batch == null) {
                channel.send(peer, new StreamSync.End(session.id, session.lastSeq));
                session.ended = true;
                if (session.outstandingMessages == 0) {
                    sessions.remove(peer);
                }
                return;
            }
            session.outstandingBytes += batch.size();
            session.outstandingMessages += batch.messages().size();
            channel.send(peer, batch);
        }
    }

    private StreamSync.@Nullable Batch nextBatch(Session session) {
        List<StoredMessage> messages = new ArrayList<>();
        int size = 0;
        while (session.nextSeq <= session.lastSeq && size < BATCH_BYTES && messages.size() < BATCH_MESSAGES) {
            StoredMessage message = store.next(session.nextSeq, List.of());
            if (message == null || message.seq() > session.lastSeq) {
                session.nextSeq = session.lastSeq + 1;
                break;
            }
            messages.add(message);
            size += MESSAGE_OVERHEAD
                    + message.subject().length()
                    + message.headers().size()
                    + message.payload().size();
            session.nextSeq = message.seq() + 1;
        }
        return messages.isEmpty() ? null : new StreamSync.Batch(session.id, List.copyOf(messages), size);
    }

    private void checkActivity(int peer, Session session) {
        if (sessions.get(peer) != session) {
            return;
        }
        long idle = env.now() - session.lastActivityAt;
        if (idle >= ACTIVITY_TIMEOUT) {
            session.stalled = true;
            if (session.endsWhenStalled) {
                sessions.remove(peer);
            }
        } else {
            env.scheduler().schedule(ACTIVITY_TIMEOUT - idle, () -> checkActivity(peer, session));
        }
    }
}
