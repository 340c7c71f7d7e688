package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import wavetank.core.raft.Message;
import wavetank.sim.net.Latency;

/** A link that is cut and healed is still TCP. */
class CutLinksTest {
    private static final long TICK = 10 * MILLISECOND;

    @Property(tries = 200)
    void nothingOvertakesOnALinkThatFlaps(
            @ForAll @Size(6) List<@IntRange(min = 1, max = 30) Integer> ticks,
            @ForAll @IntRange(min = 1, max = 10) int delay) {
        RaftTank tank = new RaftTank(RaftTank.Spec.of(1, 3));
        TankGroup group = tank.addGroup(0b111);
        assertThat(tank.settle()).isTrue();
        int leader = group.leader();
        int follower = (leader + 1) % 3;
        // Off the grid of ticks: what arrives in the very µs in which a link opens still overtakes (docs/fidelity.md).
        tank.setLatency(leader, follower, Latency.fixed(delay * TICK + 1));
        List<Long> indices = appendedTo(tank, follower);
        group.every(tank.now() + TICK, TICK, () -> group.propose(() -> 1));
        for (int i = 0; i < ticks.size(); i += 2) {
            tank.cut(leader, follower);
            tank.runUntil(tank.now() + ticks.get(i) * TICK);
            tank.heal(leader, follower);
            tank.runUntil(tank.now() + ticks.get(i + 1) * TICK);
        }
        tank.runUntil(tank.now() + 2 * SECOND);
        assertThat(indices).hasSizeGreaterThan(100).isSorted();
    }

    /** The indices after which that server is told to append, as it is. */
    private static List<Long> appendedTo(RaftTank tank, int server) {
        List<Long> indices = new ArrayList<>();
        tank.observe(new ClusterObserver() {
            @Override
            public void delivered(long now, String group, Message m) {
                if (m.to == server && m.kind == Message.APPEND_ENTRY) {
                    indices.add(m.prevIndex);
                }
            }
        });
        return indices;
    }
}
