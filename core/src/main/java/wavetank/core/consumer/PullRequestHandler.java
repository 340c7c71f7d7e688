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

/** Takes the requests of a pull consumer's clients, and finds the one that gets the next message (NATS {@code processNextMsgRequest}). */
final class PullRequestHandler implements PullQueue.Callbacks {
    /** So long a request counts as one that somebody waits for, where other clusters might not have said so yet (NATS {@code defaultGatewayRecentSubExpiration}). */
    private static final long GATEWAY_INTEREST_GRACE = 2 * SECOND;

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

    /** Whether a client asks for what it cannot have, and is told so. */
    boolean rejectIfInvalid(ApiRequest.Next request, Inbox reply) {
        PullRequestValidator.Rejection rejection = PullRequestValidator.validate(config, request, pin.id());
        if (rejection != null) {
            reject(reply, rejection.code(), rejection.text());
        }
        return rejection != null;
    }

    /** A client asks for messages; whether it waits for them now. */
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

    /** Whether a request that does not want to wait would have to. */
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

    /** The request that gets a message of so many bytes, or null. */
    @Nullable
    PullRequest next(int bytes) {
        return queue.next(
                bytes, new PullQueue.DeliveryContext(env.now(), pending.numPending() + 1, pending.size(), pin.id()));
    }

    /** A request has got a message. */
    void onServed(PullRequest request) {
        request.resetHeartbeat(env.now());
        if (request.remaining <= 0 && request.remainingBytes > 0) {
            send(
                    request.reply,
                    statusMessages.statusWithPending(
                            PullQueue.CONFLICT, "Batch Completed", request.remaining, request.remainingBytes));
        }
    }

    /** Looks through all that wait; {@code isAtEndOfStream}: there is nothing to be had now. */
    void sweep(boolean isAtEndOfStream) {
        queue.sweep(env.now(), isAtEndOfStream);
    }

    /** Those for whom it is time are told that nothing has come, or that it is over, before the consumer looks on: their heartbeat says how far it was. */
    void checkDeadlines() {
        if (queue.deadline() <= env.now()) {
            queue.sweep(env.now(), true);
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** How many wait whose clients are still there. */
    int numWaiting() {
        return queue.numWaiting();
    }

    /** The only client that gets messages, by its id, or empty. */
    String pinId() {
        return pin.id();
    }

    ConsumerInfo.Pinned pinned() {
        return pin.info();
    }

    /** The consumer is free for others than the client of that group that has it for itself. */
    void unpin(String group) {
        pin.release(group);
    }

    /** When there is something to do for those who wait, or never. */
    long deadline() {
        return Math.min(queue.deadline(), pin.deadline());
    }

    /** The client that has the consumer for itself may have been silent for too long. */
    void checkPin() {
        pin.checkTimeout();
    }

    /** Those who wait are told why they do in vain. */
    void terminateAll(String text, boolean includePending) {
        queue.terminateAll(text, includePending);
    }

    // ---- what the queue asks

    @Override
    public boolean hasInterest(PullRequest request) {
        Inbox reply = request.reply;
        boolean hasInterest = reply.isSubject()
                ? env.outbox().hasInterest(node.account(), reply.subject())
                : env.outbox().isConnected(reply);
        return hasInterest
                || env.now() - request.receivedAt < GATEWAY_INTEREST_GRACE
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

    /** For how many µs the client that has the consumer for itself may be silent. */
    private long pinTimeout() {
        return config.priorityTimeoutNanos() / NANOS_PER_MICRO;
    }
}
