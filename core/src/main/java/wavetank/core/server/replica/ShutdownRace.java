package wavetank.core.server.replica;

import wavetank.core.api.ServerContext;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;

/**
 * Leadership transfers that race with shutdown in nats-server: one goroutine steps the leader down while another closes
 * its Raft node. If the close wins, the followers wait for their election timeout. The success rates were measured on
 * 2.14.5.
 */
enum ShutdownRace {
    /**
     * A stream leader when JetStream is disabled on a running server. The transfer succeeded in 13 of 20 trials (NATS
     * {@code monitorStream}, {@code shutdownRaftNodes}).
     */
    STREAM_ON_DISABLE(65),

    /** A consumer leader when JetStream is disabled on a running server. The transfer succeeded in 6 of 20 trials. */
    CONSUMER_ON_DISABLE(30),

    /**
     * A consumer leader whose stream moves off the server. The transfer succeeded in 73 of 76 trials (NATS
     * {@code stopWithFlags}, {@code monitorConsumer}).
     */
    CONSUMER_LEAVES_WITH_STREAM(96);

    private final int successPercent;

    ShutdownRace(int successPercent) {
        this.successPercent = successPercent;
    }

    /** Decides at random whether the leadership transfer happens before the node closes. */
    boolean transferSucceeds(ServerContext env, RaftMember leader) {
        int group = leader.group().hashCode();
        return env.random().below(100, RandomStream.RACE, env.server(), group, env.now()) < successPercent;
    }
}
