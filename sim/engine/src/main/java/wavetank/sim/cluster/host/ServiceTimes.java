package wavetank.sim.cluster.host;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

/**
 * Server-side delays other than network and disk latency, in µs.
 *
 * <p>Only {@link #ROUTING_POLL}, a nats-server constant, and {@link #CATCHUP_PER_MESSAGE} are known directly. The
 * others are inferred from, or fitted to, end-to-end timings of nats-server v2.14.5 on loopback.
 * {@code ./wavetank conformance} compares against the same timings, so agreement there confirms the fit and not the
 * individual values.
 */
public final class ServiceTimes {
    /**
     * Time from the start of a server process until it connects to its peers. It is inferred from the fastest recovery
     * observed on real servers, 213 ms.
     */
    public static final long BOOT = 80 * MILLISECOND;

    /**
     * NATS {@code defaultSolicitGatewaysDelay}: a starting server lets its own cluster form before it dials other
     * clusters.
     */
    public static final long GATEWAY_DIAL_DELAY = SECOND;

    /** Minimum time to establish a route, including peer discovery. Up to {@link #DIAL_JITTER} is added at random. */
    public static final long DIAL_MIN = 5 * MILLISECOND;

    public static final long DIAL_JITTER = 20 * MILLISECOND;

    /**
     * Interval at which Raft nodes check for a route connection while their server has none (NATS {@code raft.run}).
     */
    public static final long ROUTING_POLL = 100 * MILLISECOND;

    /**
     * Time to create the directories and files of a new Raft group member, excluding the synced write of its peer file.
     * The value is fitted to measurements.
     *
     * <p>It determines whether a replacement replica receives the first message that the leader sends after applying
     * the membership change. A replica that misses this message catches up one second later. Real replicas missed it in
     * 15 of 30, 27 of 59 and 8 of 16 trials under light load, but in only 31 of 180 under CPU contention. With this
     * value, about 40% of simulated replicas miss it.
     */
    public static final long CREATE_GROUP_FILES = 900;

    /**
     * Time to load, send and store one message during replica catch-up. With 1 KiB messages, real server logs show 7 to
     * 9 µs per message in a catch-up of 100,000 messages, and 10 to 18 µs in a catch-up of a few thousand.
     */
    public static final long CATCHUP_PER_MESSAGE = 10;

    /**
     * Time to handle any message; an assumption based on {@link #CATCHUP_PER_MESSAGE}. It is modelled only on
     * overloaded servers.
     */
    public static final long HANDLE_MESSAGE = 10;

    private ServiceTimes() {}
}
