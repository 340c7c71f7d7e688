package wavetank.sim.check.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Violation;

final class ElectionChurnTest {
    private final List<Violation> violations = new ArrayList<>();
    private boolean faultActive;
    private final RaftChecker checker = new RaftChecker(
            new CheckerConfig(
                    List.of("n1", "n2"), List.of(RaftProfile.V2_14_5), Set.of(), 1, () -> faultActive, () -> false),
            violations::add);

    private void elect(int times, long interval) {
        for (int i = 1; i <= times; i++) {
            checker.onLeadershipChange(i * interval, "G", i % 2, true, i);
            checker.onLeadershipChange(i * interval, "G", i % 2, false, i);
        }
    }

    @Test
    void reportsMoreThanTwentyElectionsInTwoMinutes() {
        elect(20, 5 * SECOND);
        assertThat(violations).isEmpty();
        elect(1, 119 * SECOND);
        assertThat(violations).extracting(Violation::invariant).containsExactly(Invariant.L4);
    }

    @Test
    void ignoresLeadershipTransfers() {
        elect(100, SECOND / 50);
        assertThat(violations).isEmpty();
    }

    @Test
    void ignoresInfrequentElectionsAndElectionsDuringFaults() {
        elect(100, 6 * SECOND);
        faultActive = true;
        elect(100, SECOND);
        assertThat(violations).isEmpty();
    }
}
