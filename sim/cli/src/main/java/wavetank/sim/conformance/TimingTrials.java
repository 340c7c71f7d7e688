package wavetank.sim.conformance;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.sim.cluster.SimServer;

/**
 * The operations that were timed on real clusters, reproduced with the same start and end events. If the real timing
 * ends at a leader-elected advisory, the simulated one ends when the new leader's state machine is notified, which is
 * when the server creates that advisory. Results are in virtual µs.
 */
final class TimingTrials {
    /** Interval between stream info requests while waiting for an event that takes seconds. */
    private static final long POLL_INTERVAL = 10 * MILLISECOND;

    /**
     * Minimum delay from a leader heartbeat until the killed follower is restarted. Up to {@link #RESTART_JITTER} is
     * added at random.
     */
    private static final long RESTART_DELAY = 820 * MILLISECOND;

    private static final long RESTART_JITTER = 20 * MILLISECOND;

    /** Number of 1 KiB messages that fill a leader's log up to its 8 MiB compaction threshold. */
    private static final long MESSAGES_PER_SNAPSHOT = 7_300;

    /**
     * Trials with at least this many messages fill the leader's log until a new replica needs four catch-up rounds of 2
     * MiB each.
     */
    private static final int LARGE_STREAM_MIN_MESSAGES = 100_000;

    /**
     * A log size in bytes that needs four catch-up rounds of 2 MiB each. Up to {@link #LARGE_LOG_JITTER_BYTES} is
     * added at random.
     */
    private static final long LARGE_LOG_MIN_BYTES = 6_600_000;

    private static final long LARGE_LOG_JITTER_BYTES = 1_500_000;

    private static final long HALF_SECOND = 500 * MILLISECOND;

    private TimingTrials() {}

    // ---- leader killed

    static long killStreamLeader(TimingFixture fixture) {
        return kill(fixture, fixture::streamLeader);
    }

    static long killMetaLeader(TimingFixture fixture) {
        return kill(fixture, fixture::metaLeader);
    }

    private static long kill(TimingFixture fixture, Supplier<@Nullable SimServer> leader) {
        SimServer oldLeader = TimingFixture.requireLeader(leader.get());
        long start = fixture.now();
        fixture.cluster().kill(oldLeader);
        return fixture.runUntil(() -> leader.get() != null) - start;
    }

    // ---- leader step-down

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
        SimServer oldLeader = TimingFixture.requireLeader(leader.get());
        SimServer server = fixture.cluster().servers().get(0);
        long start = fixture.now();
        fixture.send(server, user, subject);
        return fixture.runUntil(() -> {
                    SimServer newLeader = leader.get();
                    return newLeader != null && newLeader != oldLeader;
                })
                - start;
    }

    // ---- replica replaced

    /**
     * Times a peer-remove, from the request until stream info lists the replacement replica as current.
     *
     * <p>The request is sent in the second half of the leader's one-second heartbeat period. The real requests were
     * evidently sent then too, because 57 of the 60 real durations exceed a whole number of seconds by less than 0.5 s.
     * The size of the leader's log determines the number of 2 MiB catch-up rounds; the real times for 100,000 messages
     * correspond to four rounds.
     */
    static long peerRemove(TimingFixture fixture, int messages) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        if (messages > 0) {
            fixture.publish(leader, messages);
            if (messages >= LARGE_STREAM_MIN_MESSAGES) {
                fixture.fillLog(leader, LARGE_LOG_MIN_BYTES + fixture.randomBelow(LARGE_LOG_JITTER_BYTES, 4));
            }
            fixture.advance(2 * SECOND + fixture.randomBelow(SECOND, 1));
        }
        List<SimServer> followers = fixture.followers();
        SimServer removed = followers.get((int) fixture.randomBelow(followers.size(), 2));
        fixture.awaitHeartbeatResponse(removed);
        fixture.advance(HALF_SECOND + fixture.randomBelow(HALF_SECOND, 3));
        return timeReplacement(fixture, removed);
    }

    private static long timeReplacement(TimingFixture fixture, SimServer removed) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        String body = "{\"peer\":\"" + removed.name() + "\"}";
        long start = fixture.now();
        fixture.request(leader, "$JS.API.STREAM.PEER.REMOVE." + TimingFixture.STREAM, body);
        return fixture.poll(POLL_INTERVAL, () -> isReplaced(fixture, leader, removed)) - start;
    }

    /** Times a peer-remove of an empty stream, at a random point in the heartbeat period. */
    static long peerRemoveAtAnyTime(TimingFixture fixture) {
        fixture.advance(fixture.randomBelow(2 * SECOND, 1));
        List<SimServer> followers = fixture.followers();
        return timeReplacement(fixture, followers.get((int) fixture.randomBelow(followers.size(), 2)));
    }

    private static boolean isReplaced(TimingFixture fixture, SimServer server, SimServer removed) {
        ClusterInfo info = fixture.requestStreamClusterInfo(server);
        return info != null
                && info.replicas().size() == 2
                && info.replicas().stream()
                        .allMatch(
                                replica -> replica.current() && !replica.name().equals(removed.name()));
    }

    // ---- lagging follower

    /**
     * Repeatedly kills a follower, publishes messages, and measures the time from its restart until the leader's stream
     * info lists it as current.
     *
     * <p>As in the real measurements, all repetitions use the same stream, so a failed leader snapshot also affects
     * later repetitions. So does the size of the log, but the simulated log grows by different amounts because the real
     * server batches more messages per entry. A random number of extra messages is published between repetitions so
     * that the log size varies as it did in the real measurements.
     */
    static long[] restartLaggingFollowers(TimingFixture fixture, int repetitions, int missedMessages, int perSecond) {
        long[] elapsed = new long[repetitions];
        for (int i = 0; i < repetitions; i++) {
            elapsed[i] = restartLaggingFollower(fixture, missedMessages, perSecond, i);
        }
        return elapsed;
    }

    private static long restartLaggingFollower(
            TimingFixture fixture, int missedMessages, int perSecond, int repetition) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        fixture.poll(POLL_INTERVAL, () -> fixture.areAllReplicasCurrent(leader));
        fixture.publish(leader, (int) fixture.randomBelow(MESSAGES_PER_SNAPSHOT, 4 * repetition + 4));
        fixture.advance(SECOND);
        List<SimServer> followers = fixture.followers();
        SimServer follower = followers.get((int) fixture.randomBelow(followers.size(), 4 * repetition + 1));
        fixture.cluster().kill(follower);
        fixture.advance(SECOND);
        fixture.publish(leader, missedMessages);
        if (perSecond == 0) {
            fixture.advance(2 * SECOND);
            waitUntilLateInHeartbeatPeriod(fixture, follower, 4 * repetition + 2);
            return timeCatchUp(fixture, leader, follower);
        }
        Runnable stopPublishing = fixture.publishAtFixedRate(leader, perSecond);
        fixture.advance(2 * SECOND + fixture.randomBelow(SECOND, 4 * repetition + 3));
        long elapsed = timeCatchUp(fixture, leader, follower);
        stopPublishing.run();
        return elapsed;
    }

    /**
     * Waits until late in the leader's heartbeat period, which is when the real followers were restarted. For the first
     * set of real measurements this is inferred from the durations: none is below 2.2 s, and most slightly exceed a
     * whole number of seconds. In the second set, the restarts were deliberately timed that way.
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

    /** Times the interval from killing both followers until the leader steps down for lack of quorum. */
    static long loseQuorum(TimingFixture fixture) {
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        List<SimServer> followers = fixture.followers();
        long start = fixture.now();
        followers.forEach(fixture.cluster()::kill);
        return fixture.runUntil(() -> fixture.streamLeader() != leader) - start;
    }

    /**
     * Kills both followers, restarts them as soon as stream info shows no leader, and measures the time from the
     * restart until the stream has a leader.
     */
    static long regainQuorum(TimingFixture fixture) {
        return timeStreamRecovery(fixture);
    }

    /**
     * Like {@link #regainQuorum}, but continues until the meta group has a leader too. The real measurement also waited
     * for the stream leader first.
     */
    static long regainMetaQuorum(TimingFixture fixture) {
        long streamRecoveryTime = timeStreamRecovery(fixture);
        long start = fixture.now();
        return streamRecoveryTime + fixture.runUntil(() -> fixture.metaLeader() != null) - start;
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
        ClusterInfo info = fixture.requestStreamClusterInfo(survivor);
        return info != null && info.leader().isEmpty();
    }
}
