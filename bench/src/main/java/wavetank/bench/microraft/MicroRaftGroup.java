package wavetank.bench.microraft;

import static wavetank.core.kernel.Micros.MINUTE;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.net.Latency;

/**
 * A group of MicroRaft nodes that runs on one thread in virtual time.
 *
 * <p>Links are FIFO and have wavetank's default latency. Applied operations are only counted, and nothing is persisted.
 * As in NATS, the leader sends a heartbeat every second, and a follower times out after 4 s without one. MicroRaft's
 * periodic node report is published only every 1,000 s so that it does not affect the measurement.
 */
final class MicroRaftGroup {
    /** Matches NATS {@code hbInterval}. */
    private static final int HEARTBEAT_SECONDS = 1;

    /** Matches the minimum election timeout of NATS. */
    private static final int HEARTBEAT_TIMEOUT_SECONDS = 4;

    private static final int REPORT_PERIOD_SECONDS = 1_000;

    /** The limit for every wait, in virtual µs. Reaching it indicates a bug in the benchmark. */
    private static final long TIMEOUT = 10 * MINUTE;

    private static final int NO_PEER = -1;

    /** The first operation that a new leader commits. */
    private static final Object NEW_TERM_OPERATION = "new term";

    /** An endpoint identified by its member number. */
    private record Peer(int number) implements RaftEndpoint {
        @Override
        public Object getId() {
            return number;
        }
    }

    /** The outgoing transport of one member. */
    private final class Link implements Transport {
        private final int from;

        Link(int from) {
            this.from = from;
        }

        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            int to = ((Peer) target).number();
            if (isLinkUp(from, to)) {
                RaftNode node = nodes.get(to);
                executor.scheduleAt(nextArrivalTime(from, to), () -> {
                    if (isLinkUp(from, to)) {
                        deliveredMessages++;
                        node.handle(message);
                    }
                });
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return isLinkUp(from, ((Peer) endpoint).number());
        }
    }

    /** Counts applied operations and records when its member becomes leader. */
    private final class CountingStateMachine implements StateMachine {
        private final int number;

        CountingStateMachine(int number) {
            this.number = number;
        }

        @Override
        public @Nullable Object runOperation(long index, @Nullable Object operation) {
            if (operation instanceof byte[]) {
                applied++;
            }
            return null;
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            chunks.accept(applied);
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            // There is no state to restore.
        }

        @Override
        public Object getNewTermOperation() {
            leader = number;
            return NEW_TERM_OPERATION;
        }
    }

    private final VirtualTimeExecutor executor = new VirtualTimeExecutor();
    private final RandomSource random;
    private final Latency latency = ClusterSpec.Network.DEFAULT.route();
    private final List<Peer> peers = new ArrayList<>();
    private final List<RaftNode> nodes = new ArrayList<>();
    private final boolean[] connected;

    /** The arrival time of the last message on each link, which keeps links FIFO. */
    private final long[] lastArrival;

    /** The most recently elected member. */
    private int leader = NO_PEER;

    private long applied;
    private long deliveredMessages;

    /** Starts a group and runs until all members know the leader. */
    MicroRaftGroup(long seed, int size) {
        this.random = new RandomSource(seed);
        this.connected = new boolean[size];
        this.lastArrival = new long[size * size];
        Arrays.fill(connected, true);
        for (int i = 0; i < size; i++) {
            peers.add(new Peer(i));
        }
        for (int i = 0; i < size; i++) {
            nodes.add(createNode(i, seed));
        }
        nodes.forEach(node -> checkNotFailed(node.start()));
        awaitLeaderOtherThan(NO_PEER);
        awaitAllFollowLeader();
    }

    private RaftNode createNode(int number, long seed) {
        RaftConfig config = RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(HEARTBEAT_SECONDS)
                .setLeaderHeartbeatTimeoutSecs(HEARTBEAT_TIMEOUT_SECONDS)
                .setRaftNodeReportPublishPeriodSecs(REPORT_PERIOD_SECONDS)
                .build();
        return RaftNode.newBuilder()
                .setGroupId("G")
                .setLocalEndpoint(peers.get(number))
                .setInitialGroupMembers(List.copyOf(peers))
                .setConfig(config)
                .setExecutor(executor)
                .setClock(executor)
                .setRandom(new Random(seed + number))
                .setTransport(new Link(number))
                .setStateMachine(new CountingStateMachine(number))
                .build();
    }

    private static void checkNotFailed(CompletableFuture<?> future) {
        if (future.isCompletedExceptionally()) {
            throw new IllegalStateException("MicroRaft call failed: " + future);
        }
    }

    private boolean isLinkUp(int from, int to) {
        return connected[from] && connected[to];
    }

    private long nextArrivalTime(int from, int to) {
        int link = from * connected.length + to;
        long sample = latency.sample(random.bits(RandomStream.LATENCY, 0, link, executor.now()));
        lastArrival[link] = Math.max(lastArrival[link], executor.now() + sample);
        return lastArrival[link];
    }

    // ---- queries

    /** Returns the number of applied operations, summed over the members. */
    long applied() {
        return applied;
    }

    /** Returns the number of delivered messages. */
    long deliveredMessages() {
        return deliveredMessages;
    }

    /** Returns the number of executed tasks. */
    long executedTasks() {
        return executor.executedTasks();
    }

    /** Returns the virtual time in µs. */
    long now() {
        return executor.now();
    }

    /** The most recently elected member. */
    int leader() {
        return leader;
    }

    // ---- actions

    /** Drops all messages to and from the member. */
    void disconnect(int member) {
        connected[member] = false;
    }

    void reconnect(int member) {
        connected[member] = true;
    }

    /** Reconnects all members and runs until they follow the same leader. */
    void reconnectAll() {
        Arrays.fill(connected, true);
        awaitAllFollowLeader();
    }

    /** Proposes a payload on the leader. */
    void replicate(byte[] payload) {
        checkNotFailed(nodes.get(leader).replicate(payload));
    }

    /** Transfers leadership to the member, retrying until the leader changes. */
    void transferLeadership(int member) {
        long limit = executor.now() + TIMEOUT;
        int oldLeader = leader;
        CompletableFuture<?> transfer = nodes.get(oldLeader).transferLeadership(peers.get(member));
        while (leader == oldLeader) {
            if (transfer.isCompletedExceptionally()) {
                transfer = nodes.get(oldLeader).transferLeadership(peers.get(member));
            }
            step(limit);
        }
    }

    /** Runs until the number of applied operations, summed over the members, reaches {@code count}. */
    void awaitApplied(long count) {
        long limit = executor.now() + TIMEOUT;
        while (applied < count) {
            step(limit);
        }
    }

    /** Runs until a member other than {@code oldLeader} is the leader, and returns it. */
    int awaitLeaderOtherThan(int oldLeader) {
        long limit = executor.now() + TIMEOUT;
        while (leader == oldLeader) {
            step(limit);
        }
        return leader;
    }

    /** Runs until the member follows the most recently elected leader. */
    void awaitMemberFollowsLeader(int member) {
        long limit = executor.now() + TIMEOUT;
        while (!peers.get(leader).equals(nodes.get(member).getTerm().getLeaderEndpoint())) {
            step(limit);
        }
    }

    private void awaitAllFollowLeader() {
        for (int i = 0; i < connected.length; i++) {
            awaitMemberFollowsLeader(i);
        }
    }

    private void step(long limit) {
        if (!executor.step(limit)) {
            throw new IllegalStateException("timed out at virtual time " + limit);
        }
    }
}
