package wavetank.sim.cluster.host;

/** Lifecycle state of a simulated server. */
public enum ServerState {
    UP,
    PAUSED,
    LAME_DUCK,
    /** Shutting down cleanly: the server refuses new clients and is about to exit. */
    STOPPING,
    /** Not started yet, or shut down cleanly. */
    DOWN,
    KILLED,
    /** The machine has no power. Unsynced writes may be lost. */
    POWER_OFF
}
