package wavetank.sim.loop;

import wavetank.core.kernel.Event;

/**
 * Stage of delivery at which a message was held. A message held at a later stage was sent earlier, so it is released
 * first.
 */
public enum WaitStage {
    /** The link was cut. */
    ON_LINK(1),
    /** The receiving server was paused or overloaded. */
    IN_SERVER(2),
    /** The receiving Raft node was not running yet. */
    AT_NODE(3);

    /** Amount in µs by which the scheduling time of a released event is backdated. */
    final long backdateMicros;

    WaitStage(int stage) {
        backdateMicros = stage * Event.PRIORITY_BOOST;
    }
}
