package wavetank.sim.check.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.cluster.raft.StorageLoss;

class WaiverTrackerTest {
    private static Set<Invariant> waived(WaiverTracker waivers) {
        EnumSet<Invariant> waived = EnumSet.noneOf(Invariant.class);
        for (Invariant invariant : Invariant.values()) {
            if (waivers.severity(invariant) == Severity.ANOMALY) {
                waived.add(invariant);
            }
        }
        return waived;
    }

    @Test
    void membershipChangeDuringFaultWaivesNothingInCurrentVersion() {
        WaiverTracker waivers = new WaiverTracker(CheckerConfig.all(List.of(), RaftProfile.V2_14_5));
        waivers.recordMembershipChangeDuringFault();
        assertThat(waived(waivers)).isEmpty();
    }

    @Test
    void eachKnownDefectWaivesOnlyItsConsequences() {
        WaiverTracker removedPeerCounted = new WaiverTracker(CheckerConfig.all(List.of(), RaftProfile.V2_14_5));
        removedPeerCounted.setRemovedPeerCounted(true);
        assertThat(waived(removedPeerCounted)).containsExactly(Invariant.S6);
        removedPeerCounted.setRemovedPeerCounted(false);
        assertThat(waived(removedPeerCounted)).isEmpty();

        WaiverTracker ownChange = new WaiverTracker(CheckerConfig.all(List.of(), RaftProfile.V2_14_5));
        ownChange.setOwnChangeInFlight(true);
        assertThat(waived(ownChange)).containsExactly(Invariant.L1);

        WaiverTracker skewed = new WaiverTracker(CheckerConfig.all(List.of(), RaftProfile.V2_14_5));
        skewed.setClockSkewed(true);
        assertThat(waived(skewed)).containsExactly(Invariant.D2, Invariant.D5, Invariant.H1);

        WaiverTracker corrupted = new WaiverTracker(CheckerConfig.all(List.of(), RaftProfile.V2_12_1));
        corrupted.recordLoss(StorageLoss.DAMAGED);
        assertThat(waived(corrupted)).contains(Invariant.M1, Invariant.M5);

        WaiverTracker changeIgnored = new WaiverTracker(CheckerConfig.all(List.of(), RaftProfile.V2_14_5));
        changeIgnored.recordIgnoredChange();
        assertThat(waived(changeIgnored))
                .doesNotContain(Invariant.S3, Invariant.S7)
                .contains(Invariant.S9, Invariant.S4);
    }

    @Test
    void textbookProfileHasNoWaivers() {
        WaiverTracker waivers = new WaiverTracker(CheckerConfig.all(List.of(), RaftProfile.TEXTBOOK));
        waivers.recordIgnoredChange();
        waivers.setRemovedPeerCounted(true);
        waivers.setOwnChangeInFlight(true);
        assertThat(waived(waivers)).isEmpty();
    }
}
