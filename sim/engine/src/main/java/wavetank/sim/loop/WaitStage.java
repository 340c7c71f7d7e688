package wavetank.sim.loop;

import wavetank.core.kernel.Event;

/** Where something has had to wait, in the order of its way: what has come farther was sent earlier. */
public enum WaitStage {
    /** Its link was cut. */
    ON_LINK(1),
    /** Its server was paused or had too much to do. */
    IN_SERVER(2),
    /** The loop of its node did not run yet. */
    AT_NODE(3);

    /** How much earlier it counts as made, µs. */
    final long headStart;

    WaitStage(int driver) {
        headStart = driver * Event.PRIORITY_BOOST;
    }
}
