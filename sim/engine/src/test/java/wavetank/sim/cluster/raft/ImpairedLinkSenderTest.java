package wavetank.sim.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.Message;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;
import wavetank.sim.net.Link;
import wavetank.sim.net.LinkMatrix;

/** Tests the effects of impairments on a link with a latency of 1 ms. */
final class ImpairedLinkSenderTest {
    private static final long LATENCY = MILLISECOND;

    /** A message number and its arrival time in µs. */
    private record Arrival(int message, long at) {}

    private final EventLoop loop = new EventLoop(new EventLoop.Handler() {
        @Override
        public void handle(Event event) {
            throw new AssertionError(event);
        }

        @Override
        public void afterTask() {}
    });

    private final List<Arrival> arrivals = new ArrayList<>();
    private final Link link = new LinkMatrix(2, Latency.fixed(LATENCY)).link(0, 1);
    private final ImpairedLinkSender sender = new ImpairedLinkSender(loop, new MessagePool(), new RandomSource(1));

    private void sendAt(long time, int message, int bytes) {
        loop.at(time, () -> {
            Event event = EventLoop.task(() -> arrivals.add(new Arrival(message, loop.now())));
            event.time = time + LATENCY;
            sender.send(link, event, time, bytes);
        });
    }

    @Test
    void bandwidthLimitsSendRate() {
        link.impair(new Impairment(0, 0, 0, 1_000_000, Impairment.UNLIMITED));
        sendAt(0, 1, 5_000);
        sendAt(0, 2, 1_000);
        sendAt(20_000, 3, 1_000);
        loop.runUntil(SECOND);
        assertThat(arrivals).containsExactly(new Arrival(1, 6_000), new Arrival(2, 7_000), new Arrival(3, 22_000));
    }

    @Test
    void queuedMessagesAreSentImmediatelyWhenImpairmentEnds() {
        link.impair(new Impairment(0, 0, 0, 1, Impairment.UNLIMITED));
        sendAt(0, 1, 5_000);
        sendAt(0, 2, 1_000);
        loop.at(50_000, () -> {
            link.impair(Impairment.NONE);
            sender.onImpairmentChange(link);
        });
        sendAt(60_000, 3, 1_000);
        loop.runUntil(SECOND);
        assertThat(arrivals).containsExactly(new Arrival(1, 51_000), new Arrival(2, 51_000), new Arrival(3, 61_000));
    }

    @Test
    void lostMessageDelaysLaterMessages() {
        link.impair(new Impairment(1, 0, 0, Impairment.UNLIMITED, Impairment.UNLIMITED));
        sendAt(0, 1, 100);
        loop.at(50_000, () -> link.impair(Impairment.NONE));
        sendAt(60_000, 2, 100);
        sendAt(300_000, 3, 100);
        loop.runUntil(SECOND);
        assertThat(arrivals).containsExactly(new Arrival(1, 201_000), new Arrival(2, 201_000), new Arrival(3, 301_000));
    }

    @Test
    void retransmissionBacksOffExponentially() {
        link.impair(new Impairment(1, 0, 0, Impairment.UNLIMITED, Impairment.UNLIMITED));
        sendAt(0, 1, 100);
        loop.at(SECOND, () -> link.impair(Impairment.NONE));
        loop.runUntil(10 * SECOND);
        assertThat(arrivals).containsExactly(new Arrival(1, (200 + 400 + 800) * MILLISECOND + LATENCY));
    }

    /** A Raft message without entries has about 50 bytes. */
    @Test
    void datagramsAreDroppedWhenQueueIsFull() {
        link.impair(new Impairment(0, 0, 0, 100, 2));
        assertThat(List.of(
                        trySendDatagramAt(0),
                        trySendDatagramAt(0),
                        trySendDatagramAt(0),
                        trySendDatagramAt(10 * SECOND)))
                .containsExactly(true, true, false, true);
    }

    private boolean trySendDatagramAt(long time) {
        InFlightMessage message = new MessagePool().acquire();
        message.kind = Message.VOTE_REQUEST;
        message.addressTo(new PeerChannel(new SimGroup(0, "G", new RandomSource(1)), 0, 1, link));
        return sender.sendDatagram(message, time);
    }

    @Test
    void orderIsPreservedUnderLoss() {
        link.impair(new Impairment(0.2, 0, 0, 10_000_000, Impairment.UNLIMITED));
        for (int i = 0; i < 1_000; i++) {
            sendAt(i * MILLISECOND, i, 100);
        }
        loop.runUntil(1_000 * SECOND);
        assertThat(arrivals).extracting(Arrival::message).hasSize(1_000).isSorted();
        assertThat(arrivals).anyMatch(a -> a.at() > a.message() * MILLISECOND + 200 * MILLISECOND);
    }
}
