package wavetank.core.server.replica;

import wavetank.core.api.ServerContext;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;

/**
 * Hand-overs that are a race in the real server: a leader is told to step down while another thread closes its RAFT node. When that is faster, the
 * others wait for their election timeout. Each is drawn as often as it was seen to go well on servers of 2.14.5.
 */
enum ShutdownRace {
    /** A stream's leader, when JetStream is switched off in a running server: 13 of 20 (NATS {@code monitorStream}, {@code shutdownRaftNodes}). */
    STREAM_SWITCHED_OFF(65),

    /** A consumer's leader in the same case: 6 of 20. */
    CONSUMER_SWITCHED_OFF(30),

    /** A consumer's leader whose stream leaves the server: 73 of 76 (NATS {@code stopWithFlags}, {@code monitorConsumer}). */
    CONSUMER_LEAVES_WITH_STREAM(96);

    private final int successPercent;

    ShutdownRace(int successPercent) {
        this.successPercent = successPercent;
    }

    /** Whether that leader hands over in time. */
    boolean transferSucceeds(ServerContext env, RaftMember leader) {
        int group = leader.group().hashCode();
        return env.random().below(100, RandomStream.RACE, env.server(), group, env.now()) < successPercent;
    }
}
