package wavetank.sim.net;

import wavetank.core.kernel.Micros;

/**
 * What is wrong with a link, latency apart.
 *
 * @param loss share of messages that are lost on their way, 0 to 1
 * @param duplicate share of messages that come twice; datagrams only
 * @param reorder share of messages that take another latency on top, so that later ones overtake them; datagrams only
 * @param bandwidth bytes per second; {@link #UNLIMITED} = a message's size does not matter
 * @param capacity datagrams that may wait to leave; those that come then are lost. With TCP what has no room waits where it comes from
 */
public record Impairment(double loss, double duplicate, double reorder, long bandwidth, long capacity) {
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** Nothing is. */
    public static final Impairment NONE = new Impairment(0, 0, 0, UNLIMITED, UNLIMITED);

    public boolean isNone() {
        return loss == 0 && duplicate == 0 && reorder == 0 && bandwidth == UNLIMITED && capacity == UNLIMITED;
    }

    /** How long so many bytes take to leave, µs. */
    public long transmissionTime(int bytes) {
        return bandwidth == UNLIMITED ? 0 : Math.multiplyExact((long) bytes, Micros.SECOND) / bandwidth;
    }
}
