package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.NEVER;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;

/** A waiting pull request (NATS {@code waitingRequest}). Times are in virtual µs. */
final class PullRequest {
    final Inbox reply;
    final ApiRequest.Next options;

    final long receivedAt;

    /** The pin id that the client sent or that was assigned to this request, or empty. */
    String pin;

    /** Expiry time, or {@code NEVER}. */
    final long expiresAt;

    /** Whether the request is in the queue. */
    boolean isQueued;

    /** Number of messages still requested. */
    int remaining;

    /** Number of bytes still allowed; 0 means unlimited. */
    int remainingBytes;

    /** Number of messages delivered so far. */
    int delivered;

    /** Time of the next idle heartbeat, or {@code NEVER}. */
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

    /** Restarts the heartbeat interval after something was sent to the client. */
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
