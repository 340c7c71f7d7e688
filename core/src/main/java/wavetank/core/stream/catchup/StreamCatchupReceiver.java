package wavetank.core.stream.catchup;

import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.api.ServerContext;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * The follower side of a stream catch-up. It requests the missing messages from the leader and stores them. The
 * catch-up fails if three attempts are unsuccessful (NATS {@code processSnapshot}).
 */
public final class StreamCatchupReceiver {
    /** The replica that is catching up. */
    public interface Replica {
        StreamStore store();

        RaftMember member();

        /** Stores a message. Returns false if the server is out of storage. */
        boolean storeCatchupMessage(StoredMessage message);

        /** Called when all messages up to the target sequence are stored. */
        void onCatchupCompleted();

        /** Stops the replica permanently. */
        void halt(String reason);

        /**
         * Called when the catch-up is abandoned: there is no leader, this replica has become the leader, or all
         * attempts have failed.
         */
        void onCatchupFailed(String reason);
    }

    private static final long FIRST_MESSAGE_TIMEOUT = 5 * SECOND;
    private static final long NEXT_MESSAGE_TIMEOUT = 30 * SECOND;
    private static final long LEADER_TIMEOUT = 5 * SECOND;
    private static final long RETRY_INTERVAL = 2 * SECOND;
    private static final int MAX_ATTEMPTS = 3;

    private final ServerContext env;
    private final Replica replica;
    private final SyncChannel channel;
    /**
     * Id of the current request. Incrementing it invalidates the pending timers and the responses to earlier requests.
     */
    private long requestId;

    private long targetSeq;
    private long minApplied;
    private int attempts;
    private long requestedAt;
    private long lastActivityAt;
    private boolean active;

    public StreamCatchupReceiver(ServerContext env, Replica replica, SyncChannel channel) {
        this.env = env;
        this.replica = replica;
        this.channel = channel;
    }

    public boolean isActive() {
        return active;
    }

    /**
     * Starts fetching all messages up to the target sequence from a leader that has applied at least the given log
     * index.
     */
    public void start(long newTargetSeq, long newMinApplied) {
        targetSeq = newTargetSeq;
        minApplied = newMinApplied;
        attempts = 0;
        active = true;
        if (leader() == RaftView.NO_PEER) {
            long expectedRequestId = ++requestId;
            env.scheduler().schedule(LEADER_TIMEOUT, () -> onLeaderTimeout(expectedRequestId));
        } else {
            sendRequest();
        }
    }

    public void stop() {
        active = false;
        requestId++;
    }

    public void onSync(StreamSync message) {
        if (message instanceof StreamSync.Batch batch) {
            onBatch(batch);
        } else if (message instanceof StreamSync.End end) {
            onEnd(end);
        }
    }

    private void onBatch(StreamSync.Batch batch) {
        if (!active || batch.requestId() != requestId) {
            return;
        }
        lastActivityAt = env.now();
        for (StoredMessage message : batch.messages()) {
            if (message.seq() > replica.store().lastSeq() && !replica.storeCatchupMessage(message)) {
                onOutOfStorage();
                return;
            }
        }
        int leader = leader();
        if (leader != RaftView.NO_PEER) {
            channel.send(
                    leader,
                    new StreamSync.Ack(requestId, batch.size(), batch.messages().size()));
        }
    }

    private void onOutOfStorage() {
        if (replica.member().view().profile().haltsOnWriteFailure()) {
            stop();
            replica.halt("insufficient resources (10023)");
        } else {
            retry();
        }
    }

    private void onEnd(StreamSync.End end) {
        if (!active || end.requestId() != requestId) {
            return;
        }
        replica.store().skipTo(Math.min(end.lastSeq(), targetSeq));
        if (replica.store().lastSeq() >= targetSeq) {
            stop();
            replica.onCatchupCompleted();
        } else {
            retry();
        }
    }

    private void onLeaderTimeout(long expectedRequestId) {
        if (!active || expectedRequestId != requestId) {
            return;
        }
        if (leader() == RaftView.NO_PEER) {
            fail("catchup aborted, no leader");
        } else {
            sendRequest();
        }
    }

    private void sendRequest() {
        int leader = leader();
        if (leader == RaftView.NO_PEER) {
            fail("catchup aborted, no leader");
            return;
        }
        if (leader == env.server()) {
            fail("catchup aborted, already leader");
            return;
        }
        attempts++;
        requestedAt = env.now();
        lastActivityAt = -1;
        long sentRequestId = ++requestId;
        channel.send(
                leader, new StreamSync.Request(sentRequestId, replica.store().lastSeq() + 1, targetSeq, minApplied));
        env.scheduler().schedule(FIRST_MESSAGE_TIMEOUT, () -> checkProgress(sentRequestId));
    }

    private void checkProgress(long sentRequestId) {
        if (!active || sentRequestId != requestId) {
            return;
        }
        long idleSince = lastActivityAt < 0 ? requestedAt : lastActivityAt;
        long timeout = lastActivityAt < 0 ? FIRST_MESSAGE_TIMEOUT : NEXT_MESSAGE_TIMEOUT;
        if (env.now() - idleSince >= timeout) {
            retry();
        } else {
            env.scheduler().schedule(idleSince + timeout - env.now(), () -> checkProgress(sentRequestId));
        }
    }

    private void retry() {
        if (attempts >= MAX_ATTEMPTS) {
            fail("catchup failed, too many retries");
            return;
        }
        long expectedRequestId = ++requestId;
        long delay = Math.max(0, requestedAt + RETRY_INTERVAL - env.now());
        env.scheduler().schedule(delay, () -> {
            if (active && expectedRequestId == requestId) {
                sendRequest();
            }
        });
    }

    private void fail(String reason) {
        stop();
        replica.onCatchupFailed(reason);
    }

    private int leader() {
        return replica.member().view().leader();
    }
}
