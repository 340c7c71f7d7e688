package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.host.CrashPoints.Point;
import wavetank.sim.cluster.host.CrashSignal;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.raft.GroupMember;

/** Tests that a crash between two writes persists the earlier write and not the later one. */
final class CrashPointsTest {
    private final SimCluster cluster = new SimCluster(ClusterSpec.of(
            5,
            IntStream.rangeClosed(1, 3)
                    .mapToObj(i -> ClusterSpec.server("n" + i, "C1"))
                    .toList()));
    private final List<String> responses = new ArrayList<>();

    /** Name of the stream's Raft group. */
    private final String group;

    private final SimServer leader;
    private final SimServer follower;

    CrashPointsTest() {
        cluster.startAll();
        runFor(12 * SECOND);
        request("$JS.API.STREAM.CREATE.ORDERS", "{\"name\":\"ORDERS\",\"subjects\":[\"orders\"],\"num_replicas\":3}");
        runFor(12 * SECOND);
        request("orders", "first");
        runFor(SECOND);
        leader = cluster.servers().stream()
                .filter(s -> ordersReplicaOn(s).isLeader())
                .findFirst()
                .orElseThrow();
        follower =
                cluster.servers().stream().filter(s -> s != leader).findFirst().orElseThrow();
        group = leader.storedGroupNames(false).stream()
                .filter(name -> !name.equals(MetaGroupFaults.META))
                .findFirst()
                .orElseThrow();
        responses.clear();
    }

    private void runFor(long micros) {
        cluster.loop().runUntil(cluster.now() + micros);
    }

    private void request(String subject, String body) {
        SimServer clientServer = cluster.servers().stream()
                .filter(SimServer::isRunning)
                .findFirst()
                .orElseThrow();
        request(clientServer, subject, body);
    }

    private void request(SimServer clientServer, String subject, String body) {
        cluster.connect(clientServer, "APP", "app")
                .request(subject, Headers.NONE, Payload.of(body), new ResponseListener() {
                    @Override
                    public void onResponse(Headers headers, Payload payload) {
                        responses.add(payload.text());
                    }

                    @Override
                    public void onNoResponders() {
                        responses.add("no responders");
                    }
                });
    }

    private static StreamNode ordersReplicaOn(SimServer server) {
        return Objects.requireNonNull(
                Objects.requireNonNull(server.serverOrNull()).inspector().stream("APP", "ORDERS"));
    }

    private RaftStorage raftStorage(SimServer server) {
        return Objects.requireNonNull(server.storage(group));
    }

    private GroupMember member(SimServer server) {
        return Objects.requireNonNull(cluster.runtime().getOrCreateGroup(group).member(server.index()));
    }

    /** Kills the server the next time it reaches the point. */
    private void crashAt(SimServer server, Point point) {
        cluster.crashPoints().arm(server, point, 1, () -> cluster.kill(server));
    }

    private void assertKilled(SimServer server) {
        assertThat(server.state()).isEqualTo(ServerState.KILLED);
    }

    // ---- log

    @Test
    void entryIsPersistedOnlyIfCrashFollowsAppend() {
        long lastIndexBefore = raftStorage(leader).lastIndex();
        SimServer other = cluster.servers().stream()
                .filter(s -> s != leader && s != follower)
                .findFirst()
                .orElseThrow();
        crashAt(follower, Point.BEFORE_WAL_APPEND);
        crashAt(other, Point.AFTER_WAL_APPEND);
        request("orders", "second");
        runFor(SECOND);
        assertKilled(follower);
        assertKilled(other);
        assertThat(raftStorage(follower).lastIndex()).isEqualTo(lastIndexBefore);
        assertThat(raftStorage(other).lastIndex()).isEqualTo(lastIndexBefore + 1);
        assertThat(responses).as("no follower acknowledged the entry").isEmpty();
    }

    @Test
    void crashesOnlyAtTheGivenOccurrence() {
        long lastIndexBefore = raftStorage(follower).lastIndex();
        cluster.crashPoints()
                .arm(follower, Point.AFTER_WAL_APPEND, 3, () -> cluster.powerOff(follower, UnsyncedWritePolicy.KEEP));
        for (int i = 0; i < 4; i++) {
            request(leader, "orders", "another");
            runFor(SECOND);
        }
        assertThat(follower.state()).isEqualTo(ServerState.POWER_OFF);
        assertThat(raftStorage(follower).lastIndex()).isEqualTo(lastIndexBefore + 3);
        assertThat(responses).hasSize(4);
    }

    // ---- votes

    @Test
    void voteIsLostOnlyIfCrashPrecedesWrite() {
        long term = raftStorage(follower).term();
        SimServer other = cluster.servers().stream()
                .filter(s -> s != leader && s != follower)
                .findFirst()
                .orElseThrow();
        cluster.kill(leader);
        crashAt(follower, Point.BEFORE_VOTE_WRITTEN);
        crashAt(other, Point.AFTER_VOTE_WRITTEN);
        runFor(20 * SECOND);
        assertKilled(follower);
        assertKilled(other);
        assertThat(raftStorage(follower).term()).isEqualTo(term);
        List<Long> terms = other.storedGroupNames(false).stream()
                .map(name -> Objects.requireNonNull(other.storage(name)).term())
                .toList();
        assertThat(terms).anyMatch(t -> t > term);
    }

    // ---- snapshots

    private void snapshot(SimServer server) {
        CrashSignal.runCrashable(
                () -> member(server).snapshot(ordersReplicaOn(server).store().snapshot(0), true));
    }

    @Test
    void snapshotTakesEffectAtRenameAndLogIsCompactedAfterwards() {
        long last = raftStorage(follower).lastIndex();
        crashAt(follower, Point.BEFORE_SNAPSHOT_RENAME);
        snapshot(follower);
        assertKilled(follower);
        assertThat(raftStorage(follower).snapshotIndex()).isZero();
        crashAt(leader, Point.AFTER_SNAPSHOT_WRITTEN);
        snapshot(leader);
        assertKilled(leader);
        assertThat(raftStorage(leader).snapshotIndex()).isEqualTo(last);
        assertThat(raftStorage(leader).firstIndex()).isEqualTo(1);
        cluster.start(leader);
        cluster.start(follower);
        runFor(20 * SECOND);
        assertThat(raftStorage(leader).firstIndex()).isEqualTo(last + 1);
        assertThat(ordersReplicaOn(leader).store().messages()).isEqualTo(1);
        assertThat(ordersReplicaOn(follower).store().messages()).isEqualTo(1);
    }

    // ---- apply

    @Test
    void leaderThatCrashesAfterApplySendsNoAck() {
        crashAt(leader, Point.AFTER_COMMIT_APPLIED);
        request("orders", "second");
        runFor(SECOND);
        assertKilled(leader);
        assertThat(responses).isEmpty();
        runFor(20 * SECOND);
        assertThat(ordersReplicaOn(follower).store().messages()).isEqualTo(2);
    }

    @Test
    void committedMessageIsAppliedAfterRestart() {
        crashAt(leader, Point.BEFORE_COMMIT_APPLIED);
        request("orders", "second");
        runFor(SECOND);
        assertKilled(leader);
        assertThat(responses).isEmpty();
        cluster.start(leader);
        runFor(20 * SECOND);
        assertThat(ordersReplicaOn(leader).store().messages()).isEqualTo(2);
    }
}
