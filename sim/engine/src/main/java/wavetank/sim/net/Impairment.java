package wavetank.sim.net;

import wavetank.core.kernel.Micros;

/**
 * Degradation of a link, other than its latency.
 *
 * @param loss probability that a message is lost, 0 to 1
 * @param duplicate probability that a message is duplicated; datagrams only
 * @param reorder probability that a message gets a second latency sample added, so that later messages overtake it;
 *     datagrams only
 * @param bandwidth bytes per second, or {@link #UNLIMITED}
 * @param capacity maximum number of queued datagrams; further ones are dropped. TCP applies back pressure instead
 */
public record Impairment(double loss, double duplicate, double reorder, long bandwidth, long capacity) {
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** A healthy link. */
    public static final Impairment NONE = new Impairment(0, 0, 0, UNLIMITED, UNLIMITED);

    public boolean isNone() {
        return loss == 0 && duplicate == 0 && reorder == 0 && bandwidth == UNLIMITED && capacity == UNLIMITED;
    }

    /** Returns the time in µs needed to transmit this many bytes. */
    public long transmissionTime(int bytes) {
        return bandwidth == UNLIMITED ? 0 : Math.multiplyExact((long) bytes, Micros.SECOND) / bandwidth;
    }
}
