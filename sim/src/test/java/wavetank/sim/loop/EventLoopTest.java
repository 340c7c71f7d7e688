package wavetank.sim.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.Event;

/** Time does not go back, not even for what has had to wait. */
class EventLoopTest {
    private final List<Object> seen = new ArrayList<>();
    private final EventLoop loop = new EventLoop(new EventLoop.Handler() {
        @Override
        public void handle(Event event) {
            throw new AssertionError("only tasks here");
        }

        @Override
        public void settled() {
            // tasks set off nothing
        }
    });

    @Test
    void whatHasComeFarthestGoesOnFirst() {
        loop.at(10, () -> seen.add("under way"));
        loop.runUntil(5);
        for (Waited where : Waited.values()) {
            Event event = EventLoop.task(() -> seen.add(where));
            loop.release(event, 10, where);
            assertThat(event.scheduledAt()).isEqualTo(5);
        }
        loop.runUntil(10);
        assertThat(seen).containsExactly(Waited.AT_NODE, Waited.IN_SERVER, Waited.ON_LINK, "under way");
    }

    @Test
    void aSkippedEventOfTheSameMicrosecondIsPastIfItWasAtTheRelease() {
        loop.runUntil(10);
        for (long time : new long[] {10, 11}) {
            loop.release(EventLoop.task(() -> seen.add(loop.isPast(time, 3, 0))), time, Waited.ON_LINK);
        }
        loop.runUntil(11);
        assertThat(seen).containsExactly(true, false);
    }

    @Test
    void whatHasPassedCannotBeScheduled() {
        loop.runUntil(10);
        assertThatThrownBy(() -> loop.at(9, seen::clear))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("9 < 10");
    }
}
