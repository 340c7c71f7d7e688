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
 * The pull requests that wait for messages: who gets the next one, and what those are told that get none (NATS {@code waitQueue}, {@code nextWaiting},
 * {@code processWaiting}).
 */
final class PullQueue {
    /** Policy of a consumer whose requests may set a threshold from which on they help. */
    static final String OVERFLOW = "overflow";

    /** Policy of a consumer that one client has for itself as long as it asks. */
    static final String PINNED = "pinned_client";

    /** Policy of a consumer whose more important requests are served first. */
    static final String PRIORITIZED = "prioritized";

    static final int CONFLICT = 409;
    static final int NO_MESSAGES = 404;
    static final int REQUEST_TIMEOUT = 408;
    private static final int WRONG_PIN = 423;

    /** What the queue needs to know, and whom it tells. */
    interface Callbacks {
        /** Whether the client still listens. */
        boolean hasInterest(PullRequest request);

        void send(Inbox to, Delivery status);

        /**
         * Whether messages for a request are still on their way to a quorum. If so, the request's end is told behind the last of them, as a time-out.
         */
        boolean deferCompletion(PullRequest request);

        /** It waits no more. */
        void onRemoved(PullRequest request);

        /** The consumer is given to the client that asks, for itself: the id that it has it with, or empty if that cannot be. */
        String assignPin(PullRequest request);

        /** The client that has just got the consumer cannot take the message: nobody has it. */
        void clearPin();
    }

    /** What is true when a message looks for somebody who wants it. {@code pin}: the id of the only client that may have it, or empty. */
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
    private int limit;

    /** When all that wait were last looked through. */
    private long sweptAt = -SECOND;

    PullQueue(StatusMessages statusMessages, Callbacks callbacks) {
        this.statusMessages = statusMessages;
        this.callbacks = callbacks;
    }

    /** Whether its requests belong to priority groups. */
    static boolean hasGroups(ConsumerConfig config) {
        return !config.priorityPolicy().isEmpty() && !config.priorityPolicy().equals("none");
    }

    void update(ConsumerConfig config) {
        policy = config.priorityPolicy();
        limit = config.maxWaiting();
    }

    /** How many wait whose clients are still there: the others have no place in what is told, though nothing has removed them yet. */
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
        return waiting.size() == limit;
    }

    /** Whether it is time to find out if some of them are over or have gone: once a second is enough (NATS {@code lwqic}). */
    boolean isSweepDue(long now) {
        return now - sweptAt >= SECOND;
    }

    /** Messages that are wanted. */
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

    /** The request that gets a message of so many bytes, taken account of; null when nobody wants it now. */
    @Nullable
    PullRequest next(int bytes, DeliveryContext context) {
        boolean isUnpinned = policy.equals(PINNED) && context.pin().isEmpty();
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
            } else if (tryAccept(first, bytes, isUnpinned)) {
                return assign(first, bytes);
            }
        }
        return null;
    }

    /** Whether the message can go there; if not, the request is over. A consumer that {@code isUnpinned} belongs to who asks, even if nobody listens there any more. */
    private boolean tryAccept(PullRequest request, int bytes, boolean isUnpinned) {
        if (isUnpinned) {
            request.pin = callbacks.assignPin(request);
        }
        if (request.remainingBytes > 0 && bytes > request.remainingBytes) {
            if (isUnpinned) {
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

    /** One threshold that is reached is enough. */
    private static boolean meetsOverflowThreshold(PullRequest request, DeliveryContext context) {
        long minPending = request.options.priority().minPending();
        long minAckPending = request.options.priority().minAckPending();
        return minPending <= 0 && minAckPending <= 0
                || minPending > 0 && context.pending() >= minPending
                || minAckPending > 0 && context.ackPending() >= minAckPending;
    }

    /** Who has got a message and wants more stands behind the others of its priority. */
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
     * Looks through all that wait: some are over, some have no listener any more, some are told that nothing has come.
     *
     * @param isAtEndOfStream whether there is nothing to be had now: requests that do not want to wait are over
     */
    void sweep(long now, boolean isAtEndOfStream) {
        sweptAt = waiting.isEmpty() ? sweptAt : now;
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

    /** A request that does not want to wait, but may, and has got nothing waits on. */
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

    /** Tells all why they wait in vain; a {@code text} that is empty tells them nothing. */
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

    /** When there is something to tell one of them, or never. */
    long deadline() {
        long next = NEVER;
        for (PullRequest request : waiting) {
            next = Math.min(next, Math.min(request.expiresAt, request.heartbeatAt));
        }
        return next;
    }
}
