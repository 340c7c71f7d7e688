package wavetank.core.kernel;

/**
 * Identifies an independent stream of random numbers, so that generating an additional number in one stream does not
 * affect the others.
 *
 * <p>{@link RandomSource} computes each number from the seed, the stream and up to three keys, which each constant
 * lists. Changing an id or a key changes the simulation results for existing seeds.
 */
public enum RandomStream {
    /** Message latency. Keys: group, link, departure time. */
    LATENCY(1),
    /** Election timeout. Keys: group, peer, time at which the timer was set. */
    ELECTION_TIMEOUT(2),
    /**
     * Delay before an election that was explicitly requested instead of caused by a timeout. Keys: group, peer, time at
     * which the timer was set.
     */
    CAMPAIGN(3),
    /** The target of a leadership transfer. Keys: group, peer, time. */
    STEP_DOWN_TARGET(4),
    /** The duration of a write or sync. Keys: server or group member, time. */
    DISK(5),
    /** Replica placement. Keys: request counter of the placing server, shuffle step. */
    PLACEMENT(6),
    /** The preferred leader of a new group. Key: request counter. */
    PREFERRED_LEADER(7),
    /** Ids that nats-server generates randomly. Keys: kind, counter. */
    IDS(8),
    /** Phase and jitter of timers. Keys: the server or link, and a counter or the time. */
    TIMER_JITTER(9),
    /** Client behavior. Keys: client, counter. */
    CLIENT(10),
    /**
     * Random choices made by a scenario's target selectors and by the random fault injector (the nemesis). Key:
     * counter.
     */
    NEMESIS(11),
    /** The queue group member that receives a message. Keys: server, counter. */
    QUEUE(12),
    /** The order of two actions that nats-server runs concurrently. Keys: server, group, time. */
    RACE(13),
    /** The effect of an impaired link on a message. Keys: link, message number, attempt. */
    LOSS(14),
    /** The position of file corruption. Keys: store and server, draw number, time. */
    DAMAGE(15),
    /** The remote server that a gateway connects to. Keys: local server, remote server. */
    GATEWAY(16);

    /** An input to the hash that generates every number of this stream. Must never be changed or reused. */
    final long id;

    RandomStream(long id) {
        this.id = id;
    }
}
