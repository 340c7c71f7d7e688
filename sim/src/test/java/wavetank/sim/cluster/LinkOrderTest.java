package wavetank.sim.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import wavetank.core.raft.Message;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;

/** Wherever messages have to wait, their link is still TCP. Faults begin and end in the very microseconds in which messages arrive. */
class LinkOrderTest {
    private static final long TICK = 10 * MILLISECOND;
    private static final int SWITCHES = 8;
    private static final int SENT = 200;

    enum Obstacle {
        CUT,
        CLOG,
        LOSS,
        NARROWS,
        PAUSE,
        OVERLOAD
    }

    @Property(tries = 300)
    void everythingComesOnceAndInOrder(
            @ForAll @Size(SWITCHES) List<Obstacle> switched,
            @ForAll @Size(SWITCHES) List<@IntRange(max = 20) Integer> ticks,
            @ForAll @IntRange(min = 1, max = 10) int delay) {
        new Way(delay).play(switched, ticks);
    }

    @Property(tries = 200)
    void alsoOnALinkThatIsCutAgainBeforeItHasOpened(
            @ForAll @Size(SWITCHES) List<@IntRange(max = 20) Integer> ticks,
            @ForAll @IntRange(min = 1, max = 10) int delay) {
        new Way(delay).play(Collections.nCopies(SWITCHES, Obstacle.CUT), ticks);
    }

    /** From the meta leader to another server: an entry and a letter each tick. */
    private static final class Way implements ClusterObserver {
        private final SimCluster cluster = new SimCluster(ClusterSpec.of(
                1,
                Stream.of("n1", "n2", "n3")
                        .map(name -> ClusterSpec.server(name, "C1"))
                        .toList()));
        private final Wiring wiring = cluster.groups().wiring();
        private final long write = cluster.spec().disk().write().max();
        private final GroupMember leader;
        private final int from;
        private final int to;
        private final long lastBefore;
        private final Map<Obstacle, Runnable> endings = new EnumMap<>(Obstacle.class);
        private final List<Integer> entries = new ArrayList<>();
        private final List<Integer> letters = new ArrayList<>();

        Way(int delay) {
            cluster.startAll();
            cluster.loop().runUntil(20 * SECOND);
            Group meta = cluster.groups().all().get(0);
            from = requireNonNull(meta.member(0)).leader();
            to = (from + 1) % 3;
            leader = requireNonNull(meta.member(from));
            lastBefore = leader.lastIndex();
            wiring.setLatency(from, to, Latency.fixed(delay * TICK - write));
        }

        void play(List<Obstacle> switched, List<Integer> ticks) {
            List<Integer> numbers = IntStream.range(0, SENT).boxed().toList();
            cluster.observe(this);
            numbers.forEach(this::send);
            long at = cluster.now();
            for (int i = 0; i < SWITCHES; i++) {
                Obstacle obstacle = switched.get(i);
                cluster.loop().at(at, () -> flip(obstacle));
                at += ticks.get(i) * TICK;
            }
            cluster.loop().at(at, () -> endings.values().forEach(Runnable::run));
            cluster.loop().runUntil(at + 10 * SECOND);
            assertThat(entries).as("entries").isEqualTo(numbers);
            assertThat(letters).as("letters").isEqualTo(numbers);
        }

        private void send(int number) {
            long at = cluster.now() + number * TICK;
            cluster.loop().at(at, () -> leader.proposeKnownPeers(leader.peers()));
            cluster.loop().at(at + write, () -> cluster.mail().toServer(from, to, server -> letters.add(number)));
        }

        @Override
        public void delivered(long now, String group, Message m) {
            boolean ours = m.from == from && m.to == to && m.prevIndex < lastBefore + SENT;
            if (ours
                    && m.kind == Message.APPEND_ENTRY
                    && requireNonNull(m.entries).entryCount() > 0) {
                entries.add((int) (m.prevIndex - lastBefore));
            }
        }

        private void flip(Obstacle obstacle) {
            Runnable ending = endings.remove(obstacle);
            if (ending == null) {
                endings.put(obstacle, begin(obstacle));
            } else {
                ending.run();
            }
        }

        private Runnable begin(Obstacle obstacle) {
            SimServer receiver = cluster.servers().get(to);
            return switch (obstacle) {
                case CUT, CLOG -> {
                    wiring.cut(from, to, obstacle == Obstacle.CUT);
                    yield () -> wiring.heal(from, to);
                }
                case LOSS -> impair(0.1, Impairment.UNLIMITED);
                case NARROWS -> impair(0, 20_000);
                case PAUSE -> {
                    cluster.pause(receiver);
                    yield () -> cluster.resume(receiver);
                }
                case OVERLOAD -> cluster.overload().begin(receiver, (double) TICK / ServiceTimes.HANDLED_MESSAGE);
            };
        }

        private Runnable impair(double loss, long bandwidth) {
            wiring.impair(from, to, new Impairment(loss, 0, 0, bandwidth, Impairment.UNLIMITED));
            return () -> wiring.impair(from, to, Impairment.NONE);
        }
    }
}
