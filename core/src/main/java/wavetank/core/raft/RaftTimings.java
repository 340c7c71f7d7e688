package wavetank.core.raft;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

/**
 * The timer settings of a group, in virtual µs. They are constants in nats-server ({@code raft.go}); its test suite
 * uses shorter values.
 *
 * @param electionMin lower bound of the election timeout
 * @param electionMax upper bound of the election timeout, exclusive
 * @param heartbeat interval between heartbeats
 * @param lostQuorum time without contact after which a peer no longer counts towards the quorum
 * @param lostQuorumCheck interval at which the leader checks for a lost quorum
 */
public record RaftTimings(long electionMin, long electionMax, long heartbeat, long lostQuorum, long lostQuorumCheck) {
    /**
     * The nats-server defaults: election timeout 4 to 9 s, heartbeat 1 s, lost quorum after 10 s, checked every 10 s.
     */
    public static final RaftTimings PRODUCTION =
            new RaftTimings(4 * SECOND, 9 * SECOND, SECOND, 10 * SECOND, 10 * SECOND);

    /**
     * The values of the nats-server test suite: election timeout 1.5 to 3.5 s, heartbeat 50 ms, lost quorum after 2 s,
     * checked every 200 ms.
     */
    public static final RaftTimings TEST_SUITE =
            new RaftTimings(1_500 * MILLISECOND, 3_500 * MILLISECOND, 50 * MILLISECOND, 2 * SECOND, 200 * MILLISECOND);
}
