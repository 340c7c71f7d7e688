package wavetank.sim.loop;

/** Where something has had to wait, in the order of its way: what has come farther was sent earlier. */
public enum Waited {
    /** Its link was cut. */
    ON_LINK,
    /** Its server was paused or had too much to do. */
    IN_SERVER,
    /** The loop of its node did not run yet. */
    AT_NODE
}
