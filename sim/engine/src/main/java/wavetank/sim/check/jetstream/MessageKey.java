package wavetank.sim.check.jetstream;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.stream.store.StoredMessage;

/** A 64-bit fingerprint of a message. It excludes the subject, which streams may transform. */
final class MessageKey {
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private MessageKey() {}

    /**
     * Computes the fingerprint. The payload and increment of a counter message are excluded, because they change when
     * it is stored or sourced.
     */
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
