package wavetank.core.raft.node;

import static wavetank.core.raft.Role.CANDIDATE;
import static wavetank.core.raft.Role.CLOSED;
import static wavetank.core.raft.Role.FOLLOWER;
import static wavetank.core.raft.Role.LEADER;

import java.util.List;
import wavetank.core.raft.Role;

/** The causes of a role change. Each constant lists the new role, followed by the permitted previous roles. */
enum TransitionReason {
    ELECTION_TIMEOUT(CANDIDATE, FOLLOWER, CANDIDATE),
    ELECTION_WON(LEADER, CANDIDATE),

    /**
     * The leader of a quiesced (idle) group is rebuilt as a new node object, which starts as a follower and resumes
     * leading without an election.
     */
    WOKEN(LEADER, FOLLOWER),

    HIGHER_TERM(FOLLOWER, CANDIDATE, LEADER),

    /** An append entry arrived from a leader of the same or a higher term. */
    LEADER_DISCOVERED(FOLLOWER, CANDIDATE, LEADER),

    APPLY_PAUSED(FOLLOWER, CANDIDATE, LEADER),
    STEP_DOWN_REQUESTED(FOLLOWER, LEADER),
    QUORUM_LOST(FOLLOWER, LEADER),
    OVERRUN(FOLLOWER, LEADER),
    REMOVED(FOLLOWER, LEADER),
    LOG_UNREADABLE(FOLLOWER, LEADER),

    /** A follower requested entries or a snapshot that the leader does not have. */
    CATCHUP_FAILED(FOLLOWER, LEADER, FOLLOWER),

    STOPPED(CLOSED, FOLLOWER, CANDIDATE, LEADER),
    LEFT_GROUP(CLOSED, FOLLOWER, LEADER),
    WRITE_FAILED(CLOSED, FOLLOWER, CANDIDATE, LEADER),
    SNAPSHOT_CORRUPT(CLOSED, FOLLOWER);

    private final Role target;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Role> sources;

    TransitionReason(Role target, Role... sources) {
        this.target = target;
        this.sources = List.of(sources);
    }

    boolean allows(Role from, Role to) {
        return to == target && sources.contains(from);
    }
}
