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
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.cluster.raft.GroupMember;
import wavetank.sim.cluster.raft.LinkController;
import wavetank.sim.cluster.raft.SimGroup;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;

/**
 * Tests that a link delivers messages in order, as TCP does, whichever fault delays them. Faults are timed to start and
 * end at exactly the times at which messages arrive.
 */
class LinkOrderTest {
    private static final long TICK = 10 * MILLISECOND;
    private static final int TOGGLE_COUNT = 8;
    private static final int MESSAGE_COUNT = 200;

    enum FaultKind {
        CUT,
        CLOG,
        LOSS,
        BANDWIDTH_LIMIT,
        PAUSE,
        OVERLOAD
    }

    @Property(tries = 300)
    void messagesArriveOnceAndInOrder(
            @ForAll @Size(TOGGLE_COUNT) List<FaultKind> faultsToToggle,
            @ForAll @Size(TOGGLE_COUNT) List<@IntRange(max = 20) Integer> ticksBetweenToggles,
            @ForAll @IntRange(min = 1, max = 10) int latencyTicks) {
        new LinkFixture(latencyTicks).run(faultsToToggle, ticksBetweenToggles);
    }

    @Property(tries = 200)
    void orderHoldsWhenLinkIsCutAgainBeforeItReopens(
            @ForAll @Size(TOGGLE_COUNT) List<@IntRange(max = 20) Integer> ticksBetweenToggles,
            @ForAll @IntRange(min = 1, max = 10) int latencyTicks) {
        new LinkFixture(latencyTicks).run(Collections.nCopies(TOGGLE_COUNT, FaultKind.CUT), ticksBetweenToggles);
    }

    /** The link from the meta leader to a follower, carrying one Raft entry and one non-Raft message per tick. */
    private static final class LinkFixture implements ClusterObserver {
        private final SimCluster cluster = new SimCluster(ClusterSpec.of(
                1,
                Stream.of("n1", "n2", "n3")
                        .map(name -> ClusterSpec.server(name, "C1"))
                        .toList()));
        private final LinkController linkController = cluster.runtime().linkController();
        private final long writeLatency = cluster.spec().disk().write().max();
        private final GroupMember leader;
        private final int from;
        private final int to;
        private final long initialLastIndex;
        private final Map<FaultKind, Runnable> undoActions = new EnumMap<>(FaultKind.class);
        private final List<Integer> entries = new ArrayList<>();
        private final List<Integer> serverMessages = new ArrayList<>();

        LinkFixture(int latencyTicks) {
            cluster.startAll();
            cluster.loop().runUntil(20 * SECOND);
            SimGroup meta = cluster.runtime().allGroups().get(0);
            from = requireNonNull(meta.member(0)).leader();
            to = (from + 1) % 3;
            leader = requireNonNull(meta.member(from));
            initialLastIndex = leader.lastIndex();
            linkController.setLatency(from, to, Latency.fixed(latencyTicks * TICK - writeLatency));
        }

        void run(List<FaultKind> faultsToToggle, List<Integer> ticksBetweenToggles) {
            List<Integer> numbers = IntStream.range(0, MESSAGE_COUNT).boxed().toList();
            cluster.setObserver(this);
            numbers.forEach(this::send);
            long at = cluster.now();
            for (int i = 0; i < TOGGLE_COUNT; i++) {
                FaultKind fault = faultsToToggle.get(i);
                cluster.loop().at(at, () -> toggle(fault));
                at += ticksBetweenToggles.get(i) * TICK;
            }
            cluster.loop().at(at, () -> undoActions.values().forEach(Runnable::run));
            cluster.loop().runUntil(at + 10 * SECOND);
            assertThat(entries).as("entries").isEqualTo(numbers);
            assertThat(serverMessages).as("non-Raft messages").isEqualTo(numbers);
        }

        private void send(int number) {
            long at = cluster.now() + number * TICK;
            cluster.loop().at(at, () -> leader.proposeKnownPeers(leader.peers()));
            cluster.loop().at(at + writeLatency, () -> cluster.serverTransport()
                    .sendToServer(from, to, server -> serverMessages.add(number)));
        }

        @Override
        public void onRaftMessage(long now, String group, Message m) {
            boolean relevant = m.from == from && m.to == to && m.prevIndex < initialLastIndex + MESSAGE_COUNT;
            if (relevant
                    && m.kind == Message.APPEND_ENTRY
                    && requireNonNull(m.entries).entryCount() > 0) {
                entries.add((int) (m.prevIndex - initialLastIndex));
            }
        }

        private void toggle(FaultKind fault) {
            Runnable undo = undoActions.remove(fault);
            if (undo == null) {
                undoActions.put(fault, begin(fault));
            } else {
                undo.run();
            }
        }

        private Runnable begin(FaultKind fault) {
            SimServer receiver = cluster.servers().get(to);
            return switch (fault) {
                case CUT, CLOG -> {
                    linkController.cut(from, to, fault == FaultKind.CUT);
                    yield () -> linkController.heal(from, to);
                }
                case LOSS -> impair(0.1, Impairment.UNLIMITED);
                case BANDWIDTH_LIMIT -> impair(0, 20_000);
                case PAUSE -> {
                    cluster.pause(receiver);
                    yield () -> cluster.resume(receiver);
                }
                case OVERLOAD -> cluster.overload().begin(receiver, (double) TICK / ServiceTimes.HANDLE_MESSAGE);
            };
        }

        private Runnable impair(double loss, long bandwidth) {
            linkController.impair(from, to, new Impairment(loss, 0, 0, bandwidth, Impairment.UNLIMITED));
            return () -> linkController.impair(from, to, Impairment.NONE);
        }
    }
}
