package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftView;

/** Whether one group is played after the other or all at once: nothing that anybody can see depends on it. */
class GroupsApartTest {
    private static final int STEPS = 20;

    @Property(tries = 16)
    void groupsPlayedApartAreAsTheyAreTogether(
            @ForAll long seed, @ForAll MostlyIdleRun.Scale scale, @ForAll boolean skips) {
        compare(scale, seed, skips);
    }

    @Property(tries = 100)
    @Tag("campaign")
    void groupsPlayedApartAreAsTheyAreTogetherInManySchedules(
            @ForAll long seed, @ForAll MostlyIdleRun.Scale scale, @ForAll boolean skips) {
        compare(scale, seed, skips);
    }

    private static void compare(MostlyIdleRun.Scale scale, long seed, boolean skips) {
        MostlyIdleRun apart = MostlyIdleRun.execute(scale, seed, STEPS, skips, true);
        MostlyIdleRun together = MostlyIdleRun.execute(scale, seed, STEPS, false, false);
        assertThat(apart.states()).isEqualTo(together.states());
        assertThat(apart.events()).isEqualTo(together.events());
    }

    /** Groups under load, whose leaders are lost; looked at in stretches of 7 ms, 1 s and 100 s. */
    @Test
    void manyGroupsUnderLoadAreTheSame() {
        List<String> together = loaded(SECOND, false);
        assertThat(loaded(7 * MILLISECOND, true)).isEqualTo(together);
        assertThat(loaded(SECOND, true)).isEqualTo(together);
        assertThat(loaded(100 * SECOND, true)).isEqualTo(together);
    }

    private static List<String> loaded(long stretch, boolean apart) {
        int servers = 5;
        RaftSimulation simulation =
                new RaftSimulation(RaftSimulation.Spec.of(11, servers).withSnapshotEvery(50));
        simulation.playApart(apart);
        simulation.skipHeartbeats(false);
        List<RaftSimulationGroup> groups = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            groups.add(simulation.addGroup(
                    i % 3 == 0 ? 0b11111 : 1L << i % servers | 1L << (i + 1) % servers | 1L << (i + 2) % servers));
        }
        for (int server = 0; server < servers; server++) {
            int victim = server;
            simulation.loop().at((20 + 12 * server) * SECOND, () -> simulation.kill(victim));
            simulation.loop().at((27 + 12 * server) * SECOND, () -> simulation.restart(victim));
        }
        for (RaftSimulationGroup group : groups) {
            group.every(5 * SECOND, 1_500 * MILLISECOND, () -> group.propose(() -> 100));
        }
        while (simulation.now() < 90 * SECOND) {
            simulation.runUntil(Math.min(simulation.now() + stretch, 90 * SECOND));
        }
        List<String> all = new ArrayList<>();
        all.add(simulation.digest() + " " + simulation.eventCount() + " " + simulation.messageCount());
        groups.forEach(group -> all.add(seen(group, servers)));
        return all;
    }

    private static String seen(RaftSimulationGroup group, int servers) {
        StringBuilder text = new StringBuilder();
        text.append(group.digest())
                .append(' ')
                .append(group.elections())
                .append(' ')
                .append(group.applied());
        for (int server = 0; server < servers; server++) {
            if (group.runsOn(server)) {
                RaftView node = group.node(server);
                text.append(' ')
                        .append(node.role())
                        .append(node.term())
                        .append('/')
                        .append(node.lastIndex());
                text.append('/').append(node.commit());
                for (int peer = 0; peer < servers; peer++) {
                    text.append('/').append(node.lastContact(peer));
                }
            }
        }
        return text.toString();
    }

    /** It is sent with the first event of all, which may be another group's. */
    @Test
    void whatWaitsForTheNextEventIsSentThen() {
        assertThat(unsent(true)).isEqualTo(unsent(false));
    }

    private static List<String> unsent(boolean apart) {
        RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(5, 3));
        simulation.playApart(apart);
        simulation.skipHeartbeats(false);
        List<RaftSimulationGroup> groups = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            groups.add(simulation.addGroup(0b111));
        }
        assertThat(simulation.awaitLeaders()).isTrue();
        for (int i = 0; i < 20; i++) {
            assertThat(groups.get(i % 5).propose(() -> 10)).isTrue();
            assertThat(groups.get(i * 3 % 5).propose(() -> 10)).isTrue();
            simulation.runUntil(simulation.now() + 10 * MILLISECOND);
        }
        return groups.stream().map(group -> seen(group, 3)).toList();
    }

    /** From then on the order counts: every seventh message is lost. */
    @Test
    void groupsJoinWhenSomethingMindsTheOrder() {
        assertThat(losing(true)).isEqualTo(losing(false));
    }

    private static List<String> losing(boolean apart) {
        RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(5, 3));
        simulation.playApart(apart);
        List<RaftSimulationGroup> groups = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            groups.add(simulation.addGroup(0b111));
        }
        long[] sent = new long[1];
        simulation.loop().at(10 * SECOND + 1, () -> simulation.setMessageFilter((now, m) -> ++sent[0] % 7 == 0));
        simulation.runUntil(30 * SECOND);
        assertThat(sent[0]).isPositive();
        return groups.stream().map(group -> seen(group, 3)).toList();
    }

    /** A burst makes a crowd of messages. */
    @Test
    void crowdsAreTheSame() {
        assertThat(burst(true)).isEqualTo(burst(false));
    }

    private static List<String> burst(boolean apart) {
        RaftSimulation simulation =
                new RaftSimulation(RaftSimulation.Spec.of(5, 3).withSnapshotEvery(100));
        simulation.playApart(apart);
        RaftSimulationGroup one = simulation.addGroup(0b111);
        RaftSimulationGroup other = simulation.addGroup(0b111);
        assertThat(simulation.awaitLeaders()).isTrue();
        for (int i = 0; i < 300; i++) {
            RaftSimulationGroup group = i % 7 == 0 ? other : one;
            assertThat(group.propose(() -> 10)).isTrue();
            group.flush();
            if (i % 50 == 0) {
                simulation.runUntil(simulation.now() + 1);
            }
        }
        simulation.runUntil(simulation.now() + 10 * SECOND);
        return List.of(simulation.eventCount() + "", seen(one, 3), seen(other, 3));
    }
}
