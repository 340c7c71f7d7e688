package wavetank.sim.conformance;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.sim.cluster.SimServer;

/**
 * What was done to a real cluster and timed, done to a simulated one, with the same beginning and end of the time. Where the real time ends with an
 * advisory, this one ends when the new leader is told that it leads: that is when the advisory is made. Results are µs.
 */
final class TimingTrials {
    /** Between two looks at stream information while something of seconds is awaited. */
    private static final long POLL_INTERVAL = 10 * MILLISECOND;

    /** From a pulse of the leader to the start of a follower, at least, and at most that much more. */
    private static final long RESTART_DELAY = 820 * MILLISECOND;

    private static final long RESTART_JITTER = 20 * MILLISECOND;

    /** Messages of 1 KiB that fill a leader's log until it is compacted, at 8 MiB. */
    private static final long MESSAGES_PER_SNAPSHOT = 7_300;

    /** With so many messages the leader's log is filled up. */
    private static final int FOUR_ROUNDS_FROM = 100_000;

    /** More than three rounds of a catch-up, of 2 MiB each, and at most that much more. */
    private static final long FOUR_ROUNDS_MIN_BYTES = 6_600_000;

    private static final long FOUR_ROUNDS_SPREAD_BYTES = 1_500_000;

    private static final long HALF_SECOND = 500 * MILLISECOND;

    private TimingTrials() {}

    // ---- leaders killed

    static long killStreamLeader(TimingFixture fixture) {
        return kill(fixture, fixture::streamLeader);
    }

    static long killMetaLeader(TimingFixture fixture) {
        return kill(fixture, fixture::metaLeader);
    }

    private static long kill(TimingFixture fixture, Supplier<@Nullable SimServer> leader) {
        SimServer old = TimingFixture.requireLeader(leader.get());
        long start = fixture.now();
        fixture.cluster().kill(old);
        return fixture.runUntil(() -> leader.get() != null) - start;
    }

    // ---- leaders told to step down

    static long stepDownStream(TimingFixture fixture) {
        return stepDown(
                fixture, "app", "$JS.API.STREAM.LEADER.STEPDOWN." + TimingFixture.STREAM, fixture::streamLeader);
    }

    static long stepDownConsumer(TimingFixture fixture) {
        String subject = "$JS.API.CONSUMER.LEADER.STEPDOWN." + TimingFixture.STREAM + "." + TimingFixture.CONSUMER;
        return stepDown(fixture, "app", subject, fixture::consumerLeader);
    }

    static long stepDownMeta(TimingFixture fixture) {
        return stepDown(fixture, "admin", "$JS.API.META.LEADER.STEPDOWN", fixture::metaLeader);
    }

    private static long stepDown(
            TimingFixture fixture, String user, String subject, Supplier<@Nullable SimServer> leader) {
        SimServer old = TimingFixture.requireLeader(leader.get());
        SimServer server = fixture.cluster().servers().get(0);
        long start = fixture.now();
        fixture.send(server, user, subject);
        return fixture.runUntil(() -> {
                    SimServer next = leader.get();
                    return next != null && next != old;
                })
                - start;
    }

    // ---- a replica moved

    /**
     * From the request until stream information calls the replacement current. The real requests came in the second half of the second between two pulses
     * of the leader: the fractions of the real times are below half a second, all but three of 60. How much the leader's log holds decides how many rounds of 2 MiB the
     * replacement is sent; with 100,000 messages the real times are those of four.
     */
    static long peerRemove(TimingFixture fixture, int messages) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        if (messages > 0) {
            fixture.publish(leader, messages);
            if (messages >= FOUR_ROUNDS_FROM) {
                fixture.fillLog(leader, FOUR_ROUNDS_MIN_BYTES + fixture.randomBelow(FOUR_ROUNDS_SPREAD_BYTES, 4));
            }
            fixture.advance(2 * SECOND + fixture.randomBelow(SECOND, 1));
        }
        List<SimServer> followers = fixture.followers();
        SimServer removed = followers.get((int) fixture.randomBelow(followers.size(), 2));
        fixture.awaitHeartbeatResponse(removed);
        fixture.advance(HALF_SECOND + fixture.randomBelow(HALF_SECOND, 3));
        return replace(fixture, removed);
    }

    private static long replace(TimingFixture fixture, SimServer removed) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        String body = "{\"peer\":\"" + removed.name() + "\"}";
        long start = fixture.now();
        fixture.request(leader, "$JS.API.STREAM.PEER.REMOVE." + TimingFixture.STREAM, body);
        return fixture.poll(POLL_INTERVAL, () -> isReplaced(fixture, leader, removed)) - start;
    }

    /** The same without messages, and without any relation to the pulses of the leader. */
    static long peerRemoveAtAnyTime(TimingFixture fixture) {
        fixture.advance(fixture.randomBelow(2 * SECOND, 1));
        List<SimServer> followers = fixture.followers();
        return replace(fixture, followers.get((int) fixture.randomBelow(followers.size(), 2)));
    }

    private static boolean isReplaced(TimingFixture fixture, SimServer server, SimServer removed) {
        ClusterInfo info = fixture.streamCluster(server);
        return info != null
                && info.replicas().size() == 2
                && info.replicas().stream()
                        .allMatch(
                                replica -> replica.current() && !replica.name().equals(removed.name()));
    }

    // ---- a follower behind

    /**
     * From the start of a follower that missed messages until stream information of the leader calls it current, again and again on one stream, as the real ones
     * were: whether the leader's snapshots have failed comes from the times before. How full its log is comes from them too, but in other steps than the real one's, which
     * packs more messages into an entry; some more messages in between make it any fullness, as it was in the real series.
     */
    static long[] restartLaggingFollowers(TimingFixture fixture, int repetitions, int missed, int perSecond) {
        long[] elapsed = new long[repetitions];
        for (int i = 0; i < repetitions; i++) {
            elapsed[i] = restartLaggingFollower(fixture, missed, perSecond, i);
        }
        return elapsed;
    }

    private static long restartLaggingFollower(TimingFixture fixture, int missed, int perSecond, int repetition) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        fixture.poll(POLL_INTERVAL, () -> fixture.areAllReplicasCurrent(leader));
        fixture.publish(leader, (int) fixture.randomBelow(MESSAGES_PER_SNAPSHOT, 4 * repetition + 4));
        fixture.advance(SECOND);
        List<SimServer> followers = fixture.followers();
        SimServer follower = followers.get((int) fixture.randomBelow(followers.size(), 4 * repetition + 1));
        fixture.cluster().kill(follower);
        fixture.advance(SECOND);
        fixture.publish(leader, missed);
        if (perSecond == 0) {
            fixture.advance(2 * SECOND);
            waitUntilLateInHeartbeatPeriod(fixture, follower, 4 * repetition + 2);
            return timeCatchUp(fixture, leader, follower);
        }
        Runnable stopPublishing = fixture.publishSteadily(leader, perSecond);
        fixture.advance(2 * SECOND + fixture.randomBelow(SECOND, 4 * repetition + 3));
        long elapsed = timeCatchUp(fixture, leader, follower);
        stopPublishing.run();
        return elapsed;
    }

    /**
     * Inferred from the captured times, of which none is below 2.2 s and most are a little above whole seconds; the other real samples were taken so on purpose.
     */
    private static void waitUntilLateInHeartbeatPeriod(TimingFixture fixture, SimServer follower, int counter) {
        fixture.awaitHeartbeatResponse(follower);
        fixture.advance(RESTART_DELAY + fixture.randomBelow(RESTART_JITTER, counter));
    }

    private static long timeCatchUp(TimingFixture fixture, SimServer leader, SimServer follower) {
        long start = fixture.now();
        fixture.cluster().start(follower);
        return fixture.poll(POLL_INTERVAL, () -> fixture.isCurrent(leader, follower)) - start;
    }

    // ---- quorum

    /** From the death of both followers until the leader says that it lost its quorum. */
    static long loseQuorum(TimingFixture fixture) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        List<SimServer> followers = fixture.followers();
        long start = fixture.now();
        followers.forEach(fixture.cluster()::kill);
        return fixture.runUntil(() -> fixture.streamLeader() != leader) - start;
    }

    /** From the start of both followers, as soon as stream information shows no leader, until the stream has one. */
    static long regainQuorum(TimingFixture fixture) {
        return timeStreamRecovery(fixture);
    }

    /** The same until the meta group has one too: it was looked at after the stream. */
    static long regainMetaQuorum(TimingFixture fixture) {
        long stream = timeStreamRecovery(fixture);
        long start = fixture.now();
        return stream + fixture.runUntil(() -> fixture.metaLeader() != null) - start;
    }

    private static long timeStreamRecovery(TimingFixture fixture) {
        List<SimServer> followers = fixture.followers();
        SimServer survivor = TimingFixture.requireLeader(fixture.streamLeader());
        followers.forEach(fixture.cluster()::kill);
        fixture.poll(POLL_INTERVAL, () -> fixture.streamLeader() == null && reportsNoLeader(fixture, survivor));
        long start = fixture.now();
        followers.forEach(fixture.cluster()::start);
        return fixture.runUntil(() -> fixture.streamLeader() != null) - start;
    }

    private static boolean reportsNoLeader(TimingFixture fixture, SimServer survivor) {
        ClusterInfo info = fixture.streamCluster(survivor);
        return info != null && info.leader().isEmpty();
    }
}
