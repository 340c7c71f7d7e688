package wavetank.core.consumer;

import it.unimi.dsi.fastutil.objects.Object2ObjectOpenHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.consumer.Delivery;

/**
 * Messages that clients get as soon as a quorum knows of it, and what clients are told behind their last one (NATS {@code pendingDeliveries}, {@code
 * waitingDeliveries}).
 */
final class UncommittedDeliveries {
    /** On its way to a client. */
    record Message(Inbox to, Delivery delivery) {}

    private static final class Request {
        long lastSeq;
        int remaining;
        int remainingBytes;
    }

    private final Map<Long, Message> messages = new TreeMap<>();

    /** By where the client listens; looked up only. */
    private final Object2ObjectOpenHashMap<Inbox, Request> requests = new Object2ObjectOpenHashMap<>(1);

    void add(Message message) {
        long seq = message.delivery().streamSeq();
        messages.put(seq, message);
        requests.computeIfAbsent(message.to(), to -> new Request()).lastSeq = seq;
    }

    /** Whether messages for that request are held back; then its client is told behind the last one that it was over. */
    boolean deferCompletion(PullRequest request) {
        Request tracked = requests.get(request.reply);
        if (tracked == null) {
            return false;
        }
        tracked.remaining = request.remaining;
        tracked.remainingBytes = request.remainingBytes;
        return true;
    }

    /** A quorum knows of the delivery: the message may go, or null if none was held back. */
    @Nullable
    Message release(long streamSeq) {
        return messages.remove(streamSeq);
    }

    /** What to say behind a message that has been released, or null. */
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
