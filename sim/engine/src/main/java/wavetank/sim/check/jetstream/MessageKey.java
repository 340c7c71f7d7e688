package wavetank.sim.check.jetstream;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.stream.store.StoredMessage;

/** 64 bits that tell a message from others, wherever it lies and whatever subject it has there: streams may transform that. */
final class MessageKey {
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private MessageKey() {}

    /** A message that counts has no payload when it is sent and the sum of its subject when it is stored; what it counts changes where it is taken over. */
    static long of(Headers headers, Payload payload) {
        boolean isCounter = !headers.get("Nats-Incr").isEmpty();
        long key = (isCounter ? 1 : payload.hashCode()) * FACTOR;
        key = (key ^ (key >>> 31) ^ headers.get("Nats-Msg-Id").hashCode()) * FACTOR;
        return key ^ (key >>> 29);
    }

    static long of(StoredMessage message) {
        return of(message.headers(), message.payload());
    }
}
