package wavetank.sim.cluster.client;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Link;

/** One direction of a client's TCP connection. A lost message is retransmitted and delays all later messages. */
final class ClientChannel {
    /** Linux's {@code tcp_retries2}. In this model the last attempt always succeeds. */
    private static final int MAX_ATTEMPTS = 15;

    private final RandomSource random;

    /** Identifies this channel in random draws, so that channels lose messages independently. */
    private final long channelId;

    private long sentCount;
    private long transmitterFreeAt;
    private long lastArrival;

    ClientChannel(RandomSource random, long channelId) {
        this.random = random;
        this.channelId = channelId;
    }

    /** Returns the arrival time of a message that is sent now and has the given latency, all in µs. */
    long arrivalTime(long now, long latency, int bytes, Impairment impairment) {
        if (!impairment.isNone()) {
            transmitterFreeAt = Math.max(now, transmitterFreeAt) + impairment.transmissionTime(bytes);
            lastArrival = Math.max(lastArrival, transmitterFreeAt + retransmissionDelay(impairment.loss()) + latency);
        }
        return Math.max(lastArrival, now + latency);
    }

    /**
     * Returns the delay until an attempt succeeds. The first retransmission follows after 0.2 s, and the timeout
     * doubles each time.
     */
    private long retransmissionDelay(double loss) {
        long delay = 0;
        long timeout = Link.INITIAL_RTO;
        for (int attempt = 0;
                attempt < MAX_ATTEMPTS && random.uniformDouble(RandomStream.LOSS, channelId, sentCount, attempt) < loss;
                attempt++) {
            delay += timeout;
            timeout = Math.min(2 * timeout, Link.MAX_RTO);
        }
        sentCount++;
        return delay;
    }
}
