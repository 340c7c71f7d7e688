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
 * The deliver subject of a push consumer, with its heartbeat and flow control state and whether it has interest. It has
 * interest if there is a subscription on exactly that subject, in the deliver group if one is set (NATS
 * {@code updateDeliveryInterest}).
 */
final class PushTarget {
    private static final int FLOW_CONTROL_ID_LENGTH = 4;

    private final ServerContext env;
    private final Outbox outbox;
    private final StatusMessages statusMessages;
    private final Outbox.Interest interest;
    private final long heartbeatInterval;
    private final String flowControlSubjectPrefix;
    private final Runnable interestListener;
    private final @Nullable FlowControl flowControl;
    private boolean hasInterest;
    private long heartbeatAt;

    /** Creates the target. {@code interestListener} runs whenever a matching subscription is added or removed. */
    PushTarget(
            ServerContext env,
            ConsumerNode node,
            ConsumerConfig config,
            StatusMessages statusMessages,
            Runnable interestListener) {
        this.env = env;
        this.outbox = env.outbox();
        this.statusMessages = statusMessages;
        this.flowControlSubjectPrefix = "$JS.FC." + node.stream() + "." + node.name() + ".";
        this.interest = new Outbox.Interest(node.account(), config.deliverSubject(), config.deliverGroup());
        this.heartbeatInterval = config.idleHeartbeatNanos() / NANOS_PER_MICRO;
        this.flowControl = config.flowControl() ? new FlowControl() : null;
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

    /** Queries the current interest and returns whether it changed. */
    boolean refreshInterest() {
        boolean hadInterest = hasInterest;
        hasInterest = outbox.hasExactInterest(interest);
        return hadInterest != hasInterest;
    }

    boolean hasInterest() {
        return hasInterest;
    }

    @Nullable
    FlowControl flowControl() {
        return flowControl;
    }

    boolean canAcceptMore() {
        return hasInterest && (flowControl == null || !flowControl.isStalled());
    }

    /** Clears the interest after a delivery reached no subscriber. */
    void onDeliveryFailed() {
        hasInterest = false;
    }

    /**
     * Records a sent message and sends a flow control request if one is due. {@code isFull} means that a consumer with
     * the flow control ack policy has reached its max ack pending limit. This forces a request, because delivery is
     * blocked until the client responds.
     */
    void onSent(int size, boolean isFull, long now) {
        resetHeartbeat(now);
        if (flowControl != null && flowControl.onSent(size, isFull)) {
            sendFlowControlRequest(flowControl, now);
        }
    }

    private void sendFlowControlRequest(FlowControl control, long now) {
        long bits = env.random().bits(RandomStream.IDS, env.server(), now, flowControlSubjectPrefix.hashCode());
        String reply = flowControlSubjectPrefix + NameHash.fromRandomBits(bits, FLOW_CONTROL_ID_LENGTH);
        control.onRequestSent(reply);
        outbox.deliver(inbox(), statusMessages.flowControl(reply));
    }

    /**
     * Sends an idle heartbeat if one is due. If {@code needsResponse} is set, also sends a flow control request, whose
     * response acknowledges messages.
     */
    void sendHeartbeatIfDue(long now, boolean needsResponse) {
        if (heartbeatAt <= now) {
            if (hasInterest) {
                outbox.deliver(
                        inbox(), statusMessages.heartbeat(flowControl == null ? "" : flowControl.pendingReply()));
                if (needsResponse
                        && flowControl != null
                        && flowControl.pendingReply().isEmpty()) {
                    sendFlowControlRequest(flowControl, now);
                }
            }
            resetHeartbeat(now);
        }
    }

    private void resetHeartbeat(long now) {
        heartbeatAt = heartbeatInterval > 0 ? now + heartbeatInterval : NEVER;
    }

    /** Returns the virtual time (µs) of the next heartbeat, or {@code NEVER}. */
    long heartbeatAt() {
        return heartbeatAt;
    }

    void close() {
        outbox.removeInterestListener(interest, interestListener);
    }
}
