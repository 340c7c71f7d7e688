package wavetank.sim.check.raft;

import java.util.EnumSet;
import java.util.Set;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Waiver;
import wavetank.sim.cluster.raft.StorageLoss;

/** What has happened to a group that excuses what it does from then on. */
final class WaiverTracker {
    private final CheckerConfig config;
    private final Set<Waiver> granted = EnumSet.noneOf(Waiver.class);
    private boolean storageLost;
    private boolean voteLost;
    private boolean corrupted;
    private boolean membershipChangedDuringFault;
    private boolean changeIgnored;
    private boolean removedPeerCounted;
    private boolean ownChangeInFlight;
    private boolean rebootstrapped;
    private boolean peerSetFromLog;
    private boolean snapshotLost;
    private boolean clockSkewed;
    private boolean staleLeaderRead;

    WaiverTracker(CheckerConfig config) {
        this.config = config;
    }

    /** One of its servers has lost something. */
    void recordLoss(StorageLoss loss) {
        storageLost = true;
        voteLost |= loss == StorageLoss.WIPED || loss == StorageLoss.VOTE || loss == StorageLoss.PEERS;
        corrupted |= loss == StorageLoss.DAMAGED;
    }

    /** Its peer set changes while a fault is in force. */
    void recordMembershipChangeDuringFault() {
        membershipChangedDuringFault = true;
    }

    /** One of its members does not heed a change that its log holds. */
    void recordIgnoredChange() {
        changeIgnored = true;
    }

    /** Whether what it commits just now has a quorum only with a peer that is being removed. */
    void setRemovedPeerCounted(boolean counted) {
        removedPeerCounted = counted;
    }

    /** Newcomers have elected one of them, without any of those who were there before. */
    void recordRebootstrap() {
        rebootstrapped = true;
    }

    /** Whether the change of a member itself is in flight there. */
    void setOwnChangeInFlight(boolean inFlight) {
        ownChangeInFlight = inFlight;
    }

    /** Whether a member goes by a peer set that its log has told it. */
    void setPeerSetFromLog(boolean fromLog) {
        peerSetFromLog = fromLog;
    }

    /** Whether all that is wrong just now is the index of a snapshot that a member lost with its log. */
    void setSnapshotLost(boolean lost) {
        snapshotLost = lost;
    }

    /** Its log has something that excuses it for good. */
    void grant(Waiver waiver) {
        granted.add(waiver);
    }

    /** Whether the wall clock of a server has been wrong. */
    void setClockSkewed(boolean skewed) {
        clockSkewed = skewed;
    }

    /** Whether what is looked at just now was read from a leader that has been replaced. */
    void setStaleLeaderRead(boolean stale) {
        staleLeaderRead = stale;
    }

    /** The textbook has no excuse. */
    Severity severity(Invariant invariant) {
        boolean waived = invariant.excuses().stream().anyMatch(this::applies);
        return waived && !config.hasVersion(RaftProfile.TEXTBOOK) ? Severity.ANOMALY : Severity.VIOLATION;
    }

    private boolean applies(Waiver waiver) {
        return switch (waiver) {
            case STORAGE_LOSS -> storageLost;
            case VOTE_LOSS -> voteLost;
            case UNSAFE_MEMBERSHIP_CHANGE -> membershipChangedDuringFault && config.hasVersion(RaftProfile.V2_12_1);
            case MEMBERSHIP_CHANGE_IGNORED -> changeIgnored && config.hasVersion(RaftProfile.V2_14_5);
            case REMOVED_PEER_COUNTED -> removedPeerCounted && config.hasVersion(RaftProfile.V2_14_5);
            case GROUP_REBOOTSTRAPPED -> rebootstrapped;
            case STALE_PEER_SET -> peerSetFromLog || granted.contains(waiver);
            case PREMATURE_DELETE, REPLICA_HALTED, REPLACED_PEER_REJOINED, NON_MEMBER_ELECTED ->
                granted.contains(waiver);
            case SNAPSHOT_LOST -> snapshotLost && storageLost;
            case SNAPSHOT_IGNORED -> corrupted && config.hasVersion(RaftProfile.V2_12_1);
            case CLOCK_SKEW -> clockSkewed;
            case STALE_LEADER_READ -> staleLeaderRead;
            case OWN_CHANGE_IN_FLIGHT -> ownChangeInFlight && config.hasVersion(RaftProfile.V2_14_5);
        };
    }
}
