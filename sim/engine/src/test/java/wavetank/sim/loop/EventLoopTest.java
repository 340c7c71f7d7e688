package wavetank.sim.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.Event;

class EventLoopTest {
    private final List<String> executed = new ArrayList<>();
    private final EventLoop loop = new EventLoop(new EventLoop.Handler() {
        @Override
        public void handle(Event event) {
            throw new AssertionError("only tasks are scheduled here");
        }

        @Override
        public void afterTask() {}
    });

    private void scheduleLabeledTask(long time, String label) {
        loop.at(time, () -> executed.add(label + " at " + loop.now()));
    }

    @Test
    void runUntilStopsAtTheGivenTime() {
        scheduleLabeledTask(10, "first");
        scheduleLabeledTask(11, "second");
        loop.runUntil(10);
        assertThat(executed).containsExactly("first at 10");
        assertThat(loop.now()).isEqualTo(10);
    }

    @Test
    void pastTimeDoesNotMoveClockBackwards() {
        loop.runUntil(100);
        scheduleLabeledTask(100, "now");
        loop.runUntil(40);
        loop.step(40);
        assertThat(loop.runUntil(40, () -> false)).isFalse();
        assertThat(loop.now()).isEqualTo(100);
        assertThat(executed).isEmpty();
        scheduleLabeledTask(101, "soon");
        loop.runUntil(200);
        assertThat(executed).containsExactly("now at 100", "soon at 101");
    }

    @Test
    void eventsReleasedFromLaterStagesRunFirst() {
        List<Object> seen = new ArrayList<>();
        loop.at(10, () -> seen.add("in flight"));
        loop.runUntil(5);
        for (WaitStage stage : WaitStage.values()) {
            Event event = EventLoop.task(() -> seen.add(stage));
            loop.release(event, 10, stage);
            assertThat(event.scheduledAt()).isEqualTo(5);
        }
        loop.runUntil(10);
        assertThat(seen).containsExactly(WaitStage.AT_NODE, WaitStage.IN_SERVER, WaitStage.ON_LINK, "in flight");
    }

    @Test
    void releasedEventDoesNotChangeWhichSkippedEventsArePast() {
        List<Boolean> seen = new ArrayList<>();
        loop.runUntil(10);
        for (long time : new long[] {10, 11}) {
            loop.release(EventLoop.task(() -> seen.add(loop.isPast(time, 3, 0))), time, WaitStage.ON_LINK);
        }
        loop.runUntil(11);
        assertThat(seen).containsExactly(true, false);
    }

    @Test
    void rejectsEventInThePast() {
        loop.runUntil(10);
        assertThatThrownBy(() -> scheduleLabeledTask(9, "late"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("9 < 10");
    }
}
