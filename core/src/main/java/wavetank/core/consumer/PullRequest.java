package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.NEVER;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;

/** A client's request for messages while it waits (NATS {@code waitingRequest}). Times are virtual µs. */
final class PullRequest {
    final Inbox reply;
    final ApiRequest.Next options;

    final long receivedAt;

    /** The id that its client has the consumer for itself with, or empty: said by the client, or given to this request. */
    String pin;

    /** When it is over, or never. */
    final long expiresAt;

    /** Whether it is in the queue. */
    boolean isQueued;

    /** Messages that it still wants. */
    int remaining;

    /** Bytes that it still takes; 0 = any number. */
    int remainingBytes;

    /** Messages that it has got. */
    int delivered;

    /** When it is told that nothing has come, or never. */
    long heartbeatAt;

    PullRequest(Inbox reply, ApiRequest.Next options, long now) {
        this.reply = reply;
        this.options = options;
        this.receivedAt = now;
        this.pin = options.priority().id();
        this.expiresAt = options.expiresNanos() == 0 ? NEVER : now + options.expiresNanos() / NANOS_PER_MICRO;
        this.remaining = options.batch();
        this.remainingBytes = options.maxBytes();
        resetHeartbeat(now);
    }

    /** Something has been sent to it: the next heartbeat is so much later. */
    void resetHeartbeat(long now) {
        heartbeatAt = options.idleHeartbeatNanos() > 0 ? now + options.idleHeartbeatNanos() / NANOS_PER_MICRO : NEVER;
    }

    boolean isExpired(long now) {
        return expiresAt <= now;
    }

    @Override
    public String toString() {
        return reply.subject() + " wants " + remaining;
    }
}
