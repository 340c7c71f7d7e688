package wavetank.sim.cluster.client;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Link;

/** One direction of a client's connection, over TCP: what is lost is sent again, and holds up all behind it. */
final class ClientChannel {
    /** Linux makes so many attempts ({@code tcp_retries2}); the last one comes through here. */
    private static final int MAX_ATTEMPTS = 15;

    private final RandomSource random;

    /** A coordinate of its draws. */
    private final long number;

    private long sent;
    private long transmitterFreeAt;
    private long lastArrival;

    ClientChannel(RandomSource random, long number) {
        this.random = random;
        this.number = number;
    }

    /** When so many bytes arrive that are sent now and take {@code latency}, µs. */
    long arrivalTime(long now, long latency, int bytes, Impairment impairment) {
        if (!impairment.isNone()) {
            transmitterFreeAt = Math.max(now, transmitterFreeAt) + impairment.transmissionTime(bytes);
            lastArrival = Math.max(lastArrival, transmitterFreeAt + retransmissionDelay(impairment.loss()) + latency);
        }
        return Math.max(lastArrival, now + latency);
    }

    /** How long it takes until an attempt comes through: the next one 0.2 s after the first, then at twice the distance each time. */
    private long retransmissionDelay(double loss) {
        long delay = 0;
        long timeout = Link.INITIAL_RTO;
        for (int attempt = 0;
                attempt < MAX_ATTEMPTS && random.unit(RandomStream.LOSS, number, sent, attempt) < loss;
                attempt++) {
            delay += timeout;
            timeout = Math.min(2 * timeout, Link.MAX_RTO);
        }
        sent++;
        return delay;
    }
}
