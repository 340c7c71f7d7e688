package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.SECOND;

/**
 * A token bucket that limits delivery to a bit rate, with a burst of one maximum-size message (NATS
 * {@code setRateLimit}).
 */
final class DeliveryRateLimiter {
    private static final int BITS_PER_BYTE = 8;

    private final long bytesPerSecond;
    private final long burstMicros;

    /** Virtual time (µs) at which the bucket is full again. */
    private long bucketFullAt;

    DeliveryRateLimiter(long bitsPerSecond, long burstBytes) {
        this.bytesPerSecond = Math.max(1, bitsPerSecond / BITS_PER_BYTE);
        this.burstMicros = transferMicros(burstBytes);
    }

    private long transferMicros(long bytes) {
        return bytes * SECOND / bytesPerSecond;
    }

    /** Reserves capacity for a message and returns the delay in µs before it may be sent. */
    long reserve(long now, int bytes) {
        bucketFullAt = Math.max(bucketFullAt, now) + transferMicros(bytes);
        return Math.max(0, bucketFullAt - burstMicros - now);
    }
}
