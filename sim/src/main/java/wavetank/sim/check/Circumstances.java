package wavetank.sim.check;

import java.util.EnumSet;
import java.util.Set;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.cluster.Loss;

/** What has happened to a group that excuses what it does from then on. */
final class Circumstances {
    private final Rules rules;
    private final Set<Excuse> logged = EnumSet.noneOf(Excuse.class);
    private boolean storageLost;
    private boolean voteLost;
    private boolean damaged;
    private boolean membersChangedInFault;
    private boolean changeDisregarded;
    private boolean removedCounted;
    private boolean ownChange;
    private boolean begunAnew;
    private boolean peerSetFromLog;
    private boolean snapshotGone;
    private boolean wrongClock;
    private boolean deposedRead;

    Circumstances(Rules rules) {
        this.rules = rules;
    }

    /** One of its servers has lost something. */
    void lost(Loss loss) {
        storageLost = true;
        voteLost |= loss == Loss.WIPED || loss == Loss.VOTE || loss == Loss.PEERS;
        damaged |= loss == Loss.DAMAGED;
    }

    /** Its peer set changes while a fault is in force. */
    void membersChangedInFault() {
        membersChangedInFault = true;
    }

    /** One of its members does not heed a change that its log holds. */
    void changeDisregarded() {
        changeDisregarded = true;
    }

    /** Whether what it commits just now has a quorum only with a peer that is being removed. */
    void removedCounted(boolean counted) {
        removedCounted = counted;
    }

    /** Newcomers have elected one of them, without any of those who were there before. */
    void begunAnew() {
        begunAnew = true;
    }

    /** Whether the change of a member itself is in flight there. */
    void ownChange(boolean inFlight) {
        ownChange = inFlight;
    }

    /** Whether a member goes by a peer set that its log has told it. */
    void peerSetFromLog(boolean told) {
        peerSetFromLog = told;
    }

    /** Whether all that is wrong just now is the index of a snapshot that a member lost with its log. */
    void snapshotGone(boolean gone) {
        snapshotGone = gone;
    }

    /** Its log has something that excuses it for good. */
    void logged(Excuse excuse) {
        logged.add(excuse);
    }

    /** Whether the wall clock of a server has been wrong. */
    void wrongClock(boolean wrong) {
        wrongClock = wrong;
    }

    /** Whether what is looked at just now was read from a leader that has been replaced. */
    void deposedRead(boolean deposed) {
        deposedRead = deposed;
    }

    /** The textbook has no excuse. */
    Severity severity(Invariant invariant) {
        boolean excused = invariant.excuses().stream().anyMatch(this::holds);
        return excused && !rules.knows(RaftProfile.TEXTBOOK) ? Severity.ANOMALY : Severity.VIOLATION;
    }

    private boolean holds(Excuse excuse) {
        return switch (excuse) {
            case STORAGE_LOSS -> storageLost;
            case VOTE_LOSS -> voteLost;
            case LOOSE_MEMBERSHIP -> membersChangedInFault && rules.knows(RaftProfile.V2_12_1);
            case CHANGE_DISREGARDED -> changeDisregarded && rules.knows(RaftProfile.V2_14_5);
            case REMOVED_COUNTED -> removedCounted && rules.knows(RaftProfile.V2_14_5);
            case BEGUN_ANEW -> begunAnew;
            case PEER_SET_FROM_LOG -> peerSetFromLog || logged.contains(excuse);
            case VAIN_DELETE, HALTED, RETURNED_MEMBER, STRANGER_ELECTED -> logged.contains(excuse);
            case SNAPSHOT_GONE -> snapshotGone && storageLost;
            case SNAPSHOT_IGNORED -> damaged && rules.knows(RaftProfile.V2_12_1);
            case WRONG_CLOCK -> wrongClock;
            case DEPOSED_READ -> deposedRead;
            case OWN_CHANGE -> ownChange && rules.knows(RaftProfile.V2_14_5);
        };
    }
}
