package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;

/** Tests scheduled messages, as observed on three real servers. */
final class ScheduledMessagesTest {
    private static final GroupRef LATER = new GroupRef.Stream("LATER");

    private static long lastSequence(ClusterFixture fixture) {
        return fixture.leaderOf(LATER).inspectorOrNull().stream("APP", "LATER")
                .store()
                .lastSeq();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void newLeaderPublishesOverdueMessagesImmediately(long seed) {
        ClusterFixture fixture =
                ClusterFixture.start("scenario: scheduled messages\nclusters: [{name: C1, servers: 3}]\n", seed);
        fixture.request(
                fixture.leaderOf(ClusterFixture.META),
                "$JS.API.STREAM.CREATE.LATER",
                "{\"name\":\"LATER\",\"subjects\":[\"l.*\"],\"num_replicas\":3,\"allow_msg_schedules\":true}");
        fixture.advance(SECOND);
        fixture.nats("pub --jetstream -H 'Nats-Schedule:@every 2s' -H Nats-Schedule-Target:l.tick l.every tick");
        fixture.advance(5 * SECOND);
        long sequenceBeforeKill = lastSequence(fixture);
        assertThat(sequenceBeforeKill).isGreaterThan(2);
        fixture.kill(fixture.leaderOf(LATER));
        fixture.advance(3 * SECOND);
        fixture.await("another leader", 30 * SECOND, () -> fixture.leader(LATER).isPresent());
        fixture.advance(400 * MILLISECOND);
        assertThat(lastSequence(fixture)).isEqualTo(sequenceBeforeKill + 1);
    }

    /**
     * A real server also publishes the message after 0.3 s while other schedules are stored every 0.1 s (NATS
     * {@code resetTimer}).
     */
    @Test
    void dueMessageIsPublishedDespiteOngoingWrites() {
        ClusterFixture fixture =
                ClusterFixture.start("scenario: scheduled messages\nclusters: [{name: C1, servers: 3}]\n", 1);
        fixture.request(
                fixture.leaderOf(ClusterFixture.META),
                "$JS.API.STREAM.CREATE.LATER",
                "{\"name\":\"LATER\",\"subjects\":[\"l.*\"],\"num_replicas\":3,\"allow_msg_schedules\":true}");
        fixture.advance(SECOND);
        fixture.nats(
                "pub --jetstream -H 'Nats-Schedule:@at 2020-01-01T00:00:00Z' -H Nats-Schedule-Target:l.out l.past tick");
        for (int i = 0; i < 5; i++) {
            fixture.nats(
                    "pub --jetstream -H 'Nats-Schedule:@every 1h' -H Nats-Schedule-Target:l.later l.w" + i + " tick");
            fixture.advance(100 * MILLISECOND);
        }
        assertThat(fixture.nats("stream get LATER --last-for l.out").text()).contains("tick");
    }

    /**
     * The next time is computed from the due time, not from the time of publication (NATS {@code parseMsgSchedule}).
     */
    @Test
    void lateScheduleKeepsItsPeriod() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a schedule that is late
                servers: 3
                meta leader: n3
                streams: [{name: LATER, subjects: [l.>], replicas: 3, leader: n1, allow_msg_schedules: true}]
                timeline:
                  - {at: 1s, run: 'nats request l.in tick -H "Nats-Schedule:@every 20s" -H Nats-Schedule-Target:l.out'}
                  - {after: 38s, kill: n1}
                  - {after: 12s, start: n1}
                  - {after: 20s, show: nats stream get LATER 2}
                  - {show: nats stream get LATER 3}
                  - {show: nats stream get LATER 4}
                """);
        assertThat(List.of(nextScheduledTime(outcome, 2), nextScheduledTime(outcome, 3), nextScheduledTime(outcome, 4)))
                .extracting(time ->
                        time.getEpochSecond() - nextScheduledTime(outcome, 2).getEpochSecond())
                .containsExactly(0L, 20L, 40L);
    }

    private static Instant nextScheduledTime(CompletedRun outcome, int seq) {
        return Instant.parse(outcome.lines("nats stream get LATER " + seq, "Nats-Schedule-Next:")
                .get(0)
                .replaceAll(".*Next: ", ""));
    }
}
