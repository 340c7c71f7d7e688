package wavetank.core.meta;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.placement.ServerView;
import wavetank.core.raft.RaftView;

/** Tests where the two reassignment policies agree and differ. */
class ReassignmentPolicyTest {
    private static final ReassignmentPolicy NATS = new NatsReassignmentPolicy();
    private static final ReassignmentPolicy TEXTBOOK = new TextbookReassignmentPolicy();

    /** Returns a stream with three replicas. With more than three peers it is moving to the last three. */
    private static StreamAssignment stream(Integer... peers) {
        return new StreamAssignment(
                new ClientInfo("APP", "app", "C1", List.of()),
                Instant.EPOCH,
                StreamConfig.builder().name("ORDERS").numReplicas(3).build(),
                new GroupAssignment("S", List.of(peers), Storage.FILE, "C1"),
                "",
                Inbox.NONE);
    }

    @Test
    void bothPoliciesReplaceRemovedPeerWithSpareServer() {
        for (ReassignmentPolicy policy : List.of(NATS, TEXTBOOK)) {
            ReassignmentPolicy.PeerRemoval removal = policy.removePeer(new FixedCluster(4, true), stream(0, 1, 2), 1);

            assertThat(removal.replaced()).isTrue();
            assertThat(removal.group().peers()).containsExactly(0, 2, 3);
        }
    }

    @Test
    void natsShrinksGroupWithoutSpareOnlyIfMetaLeaderHostsIt() {
        assertThat(NATS.removePeer(new FixedCluster(3, true), stream(0, 1, 2), 0)
                        .group()
                        .peers())
                .containsExactly(2, 1);
        assertThat(NATS.removePeer(new FixedCluster(3, false), stream(0, 1, 2), 0)
                        .group()
                        .peers())
                .containsExactly(0, 1, 2);
    }

    @Test
    void textbookShrinksGroupWithoutSpareEvenIfMetaLeaderDoesNotHostIt() {
        ReassignmentPolicy.PeerRemoval removal = TEXTBOOK.removePeer(new FixedCluster(3, false), stream(0, 1, 2), 0);

        assertThat(removal.replaced()).isFalse();
        assertThat(removal.group().peers()).containsExactly(1, 2);
    }

    @Test
    void onlyNatsReplacesOutgoingPeerOfMovingStream() {
        ClusterView cluster = new FixedCluster(5, true);

        assertThat(NATS.removePeer(cluster, stream(0, 1, 2, 3), 0).group().peers())
                .containsExactly(1, 2, 3, 4);
        assertThat(TEXTBOOK.removePeer(cluster, stream(0, 1, 2, 3), 0).group().peers())
                .containsExactly(1, 2, 3);
    }

    @Test
    void onlyTextbookKeepsReplicaOfDroppedPeer() {
        MetaState state = new MetaState();
        state.put(stream(0, 1, 2));
        MetaEntry committed = new MetaEntry.AssignStream(stream(0, 2, 3));

        assertThat(NATS.resolve(state, committed)).isSameAs(committed);
        assertThat(TEXTBOOK.resolve(state, committed))
                .isInstanceOfSatisfying(MetaEntry.AssignStream.class, entry -> assertThat(
                                entry.assignment().group().leaving())
                        .containsExactly(1));
    }

    /** A cluster of identical online servers, without randomness. */
    private record FixedCluster(int size, boolean leaderHostsStream) implements ClusterView {
        @Override
        public List<ServerView> servers(Storage storage) {
            return IntStream.range(0, size)
                    .mapToObj(peer -> new ServerView(peer, "n" + peer, "C1", List.of(), true, false, 0, 0, 0, 0))
                    .toList();
        }

        @Override
        public boolean hostsRaftNode(String account, String stream) {
            return leaderHostsStream;
        }

        @Override
        public MetaState applied() {
            return new MetaState();
        }

        @Override
        public InflightTracker inflight() {
            return new InflightTracker(applied());
        }

        @Override
        public long reservableBytes(Storage storage) {
            return 0;
        }

        @Override
        public boolean isOnline(int peer) {
            return true;
        }

        @Override
        public String clusterOf(int peer) {
            return "C1";
        }

        @Override
        public boolean isStandalone() {
            return false;
        }

        @Override
        public int preferredLeader() {
            return RaftView.NO_PEER;
        }

        @Override
        public boolean hasInterest(String account, String subject) {
            return false;
        }

        @Override
        public int random(int bound) {
            return 0;
        }

        @Override
        public String randomId() {
            return "id";
        }

        @Override
        public Instant wallTime() {
            return Instant.EPOCH;
        }

        @Override
        public String uniqueTag() {
            return "";
        }

        @Override
        public int maxHaAssets() {
            return 0;
        }
    }
}
