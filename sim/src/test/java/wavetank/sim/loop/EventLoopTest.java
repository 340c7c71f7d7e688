package wavetank.sim.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.Event;

class EventLoopTest {
    private final List<String> happened = new ArrayList<>();
    private final EventLoop loop = new EventLoop(new EventLoop.Handler() {
        @Override
        public void handle(Event event) {
            throw new AssertionError("only tasks are scheduled here");
        }

        @Override
        public void settled() {}
    });

    private void note(long time, String what) {
        loop.at(time, () -> happened.add(what + " at " + loop.now()));
    }

    @Test
    void goesNoFurtherThanItIsTold() {
        note(10, "first");
        note(11, "second");
        loop.runUntil(10);
        assertThat(happened).containsExactly("first at 10");
        assertThat(loop.now()).isEqualTo(10);
    }

    @Test
    void aTimeThatHasPassedMovesNoClockBack() {
        loop.runUntil(100);
        note(100, "now");
        loop.runUntil(40);
        loop.step(40);
        assertThat(loop.runUntil(40, () -> false)).isFalse();
        assertThat(loop.now()).isEqualTo(100);
        assertThat(happened).isEmpty();
        note(101, "soon");
        loop.runUntil(200);
        assertThat(happened).containsExactly("now at 100", "soon at 101");
    }

    @Test
    void whatHasComeFarthestGoesOnFirst() {
        List<Object> seen = new ArrayList<>();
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
        List<Boolean> seen = new ArrayList<>();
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
        assertThatThrownBy(() -> note(9, "late"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("9 < 10");
    }
}
