package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NEVER;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.Delivery;

/**
 * The queue of waiting pull requests. It selects the recipient of each message and sends a status message to each
 * request that ends before its batch is complete (NATS {@code waitQueue}, {@code nextWaiting}, {@code processWaiting}).
 */
final class PullQueue {
    /**
     * Priority policy under which a request is served only while the consumer's backlog reaches the request's
     * threshold.
     */
    static final String OVERFLOW = "overflow";

    /** Priority policy under which one client receives all messages for as long as it keeps pulling. */
    static final String PINNED = "pinned_client";

    /** Priority policy under which requests are served in priority order. */
    static final String PRIORITIZED = "prioritized";

    static final int CONFLICT = 409;
    static final int NO_MESSAGES = 404;
    static final int REQUEST_TIMEOUT = 408;
    private static final int WRONG_PIN = 423;

    /** Callbacks through which the queue accesses the consumer and its clients. */
    interface Callbacks {
        /** Returns whether the request's reply subject still has a subscriber. */
        boolean hasInterest(PullRequest request);

        void send(Inbox to, Delivery status);

        /**
         * Defers the request's timeout status if any of its deliveries are not yet committed, and returns whether it
         * did. The status is then sent after the last of those deliveries.
         */
        boolean deferCompletion(PullRequest request);

        /** Called when a request leaves the queue. */
        void onRemoved(PullRequest request);

        /** Pins the request's client and returns the pin id, or an empty string if it cannot be pinned. */
        String assignPin(PullRequest request);

        /** Removes a pin that was just assigned, because its client cannot accept the message. */
        void clearPin();
    }

    /**
     * The consumer state against which requests are matched. {@code pending} is the number of undelivered messages,
     * {@code ackPending} the number awaiting acknowledgment, and {@code pin} the current pin id, or empty.
     */
    record DeliveryContext(long now, long pending, int ackPending, String pin) {}

    private enum Eligibility {
        ELIGIBLE,
        SKIP,
        PIN_MISMATCH
    }

    private final StatusMessages statusMessages;
    private final Callbacks callbacks;
    private final List<PullRequest> waiting = new ArrayList<>();
    private String policy = "";
    private int maxWaiting;

    /** Virtual time (µs) at which {@link #sweep} last checked the waiting requests. */
    private long lastSweepAt = -SECOND;

    PullQueue(StatusMessages statusMessages, Callbacks callbacks) {
        this.statusMessages = statusMessages;
        this.callbacks = callbacks;
    }

    /** Returns whether the consumer uses priority groups. */
    static boolean usesPriorityGroups(ConsumerConfig config) {
        return !config.priorityPolicy().isEmpty() && !config.priorityPolicy().equals("none");
    }

    void update(ConsumerConfig config) {
        policy = config.priorityPolicy();
        maxWaiting = config.maxWaiting();
    }

    /**
     * Returns the number of waiting requests whose reply subject still has a subscriber. Requests without one are not
     * counted, even if they are still in the queue.
     */
    int numWaiting() {
        int count = 0;
        for (PullRequest request : waiting) {
            count += callbacks.hasInterest(request) ? 1 : 0;
        }
        return count;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean isFull() {
        return waiting.size() == maxWaiting;
    }

    /**
     * Returns whether a second has passed since {@link #sweep} last checked the waiting requests (NATS {@code lwqic}).
     */
    boolean isSweepDue(long now) {
        return now - lastSweepAt >= SECOND;
    }

    /** Returns the total number of messages that the waiting requests still need. */
    long requestedMessages() {
        long sum = 0;
        for (PullRequest request : waiting) {
            sum += request.remaining;
        }
        return sum;
    }

    void add(PullRequest request) {
        int index = waiting.size();
        if (policy.equals(PRIORITIZED)) {
            int priority = priority(request);
            while (index > 0 && priority(waiting.get(index - 1)) > priority) {
                index--;
            }
        }
        waiting.add(index, request);
        request.isQueued = true;
    }

    private static int priority(PullRequest request) {
        return request.options.priority().isSpecified()
                ? request.options.priority().priority()
                : Integer.MAX_VALUE;
    }

    /**
     * Selects the request that receives a message of the given size and deducts the message from its remaining message
     * and byte counts. Returns null if no request is eligible.
     */
    @Nullable
    PullRequest next(int bytes, DeliveryContext context) {
        boolean needsPin = policy.equals(PINNED) && context.pin().isEmpty();
        int skipped = 0;
        while (!waiting.isEmpty()) {
            PullRequest first = waiting.get(0);
            if (first.isExpired(context.now())) {
                completeOrExpire(first, true);
                continue;
            }
            Eligibility eligibility = eligibility(first, context);
            if (eligibility == Eligibility.SKIP) {
                waiting.remove(0);
                waiting.add(first);
                if (++skipped >= waiting.size()) {
                    return null;
                }
            } else if (eligibility == Eligibility.PIN_MISMATCH) {
                terminate(
                        first,
                        statusMessages.statusWithPending(
                                WRONG_PIN, "Nats-Wrong-Pin-Id", first.remaining, first.remainingBytes));
            } else if (tryAccept(first, bytes, needsPin)) {
                return assign(first, bytes);
            }
        }
        return null;
    }

    /**
     * Returns whether the request can receive the message, and removes the request if not. If the group has no pinned
     * client yet, this request's client is pinned first, even if it has unsubscribed.
     */
    private boolean tryAccept(PullRequest request, int bytes, boolean needsPin) {
        if (needsPin) {
            request.pin = callbacks.assignPin(request);
        }
        if (request.remainingBytes > 0 && bytes > request.remainingBytes) {
            if (needsPin) {
                callbacks.clearPin();
            }
            terminate(
                    request,
                    statusMessages.statusWithPending(
                            CONFLICT, "Message Size Exceeds MaxBytes", request.remaining, request.remainingBytes));
            return false;
        }
        if (!callbacks.hasInterest(request)) {
            remove(request);
            return false;
        }
        return true;
    }

    private Eligibility eligibility(PullRequest request, DeliveryContext context) {
        if (policy.equals(PINNED) && !request.pin.equals(context.pin())) {
            if (!request.pin.isEmpty()) {
                return Eligibility.PIN_MISMATCH;
            }
            return context.pin().isEmpty() ? Eligibility.ELIGIBLE : Eligibility.SKIP;
        }
        return policy.equals(OVERFLOW) && !meetsOverflowThreshold(request, context)
                ? Eligibility.SKIP
                : Eligibility.ELIGIBLE;
    }

    /** Returns whether the request sets no threshold or at least one of its thresholds is reached. */
    private static boolean meetsOverflowThreshold(PullRequest request, DeliveryContext context) {
        long minPending = request.options.priority().minPending();
        long minAckPending = request.options.priority().minAckPending();
        return minPending <= 0 && minAckPending <= 0
                || minPending > 0 && context.pending() >= minPending
                || minAckPending > 0 && context.ackPending() >= minAckPending;
    }

    /**
     * Deducts a message from the first request's remaining message and byte counts. If the request needs more messages,
     * it moves behind the other requests of the same priority.
     */
    private PullRequest assign(PullRequest first, int bytes) {
        if (first.remainingBytes > 0) {
            first.remainingBytes -= bytes;
            if (first.remainingBytes == 0) {
                first.remaining = 1;
            }
        }
        first.delivered++;
        first.remaining--;
        waiting.remove(0);
        if (first.remaining > 0) {
            add(first);
        } else {
            first.isQueued = false;
            callbacks.onRemoved(first);
        }
        return first;
    }

    /**
     * Removes requests that have expired or lost their subscriber, and sends due heartbeats.
     *
     * @param isAtEndOfStream whether no message is available, which ends no-wait requests
     */
    void sweep(long now, boolean isAtEndOfStream) {
        lastSweepAt = waiting.isEmpty() ? lastSweepAt : now;
        for (PullRequest request : List.copyOf(waiting)) {
            boolean isExpired = request.isExpired(now);
            if (isExpired || isAtEndOfStream && request.options.noWait()) {
                completeOrExpire(request, isExpired);
            }
            if (!request.isQueued) {
                continue;
            }
            if (!callbacks.hasInterest(request)) {
                remove(request);
            } else if (request.heartbeatAt <= now) {
                callbacks.send(request.reply, statusMessages.heartbeat());
                request.resetHeartbeat(now);
            }
        }
    }

    /**
     * Ends an expired or no-wait request. A no-wait request that has an expiry time stays queued until it has received
     * a message or expires.
     */
    private void completeOrExpire(PullRequest request, boolean isExpired) {
        if (callbacks.deferCompletion(request)) {
            remove(request);
        } else if (isExpired) {
            terminate(
                    request,
                    statusMessages.statusWithPending(
                            REQUEST_TIMEOUT, "Request Timeout", request.remaining, request.remainingBytes));
        } else if (request.expiresAt == NEVER || request.delivered > 0) {
            terminate(request, statusMessages.status(NO_MESSAGES, "No Messages"));
        }
    }

    private void terminate(PullRequest request, Delivery status) {
        callbacks.send(request.reply, status);
        remove(request);
    }

    private void remove(PullRequest request) {
        waiting.remove(request);
        request.isQueued = false;
        callbacks.onRemoved(request);
    }

    /**
     * Ends all requests with a 409 status, or without a status if {@code text} is empty.
     *
     * @param includePending whether the status reports each request's remaining message and byte counts
     */
    void terminateAll(String text, boolean includePending) {
        for (PullRequest request : List.copyOf(waiting)) {
            if (!text.isEmpty()) {
                callbacks.send(
                        request.reply,
                        includePending
                                ? statusMessages.statusWithPending(
                                        CONFLICT, text, request.remaining, request.remainingBytes)
                                : statusMessages.status(CONFLICT, text));
            }
        }
        waiting.forEach(request -> request.isQueued = false);
        waiting.clear();
    }

    /** Returns the earliest expiry or heartbeat time in virtual µs, or {@code NEVER}. */
    long deadline() {
        long earliest = NEVER;
        for (PullRequest request : waiting) {
            earliest = Math.min(earliest, Math.min(request.expiresAt, request.heartbeatAt));
        }
        return earliest;
    }
}
