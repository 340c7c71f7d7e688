package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.Delivery;

/**
 * Handler that validates and queues pull requests and selects the one that receives the next message (NATS
 * {@code processNextMsgRequest}).
 */
final class PullRequestHandler implements PullQueue.Callbacks {
    /**
     * Time during which a new request is assumed to have a subscriber, because the subscription may not have propagated
     * across a gateway yet (NATS {@code defaultGatewayRecentSubExpiration}).
     */
    private static final long GATEWAY_INTEREST_GRACE_PERIOD = 2 * SECOND;

    private final ConsumerNode node;
    private final ServerContext env;
    private final StatusMessages statusMessages;
    private final PendingMessages pending;
    private final UncommittedDeliveries uncommitted;
    private final PullQueue queue;
    private final PinnedClient pin;
    private ConsumerConfig config;

    PullRequestHandler(
            ConsumerNode node,
            ServerContext env,
            StatusMessages statusMessages,
            PendingMessages pending,
            UncommittedDeliveries uncommitted) {
        this.node = node;
        this.env = env;
        this.statusMessages = statusMessages;
        this.pending = pending;
        this.uncommitted = uncommitted;
        this.queue = new PullQueue(statusMessages, this);
        this.pin = new PinnedClient(env, node);
        this.config = node.config();
        queue.update(config);
    }

    void update(ConsumerConfig newConfig) {
        config = newConfig;
        queue.update(newConfig);
    }

    /** Rejects an invalid request with a status. Returns whether it was rejected. */
    boolean rejectIfInvalid(ApiRequest.Next request, Inbox reply) {
        PullRequestValidator.Rejection rejection = PullRequestValidator.validate(config, request, pin.id());
        if (rejection != null) {
            reject(reply, rejection.code(), rejection.text());
        }
        return rejection != null;
    }

    /** Queues a pull request. Returns false if it was rejected instead. */
    boolean enqueue(ApiRequest.Next request, Inbox reply) {
        pin.refresh(request.priority().id(), pinTimeout());
        if (queue.isFull() && queue.isSweepDue(env.now())) {
            queue.sweep(env.now(), false);
        }
        if (request.noWait() && rejectIfWouldWait(request, reply)) {
            return false;
        }
        if (queue.isFull()) {
            if (request.idleHeartbeatNanos() == 0) {
                reject(reply, PullQueue.CONFLICT, "Exceeded MaxWaiting");
            }
            return false;
        }
        queue.add(new PullRequest(reply, request, env.now()));
        if (node.isReplicated()) {
            node.submit(new ConsumerOp.PullRequestChange(reply, true));
        }
        return true;
    }

    void reject(Inbox reply, int code, String text) {
        send(reply, statusMessages.status(code, text));
    }

    /** Rejects a no-wait request that cannot be served immediately. Returns whether it was rejected. */
    private boolean rejectIfWouldWait(ApiRequest.Next request, Inbox reply) {
        long available = pending.numPending() + pending.redeliveryQueueSize();
        if (available == 0 && request.expiresNanos() == 0) {
            reject(reply, PullQueue.NO_MESSAGES, "No Messages");
            return true;
        }
        if (available > 0) {
            queue.sweep(env.now(), false);
            if (available < queue.requestedMessages()) {
                reject(reply, PullQueue.REQUEST_TIMEOUT, "Requests Pending");
                return true;
            }
        }
        return false;
    }

    /** Returns the request that receives a message of the given size, or null. */
    @Nullable
    PullRequest next(int bytes) {
        return queue.next(
                bytes, new PullQueue.DeliveryContext(env.now(), pending.numPending() + 1, pending.size(), pin.id()));
    }

    /**
     * Restarts the heartbeat interval of a request that has received a message. Sends a 409 status if its batch is
     * complete but its byte limit is not reached.
     */
    void onServed(PullRequest request) {
        request.resetHeartbeat(env.now());
        if (request.remaining <= 0 && request.remainingBytes > 0) {
            send(
                    request.reply,
                    statusMessages.statusWithPending(
                            PullQueue.CONFLICT, "Batch Completed", request.remaining, request.remainingBytes));
        }
    }

    /** Expires requests and sends due heartbeats. {@code isAtEndOfStream} is set if no message is available. */
    void sweep(boolean isAtEndOfStream) {
        queue.sweep(env.now(), isAtEndOfStream);
    }

    /**
     * Sends due heartbeats and timeouts. The leader calls this before delivering more messages, so that heartbeats
     * report the last delivered sequences as they were before those deliveries.
     */
    void checkDeadlines() {
        if (queue.deadline() <= env.now()) {
            queue.sweep(env.now(), true);
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Returns the number of waiting requests that still have a subscriber. */
    int numWaiting() {
        return queue.numWaiting();
    }

    /** Returns the current pin id, or an empty string. */
    String pinId() {
        return pin.id();
    }

    ConsumerInfo.Pinned pinned() {
        return pin.info();
    }

    /** Unpins the pinned client of the priority group. */
    void unpin(String group) {
        pin.release(group);
    }

    /** Returns the earliest request, heartbeat or pin deadline in virtual µs, or {@code NEVER}. */
    long deadline() {
        return Math.min(queue.deadline(), pin.deadline());
    }

    /** Removes the pin if it has expired. */
    void checkPinTimeout() {
        pin.checkTimeout();
    }

    /** Ends all waiting requests with a 409 status. */
    void terminateAll(String text, boolean includePending) {
        queue.terminateAll(text, includePending);
    }

    // ---- queue callbacks

    @Override
    public boolean hasInterest(PullRequest request) {
        Inbox reply = request.reply;
        boolean hasInterest = reply.hasSubject()
                ? env.outbox().hasInterest(node.account(), reply.subject())
                : env.outbox().isConnected(reply);
        return hasInterest
                || env.now() - request.receivedAt < GATEWAY_INTEREST_GRACE_PERIOD
                        && env.outbox().hasGateways();
    }

    @Override
    public void send(Inbox to, Delivery status) {
        env.outbox().deliver(to, status);
    }

    @Override
    public boolean deferCompletion(PullRequest request) {
        return uncommitted.deferCompletion(request);
    }

    @Override
    public void onRemoved(PullRequest request) {
        if (node.isReplicated()) {
            node.submit(new ConsumerOp.PullRequestChange(request.reply, false));
        }
    }

    @Override
    public String assignPin(PullRequest request) {
        return pin.assign(request.options.priority().group(), pinTimeout());
    }

    @Override
    public void clearPin() {
        pin.clear();
    }

    /** Returns the idle time after which a pin expires, in µs. */
    private long pinTimeout() {
        return config.priorityTimeoutNanos() / NANOS_PER_MICRO;
    }
}
