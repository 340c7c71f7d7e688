package wavetank.core.raft.node;

import java.util.List;
import java.util.function.BiConsumer;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.PooledMessages;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftMessage;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.Role;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;

/**
 * A fluent fixture for one node, peer 1 of {0, 1, 2}. A test prepares the storage, starts the node, feeds it inputs and
 * asserts on the recorded effects.
 *
 * <p>The election timeout is always 4 s. Committed entries are applied immediately unless {@link #holdApplies} was
 * called.
 */
final class NodeFixture {
    static final int SELF = 1;
    private static final RaftTimings FIXED_TIMINGS = new RaftTimings(
            4 * Micros.SECOND, 4 * Micros.SECOND + 1, Micros.SECOND, 10 * Micros.SECOND, 10 * Micros.SECOND);

    final RaftStorage storage = RaftStorage.bootstrap(0b111, 3);
    private final RecordingEffects recorder = new RecordingEffects(storage);
    private RaftProfile profile = RaftProfile.V2_14_5;
    private boolean recovering;
    private boolean scaleUp;
    private boolean observer;
    private boolean autoApply = true;
    private boolean recording;
    private long now;
    private RaftNode node = newNode();

    // ---- persisted state

    NodeFixture peers(long peerSet, int clusterSize) {
        storage.writePeers(peerSet, clusterSize);
        return this;
    }

    NodeFixture voted(long term, int vote) {
        storage.writeVote(term, (byte) vote);
        return this;
    }

    /** Appends entries e1, e2, ... with the given terms. The last one carries the commit index {@code commit}. */
    NodeFixture log(long commit, long... terms) {
        long prevTerm = storage.snapshot() == null ? 0 : storage.snapshot().term();
        long index = storage.snapshotIndex();
        for (int i = 0; i < terms.length; i++) {
            long entryCommit = i == terms.length - 1 ? commit : storage.snapshotIndex();
            storage.log().append(terms[i], entryCommit, prevTerm, index, TestOperation.batch("e" + (index + 1)));
            prevTerm = terms[i];
            index++;
        }
        raiseTerm(prevTerm);
        return this;
    }

    NodeFixture snapshot(long index, long term) {
        storage.writeSnapshot(new RaftSnapshot(
                index, term, storage.peers(), storage.clusterSize(), new TextSnapshot("state" + index)));
        raiseTerm(term);
        return this;
    }

    private void raiseTerm(long term) {
        voted(Math.max(storage.term(), term), storage.vote());
    }

    /** Selects a profile other than the default, which models nats-server v2.14.5. */
    NodeFixture profile(RaftProfile newProfile) {
        profile = newProfile;
        return this;
    }

    NodeFixture recovering() {
        recovering = true;
        return this;
    }

    NodeFixture scaleUp() {
        scaleUp = true;
        return this;
    }

    NodeFixture observer() {
        observer = true;
        return this;
    }

    NodeFixture holdApplies() {
        autoApply = false;
        return this;
    }

    NodeFixture releaseApplies() {
        autoApply = true;
        applyAndFlush();
        return this;
    }

    private RaftNode newNode() {
        RaftOptions options = new RaftOptions(0, SELF, profile, FIXED_TIMINGS, recovering, scaleUp, observer);
        return new RaftNode(options, storage, new RandomSource(7));
    }

    // ---- starting the node

    NodeFixture started() {
        node = newNode();
        recorder.attach(node);
        node.start(now, recorder);
        applyAndFlush();
        return this;
    }

    /**
     * Starts the node and makes it a leader that has notified its state machine of its leadership, using the vote and
     * the acknowledgement of peer 2.
     */
    NodeFixture leading() {
        started().electionTimeout();
        receive(new RaftMessage.VoteResponse(2, node.term(), true, false));
        acknowledge(2);
        assert node.isLeader() : node.role();
        return this;
    }

    // ---- inputs

    /** Discards the effects recorded so far. From now on, changes of the election timer are recorded as well. */
    NodeFixture recordEffects() {
        recorder.lines.clear();
        recording = true;
        return this;
    }

    NodeFixture receive(RaftMessage message) {
        return call((node, out) -> node.step(now, PooledMessages.of(message), out));
    }

    /** Delivers an acknowledgement of the last index from {@code peer}. */
    NodeFixture acknowledge(int peer) {
        return receive(new RaftMessage.AppendResponse(peer, node.lastTerm(), node.lastIndex(), true, 0));
    }

    NodeFixture call(BiConsumer<RaftNode, RaftEffects> action) {
        long deadline = node.electionTimer.deadline();
        action.accept(node, recorder);
        node.flush(now, recorder);
        boolean hasElectionTimer = node.role() == Role.FOLLOWER || node.role() == Role.CANDIDATE;
        if (recording && hasElectionTimer && node.electionTimer.deadline() != deadline) {
            recorder.lines.add("election in " + (node.electionTimer.deadline() - now) / Micros.MILLISECOND + " ms");
        }
        applyAndFlush();
        return this;
    }

    NodeFixture propose(String... names) {
        return call((node, out) -> {
            for (String name : names) {
                node.propose(now, node.term(), new TestOperation(name), out);
            }
        });
    }

    NodeFixture electionTimeout() {
        now = node.electionTimer.deadline();
        return call((node, out) -> node.tick(now, out));
    }

    /** Advances time and fires each timer at its deadline. */
    NodeFixture advanceMillis(long millis) {
        long until = now + millis * Micros.MILLISECOND;
        while (node.deadline() <= until) {
            now = node.deadline();
            call((node, out) -> node.tick(now, out));
        }
        now = until;
        return this;
    }

    long now() {
        return now;
    }

    private void applyAndFlush() {
        assert node.assertInvariants();
        if (autoApply) {
            apply();
        }
        node.flush(now, recorder);
        assert node.assertInvariants();
    }

    private void apply() {
        if (node.processed() < node.snapshotIndex() && node.snapshotIndex() <= node.commit()) {
            node.applied(now, node.snapshotIndex(), recorder);
        }
        while (node.nextToApply() <= node.commit()) {
            long index = node.nextToApply();
            recorder.lines.add("apply " + index + " " + RaftTestFormat.entries(node.entriesAt(index)));
            node.applied(now, index, recorder);
        }
    }

    // ---- results

    RaftNode node() {
        return node;
    }

    List<String> effects() {
        return List.copyOf(recorder.lines);
    }
}
