package wavetank.sim.check.raft;

import java.util.EnumSet;
import java.util.Set;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Waiver;
import wavetank.sim.cluster.raft.StorageLoss;

/**
 * Tracks which waivers apply to one Raft group. A waiver is a condition under which an invariant violation counts as a
 * known NATS anomaly.
 */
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

    /** Records a storage loss on one of the group's servers. */
    void recordLoss(StorageLoss loss) {
        storageLost = true;
        voteLost |= loss == StorageLoss.WIPED || loss == StorageLoss.VOTE || loss == StorageLoss.PEERS;
        corrupted |= loss == StorageLoss.DAMAGED;
    }

    /** Records that the peer set changed while a fault was active. */
    void recordMembershipChangeDuringFault() {
        membershipChangedDuringFault = true;
    }

    /** Records that a member ignored a membership change in its log. */
    void recordIgnoredChange() {
        changeIgnored = true;
    }

    /** Sets whether the current commit reaches a quorum only by counting a peer that is being removed. */
    void setRemovedPeerCounted(boolean counted) {
        removedPeerCounted = counted;
    }

    /** Records that new members elected a leader without any of the previous members. */
    void recordRebootstrap() {
        rebootstrapped = true;
    }

    /** Sets whether any member has an uncommitted change of its own membership. */
    void setOwnChangeInFlight(boolean inFlight) {
        ownChangeInFlight = inFlight;
    }

    /** Sets whether any member is using a peer set that it took from its log. */
    void setPeerSetFromLog(boolean fromLog) {
        peerSetFromLog = fromLog;
    }

    /** Sets whether the violation being reported concerns only the index of a snapshot that was lost with the log. */
    void setSnapshotLost(boolean lost) {
        snapshotLost = lost;
    }

    /** Grants a waiver for the rest of the run. */
    void grant(Waiver waiver) {
        granted.add(waiver);
    }

    /** Sets whether any server's wall clock has been skewed. */
    void setClockSkewed(boolean skewed) {
        clockSkewed = skewed;
    }

    /** Sets whether the read being checked was served by a leader that has been replaced. */
    void setStaleLeaderRead(boolean stale) {
        staleLeaderRead = stale;
    }

    /**
     * Returns the current severity of violating the invariant. No waiver applies in the {@code textbook} profile
     * (standard Raft).
     */
    Severity severity(Invariant invariant) {
        boolean waived = invariant.waivers().stream().anyMatch(this::applies);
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
