package wavetank.sim.cluster;

import wavetank.core.raft.Message;

/** A RAFT message under way, or a cell of the pool for one. */
final class Flight extends Message {
    /** What it travels on. Whoever is at its end when it arrives takes it. */
    Lane lane;

    @SuppressWarnings("NullAway.Init") // a cell of the pool has none until it is addressed
    Flight() {}

    /** It travels on the present connection of that lane. */
    void address(Lane way) {
        lane = way;
        group = way.group.id;
        from = way.from;
        to = way.to;
        connection = way.link.connection();
    }

    /** Says the same as another one, and goes the same way. */
    void repeat(Flight other) {
        copy(other);
        time = other.time;
        lane = other.lane;
    }
}
