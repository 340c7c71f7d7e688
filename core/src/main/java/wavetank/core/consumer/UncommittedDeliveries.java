package wavetank.core.consumer;

import it.unimi.dsi.fastutil.objects.Object2ObjectOpenHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.consumer.Delivery;

/**
 * Holds back deliveries until the consumer's Raft group has committed them, along with the final status of pull
 * requests that ended in the meantime (NATS {@code pendingDeliveries}, {@code waitingDeliveries}).
 */
final class UncommittedDeliveries {
    /** A delivery and its recipient. */
    record Message(Inbox to, Delivery delivery) {}

    private static final class Request {
        long lastSeq;
        int remaining;
        int remainingBytes;
    }

    private final Map<Long, Message> messages = new TreeMap<>();

    /**
     * Requests with held deliveries, by reply inbox. The map is never iterated, so its order cannot affect determinism.
     */
    private final Object2ObjectOpenHashMap<Inbox, Request> requests = new Object2ObjectOpenHashMap<>(1);

    void add(Message message) {
        long seq = message.delivery().streamSeq();
        messages.put(seq, message);
        requests.computeIfAbsent(message.to(), to -> new Request()).lastSeq = seq;
    }

    /**
     * Defers the request's final status until its last held delivery is sent. Returns false if it has no held
     * deliveries.
     */
    boolean deferCompletion(PullRequest request) {
        Request tracked = requests.get(request.reply);
        if (tracked == null) {
            return false;
        }
        tracked.remaining = request.remaining;
        tracked.remainingBytes = request.remainingBytes;
        return true;
    }

    /** Removes and returns the held message for a committed delivery, or returns null if there is none. */
    @Nullable
    Message release(long streamSeq) {
        return messages.remove(streamSeq);
    }

    /** Returns the deferred status to send after a released message, or null. */
    @Nullable
    Delivery finalStatus(Message released, StatusMessages statusMessages) {
        Request request = requests.get(released.to());
        if (request == null || request.lastSeq != released.delivery().streamSeq()) {
            return null;
        }
        requests.remove(released.to());
        boolean isIncomplete = request.remaining > 0 || request.remainingBytes > 0;
        return isIncomplete
                ? statusMessages.statusWithPending(
                        PullQueue.REQUEST_TIMEOUT, "Request Timeout", request.remaining, request.remainingBytes)
                : null;
    }
}
