package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.kernel.NameHash;
import wavetank.core.kernel.RandomStream;

/**
 * Where a push consumer's messages go while somebody listens there: on exactly that subject, in its queue group if it has one (NATS {@code
 * updateDeliveryInterest}).
 */
final class PushTarget {
    private static final int FLOW_ID_LENGTH = 4;

    private final ServerContext env;
    private final Outbox outbox;
    private final StatusMessages statusMessages;
    private final Outbox.Interest interest;
    private final long heartbeatInterval;
    private final String flowSubject;
    private final Runnable interestListener;
    private final @Nullable FlowControl flow;
    private boolean hasInterest;
    private long heartbeatAt;

    /** {@code interestListener}: what to do when somebody begins to listen or ceases to. */
    PushTarget(
            ServerContext env,
            ConsumerNode node,
            ConsumerConfig config,
            StatusMessages statusMessages,
            Runnable interestListener) {
        this.env = env;
        this.outbox = env.outbox();
        this.statusMessages = statusMessages;
        this.flowSubject = "$JS.FC." + node.stream() + "." + node.name() + ".";
        this.interest = new Outbox.Interest(node.account(), config.deliverSubject(), config.deliverGroup());
        this.heartbeatInterval = config.idleHeartbeatNanos() / NANOS_PER_MICRO;
        this.flow = config.flowControl() ? new FlowControl() : null;
        this.interestListener = interestListener;
        resetHeartbeat(env.now());
        outbox.addInterestListener(interest, interestListener);
        refreshInterest();
    }

    boolean matches(ConsumerConfig config) {
        return interest.subject().equals(config.deliverSubject())
                && interest.queue().equals(config.deliverGroup());
    }

    Inbox inbox() {
        return outbox.inbox(interest.account(), interest.subject());
    }

    /** Finds out whether somebody listens; returns whether that is new. */
    boolean refreshInterest() {
        boolean hadInterest = hasInterest;
        hasInterest = outbox.hasExactInterest(interest);
        return hadInterest != hasInterest;
    }

    boolean hasInterest() {
        return hasInterest;
    }

    @Nullable
    FlowControl flow() {
        return flow;
    }

    boolean canAcceptMore() {
        return hasInterest && (flow == null || !flow.isStalled());
    }

    /** A message did not reach anybody. */
    void onDeliveryFailed() {
        hasInterest = false;
    }

    /** A message of that size has been sent; the client is asked now and then whether it keeps up, and at once when {@code isFull}: no other may follow before its answer. */
    void onSent(int size, boolean isFull, long now) {
        resetHeartbeat(now);
        if (flow != null && flow.onSent(size, isFull)) {
            sendFlowControlRequest(flow, now);
        }
    }

    private void sendFlowControlRequest(FlowControl control, long now) {
        long bits = env.random().bits(RandomStream.IDS, env.server(), now, flowSubject.hashCode());
        String reply = flowSubject + NameHash.random(bits, FLOW_ID_LENGTH);
        control.onRequestSent(reply);
        outbox.deliver(inbox(), statusMessages.flowControl(reply));
    }

    /** Tells the client that there is nothing to tell, when it is time to. {@code needsResponse}: its next answer acknowledges something. */
    void sendHeartbeatIfDue(long now, boolean needsResponse) {
        if (heartbeatAt <= now) {
            if (hasInterest) {
                outbox.deliver(inbox(), statusMessages.heartbeat(flow == null ? "" : flow.pendingReply()));
                if (needsResponse && flow != null && flow.pendingReply().isEmpty()) {
                    sendFlowControlRequest(flow, now);
                }
            }
            resetHeartbeat(now);
        }
    }

    /** The next heartbeat is so much later. */
    private void resetHeartbeat(long now) {
        heartbeatAt = heartbeatInterval > 0 ? now + heartbeatInterval : NEVER;
    }

    /** When a heartbeat is due, or never. */
    long heartbeatAt() {
        return heartbeatAt;
    }

    void close() {
        outbox.removeInterestListener(interest, interestListener);
    }
}
