package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.SECOND;

/** Lets so many bits a second pass, and one message of the largest size at once (NATS {@code setRateLimit}; a token bucket, kept as the time when it is full). */
final class DeliveryRateLimiter {
    private static final int BITS_PER_BYTE = 8;

    private final long bytesPerSecond;
    private final long burstMicros;

    /** When all that has been sent is paid for, virtual µs. */
    private long bucketFullAt;

    DeliveryRateLimiter(long bitsPerSecond, long burstBytes) {
        this.bytesPerSecond = Math.max(1, bitsPerSecond / BITS_PER_BYTE);
        this.burstMicros = transferMicros(burstBytes);
    }

    private long transferMicros(long bytes) {
        return bytes * SECOND / bytesPerSecond;
    }

    /** Takes account of a message; how long it has to wait, µs. */
    long reserve(long now, int bytes) {
        bucketFullAt = Math.max(bucketFullAt, now) + transferMicros(bytes);
        return Math.max(0, bucketFullAt - burstMicros - now);
    }
}
