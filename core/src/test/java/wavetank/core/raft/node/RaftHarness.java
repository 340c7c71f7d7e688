package wavetank.core.raft.node;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.WriteKind;

/**
 * Runs the members of one group in virtual time over a small network with latency, crashes, pauses, partitions and
 * message loss. Committed entries are applied to a {@link HashChain}, and the safety checker runs after every event.
 */
final class RaftHarness {
    private static final int GROUP = 0;

    /** A message in flight. */
    private record PendingDelivery(long time, long sequence, Message message) implements Comparable<PendingDelivery> {
        @Override
        public int compareTo(PendingDelivery other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(sequence, other.sequence);
        }
    }

    /** A simulated server, whose storage survives restarts of its node. */
    final class Server {
        final int id;
        final RaftStorage storage;
        final HashChain chain = new HashChain();
        private final Sink sink;
        private final Deque<Message> backlog = new ArrayDeque<>();

        @Nullable
        RaftNode node;

        boolean frozen;

        /** Whether the server crashes right after it next persists its term and vote. */
        boolean crashAfterVoteWrite;

        /**
         * The server crashes when it has reached this many more crash points, which lie just before and just after each
         * write. 0 disables the crash.
         */
        int crashCountdown;

        /** The highest index that the state machine may apply. */
        private long applyLimit = Long.MAX_VALUE;

        private boolean hasNewSnapshot;

        /** The last index passed to the state machine. */
        private long lastApplied;

        /**
         * The time at which this step's messages leave the server, which is later than now if the step synced a file.
         */
        private long departureTime;

        Server(int id, RaftStorage storage) {
            this.id = id;
            this.storage = storage;
            this.sink = new Sink(this);
        }

        boolean isUp() {
            return node != null;
        }

        RaftNode runningNode() {
            RaftNode current = node;
            if (current == null) {
                throw new AssertionError(name(id) + " is down");
            }
            return current;
        }
    }

    final long seed;
    final RandomSource random;
    final RaftTimings timings;
    RaftProfile profile = RaftProfile.V2_14_5;
    final List<Server> servers = new ArrayList<>();

    /** The initial members. Spare servers have no storage until they are added. */
    final long initialPeers;

    final HarnessSafetyChecker checker = new HarnessSafetyChecker(this);
    final List<String> trace = new ArrayList<>();
    private final PriorityQueue<PendingDelivery> queue = new PriorityQueue<>();
    final HarnessLinks links;

    /** Selects the messages that are traced when they are sent. */
    Predicate<Message> traceFilter = message -> false;

    private final long[][] lastArrival;
    long now;
    long minLatency = 250;
    long maxLatency = 251;
    long fsyncDuration;
    double lossProbability;

    /** The number of applied entries between automatic snapshots, or 0 to disable them. */
    int snapshotInterval;

    boolean recovering;
    boolean scaleUp;
    boolean tracing;
    private long sequence;
    private long lossDrawCount;

    RaftHarness(
            long seed, int members, int clusterSize, boolean startWithAllPeersKnown, int spares, RaftTimings timings) {
        this.seed = seed;
        this.random = new RandomSource(seed);
        this.timings = timings;
        int count = members + spares;
        links = new HarnessLinks(count);
        lastArrival = new long[count][count];
        initialPeers = (1L << members) - 1;
        for (int i = 0; i < count; i++) {
            long knownPeers = startWithAllPeersKnown ? initialPeers : 1L << i;
            servers.add(new Server(
                    i, i >= members ? RaftStorage.missing() : RaftStorage.bootstrap(knownPeers, clusterSize)));
        }
    }

    static RaftHarness group(long seed, int members) {
        return new RaftHarness(seed, members, members, true, 0, RaftTimings.PRODUCTION);
    }

    static String name(int peer) {
        return peer == RaftView.NO_PEER ? "-" : "n" + (peer + 1);
    }

    Server server(int id) {
        return servers.get(id);
    }

    RaftNode node(int id) {
        return server(id).runningNode();
    }

    // ---- server lifecycle

    void start(int id) {
        Server server = server(id);
        if (server.isUp() || server.storage.needsBootstrap()) {
            return;
        }
        RaftOptions options = new RaftOptions(GROUP, id, profile, timings, recovering, scaleUp, false);
        RaftNode node = new RaftNode(options, server.storage, random);
        server.node = node;
        server.chain.clear();
        server.lastApplied = 0;
        server.hasNewSnapshot = false;
        trace(server, "starts");
        runStep(server, () -> node.start(now, server.sink));
    }

    /** Starts a server, first bootstrapping it with {@code peers} if it has never been a member. */
    void join(int id, long peers) {
        if (server(id).storage.needsBootstrap()) {
            server(id).storage.rebootstrap(peers, Long.bitCount(peers));
        }
        start(id);
    }

    void startAll() {
        servers.forEach(server -> start(server.id));
    }

    void kill(int id) {
        Server server = server(id);
        server.node = null;
        server.frozen = false;
        server.crashAfterVoteWrite = false;
        server.crashCountdown = 0;
        server.backlog.clear();
        trace(server, "is killed");
        checker.onKilled(id);
    }

    void freeze(int id) {
        server(id).frozen = true;
    }

    /** Resumes a frozen server. Its queued messages are delivered before its timers fire. */
    void thaw(int id) {
        Server server = server(id);
        server.frozen = false;
        while (!server.backlog.isEmpty() && !server.frozen && server.isUp()) {
            deliver(server, server.backlog.removeFirst());
        }
    }

    void holdApplies(int id, boolean held) {
        applyUpTo(id, held ? 0 : Long.MAX_VALUE);
    }

    /** Lets the state machine apply up to {@code index} and no further. */
    void applyUpTo(int id, long index) {
        Server server = server(id);
        server.applyLimit = index;
        if (index > 0 && server.isUp()) {
            runStep(server, () -> {});
        }
    }

    // ---- network

    void heal() {
        links.heal();
        lossProbability = 0;
    }

    /** Immediately delivers the messages that were held back on the link from {@code from} to {@code to}. */
    void deliverHeld(int from, int to) {
        for (Message message : links.takeHeld(from, to)) {
            if (server(to).isUp()) {
                deliver(server(to), message);
            }
        }
    }

    private void send(Server from, int to, Message message) {
        message.from = (byte) from.id;
        message.to = (byte) to;
        if (links.isCut(from.id, to) || isLost(from.id, to)) {
            return;
        }
        boolean held = links.tryHold(message);
        if (traceFilter.test(message)) {
            trace(from, "to " + name(to) + ": " + MessageSyntax.format(message) + (held ? " (delayed)" : ""));
        }
        if (held) {
            return;
        }
        long delay = minLatency
                + random.below(maxLatency - minLatency, RandomStream.LATENCY, from.id, to, from.departureTime);
        long arrival = Math.max(from.departureTime + delay, lastArrival[from.id][to]);
        lastArrival[from.id][to] = arrival;
        queue.add(new PendingDelivery(arrival, sequence++, message));
    }

    private boolean isLost(int from, int to) {
        return lossProbability > 0
                && random.uniformDouble(RandomStream.NEMESIS, from, to, lossDrawCount++) < lossProbability;
    }

    private void broadcast(Server from, Supplier<Message> factory) {
        for (Server other : servers) {
            if (other != from && other.isUp()) {
                send(from, other.id, factory.get());
            }
        }
    }

    // ---- time

    /** Runs all events up to and including {@code now + duration}. */
    void run(long duration) {
        runUntil(now + duration, () -> false);
    }

    /** Runs until the condition is true. Returns false if {@code until} is reached first. */
    boolean runUntil(long until, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            long next = nextTime();
            if (next > until) {
                now = until;
                return false;
            }
            now = next;
            step();
        }
        return true;
    }

    private long nextTime() {
        PendingDelivery delivery = queue.peek();
        long next = delivery == null ? Micros.NEVER : delivery.time;
        for (Server server : servers) {
            if (server.isUp() && !server.frozen) {
                next = Math.min(next, server.runningNode().deadline());
            }
        }
        return Math.max(next, now);
    }

    private void step() {
        PendingDelivery delivery = queue.peek();
        if (delivery != null && delivery.time <= now) {
            queue.remove();
            Server to = server(delivery.message.to);
            if (!links.isCut(delivery.message.from, to.id) && to.isUp()) {
                deliver(to, delivery.message);
            }
            return;
        }
        for (Server server : servers) {
            if (server.isUp() && !server.frozen && server.runningNode().deadline() <= now) {
                RaftNode node = server.runningNode();
                runStep(server, () -> node.tick(now, server.sink));
                return;
            }
        }
    }

    void deliver(Server to, Message message) {
        if (to.frozen) {
            to.backlog.add(message);
            return;
        }
        RaftNode node = to.runningNode();
        runStep(to, () -> node.step(now, message, to.sink));
    }

    /** Runs one action on a server, then flushes proposals, applies commits and checks the invariants. */
    void runStep(Server server, Runnable action) {
        try {
            runStepOrCrash(server, action);
        } catch (KilledException killed) {
            kill(server.id);
        }
    }

    private void runStepOrCrash(Server server, Runnable action) {
        RaftNode node = server.runningNode();
        Role previousRole = node.role();
        server.departureTime = now;
        action.run();
        node.flush(now, server.sink);
        applyAndSnapshot(server, node);
        node.flush(now, server.sink);
        if (node.role() != previousRole) {
            trace(server, "is " + node.role().name().toLowerCase(java.util.Locale.ROOT) + " in term " + node.term());
        }
        checker.check(server);
    }

    /** Aborts a step when its server crashes. */
    private static final class KilledException extends RuntimeException {}

    private void applyAndSnapshot(Server server, RaftNode node) {
        assert node.assertInvariants();
        if (node.role() == Role.CLOSED) {
            return;
        }
        applyCommitted(server, node);
        if (snapshotInterval > 0 && node.applied() - node.snapshotIndex() >= snapshotInterval) {
            node.snapshot(now, server.chain.state(), false, server.sink);
        }
    }

    /**
     * Applies a received snapshot and then the committed entries. If the node redelivers its own snapshot, the entries
     * after it are applied again.
     */
    private void applyCommitted(Server server, RaftNode node) {
        if (server.hasNewSnapshot && node.snapshotIndex() <= server.applyLimit) {
            server.hasNewSnapshot = false;
            RaftSnapshot snapshot = node.snapshot();
            server.chain.restore((HashChain.State) snapshot.state());
            server.lastApplied = snapshot.index();
            checker.onApplied(server, snapshot.index());
            node.applied(now, snapshot.index(), server.sink);
        }
        while (!server.hasNewSnapshot && server.lastApplied < Math.min(node.commit(), server.applyLimit)) {
            long index = ++server.lastApplied;
            server.chain.apply(index, node.termAt(index), node.entriesAt(index));
            checker.onApplied(server, index);
            node.applied(now, index, server.sink);
        }
    }

    // ---- commands

    /** Proposes on the given server, which forwards to the leader if necessary. */
    void propose(int id, String... names) {
        Server server = server(id);
        RaftNode node = server.runningNode();
        runStep(server, () -> {
            for (String name : names) {
                node.forward(now, new TestOperation(name), server.sink);
            }
        });
    }

    void call(int id, Consumer<RaftNode> action) {
        Server server = server(id);
        runStep(server, () -> action.accept(server.runningNode()));
    }

    RaftEffects sink(int id) {
        return server(id).sink;
    }

    /**
     * Returns the server with the highest term among those whose {@code isLeader()} is true, or
     * {@link RaftView#NO_PEER}.
     */
    int leader() {
        int leader = RaftView.NO_PEER;
        for (Server server : servers) {
            if (server.isUp() && server.runningNode().isLeader()) {
                boolean hasHigherTerm = leader == RaftView.NO_PEER
                        || node(leader).term() < server.runningNode().term();
                leader = hasHigherTerm ? server.id : leader;
            }
        }
        return leader;
    }

    void trace(Server server, String text) {
        if (tracing) {
            trace.add(seconds(now) + " " + name(server.id) + " " + text);
        }
    }

    static String seconds(long micros) {
        return String.format(java.util.Locale.ROOT, "%.4f", micros / 1e6);
    }

    // ---- effects

    /** Executes the effects of one server's node. */
    private final class Sink implements RaftEffects {
        private final Server server;

        Sink(Server server) {
            this.server = server;
        }

        @Override
        public void voteRequest(long term, long lastTerm, long lastIndex) {
            trace(server, "requests votes in term " + term);
            broadcast(server, () -> {
                Message message = new Message();
                message.kind = Message.VOTE_REQUEST;
                message.term = term;
                message.prevTerm = lastTerm;
                message.prevIndex = lastIndex;
                return message;
            });
        }

        @Override
        public void voteResponse(int to, long term, boolean granted, boolean empty) {
            Message message = new Message();
            message.kind = Message.VOTE_RESPONSE;
            message.term = term;
            message.success = granted;
            message.empty = empty;
            send(server, to, message);
        }

        @Override
        public void appendEntry(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
            broadcast(server, () -> entry(Message.APPEND_ENTRY, term, commit, prevTerm, prevIndex, entries));
        }

        private Message entry(byte kind, long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
            Message message = new Message();
            message.kind = kind;
            message.term = term;
            message.commit = commit;
            message.prevTerm = prevTerm;
            message.prevIndex = prevIndex;
            message.entries = entries;
            return message;
        }

        @Override
        public void catchupEntry(
                int to,
                long inbox,
                long term,
                long commit,
                long prevTerm,
                long prevIndex,
                EntryBatch entries,
                long leaderTerm) {
            Message message = entry(Message.CATCHUP_ENTRY, term, commit, prevTerm, prevIndex, entries);
            message.inbox = inbox;
            message.leaderTerm = leaderTerm;
            send(server, to, message);
        }

        @Override
        public void appendResponse(int to, long term, long index, boolean success, long inbox) {
            if (inbox != 0) {
                trace(server, "requests a catch-up from " + name(to) + " after " + term + ":" + index);
            }
            Message message = new Message();
            message.kind = Message.APPEND_RESPONSE;
            message.term = term;
            message.index = index;
            message.success = success;
            message.inbox = inbox;
            send(server, to, message);
        }

        @Override
        public void forwardProposal(EntryBatch entries) {
            int leader = leader();
            if (leader != RaftView.NO_PEER) {
                Message message = new Message();
                message.kind = Message.PROPOSAL;
                message.entries = entries;
                send(server, leader, message);
            }
        }

        @Override
        public void forwardRemovePeer(int peer) {
            int leader = leader();
            if (leader != RaftView.NO_PEER) {
                Message message = new Message();
                message.kind = Message.REMOVE_PEER;
                message.index = peer;
                send(server, leader, message);
            }
        }

        @Override
        public void beforeWrite(WriteKind kind) {
            crashIfDue();
        }

        private void crashIfDue() {
            if (server.crashCountdown > 0 && --server.crashCountdown == 0) {
                trace(server, "crashes during a write");
                throw new KilledException();
            }
        }

        @Override
        public void persistedVote() {
            server.departureTime += fsyncDuration;
            if (server.crashAfterVoteWrite) {
                throw new KilledException();
            }
            crashIfDue();
        }

        @Override
        public void persistedPeers() {
            trace(
                    server,
                    "has peers " + RaftTestFormat.serverNames(server.storage.peers()) + " of "
                            + server.storage.clusterSize());
        }

        @Override
        public void stored(long index, int bytes) {
            checker.onStored(server, index);
            crashIfDue();
        }

        @Override
        public void truncated(long index) {
            trace(server, "truncates its log to " + index);
            checker.onTruncated(server, index);
            server.lastApplied = Math.min(server.lastApplied, index);
        }

        @Override
        public void persistedSnapshot(long index) {
            trace(server, "has a snapshot at " + index);
            crashIfDue();
        }

        @Override
        public void committed(long commit) {
            checker.onCommitted(server);
        }

        @Override
        public void snapshotReceived(long index) {
            trace(server, "restores the snapshot at " + index);
            server.hasNewSnapshot = true;
        }

        @Override
        public void leadershipChanged(boolean leader, long term) {
            if (leader) {
                trace(server, "leads in term " + term);
            }
        }

        @Override
        public void catchupChanged(boolean active) {
            trace(server, active ? "starts catching up" : "stops catching up");
        }

        @Override
        public void closed() {
            trace(server, "closes");
        }

        @Override
        public void log(LogLevel level, String line) {
            trace(server, level + " " + line);
        }
    }
}
