package wavetank.sim.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.json.ResponseReader;

/**
 * Checks how the reported status of an unavailable peer changes over time. The server is killed, stopped or paused at 0
 * s and is restarted or resumed at 20 s, while a message is published every 50 ms and the status is polled every 100
 * ms. The expected time series were recorded on a real cluster. They are the CSV resources in
 * {@code conformance/evolution}, which contain only the rows for that server.
 */
final class PeerStatusEvolutionTest {
    /** Tolerance in ms: one heartbeat period plus one polling interval. */
    private static final long TOLERANCE_MILLIS = 1_100;

    /**
     * A status that lasts no longer than this (ms) is ignored. A status that lasts only until the next heartbeat can
     * persist for almost a second, or be too short for any poll to observe.
     */
    private static final long TRANSIENT_MILLIS = 950;

    /**
     * Tolerance in ms for a status change that follows an election. It covers the range of the random election timeout.
     */
    private static final long ELECTION_TOLERANCE_MILLIS = 6_000;

    private static final long DOWNTIME_MILLIS = 20_000;

    /** The signal sent to the server. */
    enum Signal {
        SIGKILL,
        SIGTERM,
        SIGSTOP
    }

    /**
     * A status change at a time in ms. A lag of one message does not count as lagging, because that message may be in
     * flight.
     */
    private record Change(long at, boolean current, boolean offline, boolean lagging) {
        boolean hasSameStatus(Change that) {
            return current == that.current && offline == that.offline && lagging == that.lagging;
        }
    }

    // ---- real series

    /** Returns the peer's status changes in one group before {@code until} (ms), keyed by repetition. */
    private static SortedMap<String, List<Change>> readRealSeries(String file, String group, long until)
            throws IOException {
        SortedMap<String, List<Change>> byRepetition = new TreeMap<>();
        try (InputStream in = Objects.requireNonNull(
                PeerStatusEvolutionTest.class.getResourceAsStream("/conformance/evolution/" + file), file)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            text.lines().skip(1).map(line -> List.of(line.split(",", -1))).forEach(fields -> {
                if (fields.get(2).equals(group) && Long.parseLong(fields.get(1)) < until) {
                    add(
                            byRepetition.computeIfAbsent(fields.get(0), r -> new ArrayList<>()),
                            new Change(
                                    Long.parseLong(fields.get(1)),
                                    fields.get(5).equals("True"),
                                    fields.get(6).equals("True"),
                                    Long.parseLong(fields.get(8)) > 1));
                }
            });
        }
        return byRepetition;
    }

    /**
     * Appends a change and drops transient statuses, because polling may observe them in one series and miss them in
     * another.
     */
    private static void add(List<Change> changes, Change next) {
        Change last = changes.isEmpty() ? null : changes.get(changes.size() - 1);
        if (last != null && last.hasSameStatus(next)) {
            return;
        }
        if (last != null && next.at() - last.at() <= TRANSIENT_MILLIS) {
            changes.remove(changes.size() - 1);
            add(changes, next);
        } else {
            changes.add(next);
        }
    }

    // ---- simulated series

    private static List<Change> simulateSeries(
            Signal signal, boolean targetsLeader, String group, long seed, long until) {
        TimingFixture fixture = fixtureWithDistinctLeaders(seed);
        SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
        SimServer target = targetsLeader
                ? leader
                : fixture.followers().stream()
                        .filter(s -> s != fixture.metaLeader())
                        .findFirst()
                        .orElseThrow();
        SimServer clientServer = fixture.followers().stream()
                .filter(s -> s != target)
                .findFirst()
                .orElseThrow();
        fixture.publishAtFixedRate(clientServer, 20);
        fixture.advance(2 * SECOND);
        List<Change> changes = new ArrayList<>();
        long start = fixture.now() + SECOND;
        for (long at = -1_000; at < until; at += 100) {
            fixture.advance(start + at * MILLISECOND - fixture.now());
            if (at == 0) {
                sendSignal(fixture, target, signal);
            } else if (at == DOWNTIME_MILLIS) {
                recover(fixture, target, signal);
            }
            PeerInfo status =
                    group.equals("stream") ? streamPeerStatus(fixture, target) : metaPeerStatus(fixture, target);
            if (status != null) {
                add(changes, new Change(at, status.current(), status.offline(), status.lag() > 1));
            }
        }
        return changes;
    }

    /** Returns a cluster whose stream and meta group have different leaders. */
    private static TimingFixture fixtureWithDistinctLeaders(long seed) {
        for (long candidateSeed = seed; ; candidateSeed += 1_000) {
            TimingFixture fixture = TimingFixture.of(3, candidateSeed);
            if (fixture.streamLeader() != fixture.metaLeader()) {
                return fixture;
            }
        }
    }

    private static void sendSignal(TimingFixture fixture, SimServer server, Signal signal) {
        switch (signal) {
            case SIGKILL -> fixture.cluster().kill(server);
            case SIGTERM -> fixture.cluster().stop(server);
            case SIGSTOP -> fixture.cluster().pause(server);
        }
    }

    private static void recover(TimingFixture fixture, SimServer server, Signal signal) {
        if (signal == Signal.SIGSTOP) {
            fixture.cluster().resume(server);
        } else {
            fixture.cluster().start(server);
        }
    }

    /**
     * Returns the peer's status according to the stream leader, or null if there is no leader other than the peer
     * itself.
     */
    private static @Nullable PeerInfo streamPeerStatus(TimingFixture fixture, SimServer peer) {
        SimServer leader = fixture.streamLeader();
        ClusterInfo info = leader == null || leader == peer ? null : fixture.requestStreamClusterInfo(leader);
        return info == null || info.leader().isEmpty() ? null : findPeer(info.replicas(), peer);
    }

    /** Returns the peer's status according to the meta leader's {@code /jsz}. */
    private static PeerInfo metaPeerStatus(TimingFixture fixture, SimServer peer) {
        SimClient client =
                fixture.cluster().connect(TimingFixture.requireLeader(fixture.metaLeader()), "$SYS", "admin");
        List<Payload> responses = new ArrayList<>();
        ResponseListener collector = new ResponseListener() {
            @Override
            public void onResponse(Headers headers, Payload payload) {
                responses.add(payload);
            }

            @Override
            public void onNoResponders() {}
        };
        Payload leaderOnlyRequest = Payload.of("{\"leader_only\":true}");
        client.request("$SYS.REQ.SERVER.PING.JSZ", Headers.NONE, leaderOnlyRequest, collector);
        fixture.runUntil(() -> !responses.isEmpty());
        client.close();
        ApiResponse.Jsz jsz = (ApiResponse.Jsz) ResponseReader.read(responses.get(0));
        MetaClusterInfo meta = Objects.requireNonNull(jsz.data().meta());
        return findPeer(Objects.requireNonNull(meta.replicas()), peer);
    }

    private static PeerInfo findPeer(List<PeerInfo> peers, SimServer peer) {
        return peers.stream()
                .filter(status -> status.name().equals(peer.name()))
                .findFirst()
                .orElseThrow();
    }

    // ---- comparison

    /**
     * A server that resumes from a pause may force leaders to step down, so most SIGSTOP series are compared only until
     * it resumes.
     */
    @ParameterizedTest
    @CsvSource({
        "SIGKILL, follower, stream, 23000",
        "SIGKILL, follower, meta, 23000",
        "SIGTERM, follower, stream, 23000",
        "SIGTERM, follower, meta, 23000",
        "SIGSTOP, follower, stream, 20000",
        "SIGSTOP, follower, meta, 20000",
        "SIGKILL, leader, stream, 23000",
        "SIGKILL, leader, meta, 23000",
        "SIGTERM, leader, stream, 23000",
        "SIGTERM, leader, meta, 23000",
        "SIGSTOP, leader, stream, 23000",
        "SIGSTOP, leader, meta, 20000"
    })
    void peerStatusChangesAsInTheRealCluster(Signal signal, String role, String group, long until) throws IOException {
        boolean targetsLeader = role.equals("leader");
        String file = "i-evolution-" + signal + "-" + role + "-T3.csv";
        for (List<Change> expected : readRealSeries(file, group, until).values()) {
            boolean wasMetaLeader = group.equals("meta") && expected.get(0).at() > -900;
            if (wasMetaLeader) {
                continue; // in this repetition the server was also the meta leader
            }
            for (long seed = 1; seed <= 3; seed++) {
                compare(
                        simulateSeries(signal, targetsLeader, group, seed, until),
                        expected,
                        targetsLeader && group.equals("stream"));
            }
        }
    }

    /**
     * Compares two series. If {@code startsWithElection}, the first status comes from a new leader, so its time depends on a
     * random election timeout.
     */
    private static void compare(List<Change> changes, List<Change> expected, boolean startsWithElection) {
        assertThat(changes).as("real %s", expected).hasSameSizeAs(expected);
        for (int i = 0; i < changes.size(); i++) {
            assertThat(changes.get(i).hasSameStatus(expected.get(i)))
                    .as("%s, real %s", changes, expected)
                    .isTrue();
            assertThat(Math.abs(changes.get(i).at() - expected.get(i).at()))
                    .as("%s, real %s", changes, expected)
                    .isLessThanOrEqualTo(startsWithElection && i == 0 ? ELECTION_TOLERANCE_MILLIS : TOLERANCE_MILLIS);
        }
    }
}
