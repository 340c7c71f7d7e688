package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftStorage;

/** Verifies that entries, heartbeats, responses and elections do not allocate. */
class AllocationTest {
    private static final int NODES = 3;
    private static final EntryBatch BATCH = TestOperation.batch("same");

    /** Three nodes that exchange preallocated messages without delay and count the events. */
    private static final class TestGroup {
        private final RaftNode[] nodes = new RaftNode[NODES];
        private final Mailbox[] mailboxes = new Mailbox[NODES];
        private long now;
        private long events;

        TestGroup() {
            for (int i = 0; i < NODES; i++) {
                RaftOptions options =
                        new RaftOptions(0, i, RaftProfile.V2_14_5, RaftTimings.PRODUCTION, true, false, false);
                nodes[i] = new RaftNode(options, RaftStorage.bootstrap(0b111, NODES), new RandomSource(3));
                mailboxes[i] = new Mailbox(this, i);
                nodes[i].start(0, mailboxes[i]);
            }
        }

        private void deliver() {
            boolean deliveredAny = true;
            while (deliveredAny) {
                deliveredAny = false;
                for (int i = 0; i < NODES; i++) {
                    while (mailboxes[i].unread > 0) {
                        deliveredAny = true;
                        events++;
                        nodes[i].step(now, mailboxes[i].take(), mailboxes[i]);
                        applyCommitted(nodes[i], mailboxes[i]);
                    }
                }
            }
        }

        private void applyCommitted(RaftNode node, RaftEffects out) {
            while (node.nextToApply() <= node.commit()) {
                node.applied(now, node.nextToApply(), out);
            }
        }

        private void tick(int i) {
            now = nodes[i].deadline();
            events++;
            nodes[i].tick(now, mailboxes[i]);
            applyCommitted(nodes[i], mailboxes[i]);
            deliver();
        }

        private void propose(int leader) {
            now += Micros.MILLISECOND;
            nodes[leader].proposeBatch(now, nodes[leader].term(), BATCH, mailboxes[leader]);
            deliver();
        }

        /** Replicates entries, sends heartbeats, then lets the next peer win an election. */
        private void runRound(int leader) {
            for (int i = 0; i < 200; i++) {
                propose(leader);
            }
            for (int i = 0; i < 20; i++) {
                tick(leader);
            }
            compact(leader);
            tick((leader + 1) % NODES);
        }

        /** Compacts the logs directly, because taking a snapshot would allocate. */
        private void compact(int leader) {
            for (RaftNode node : nodes) {
                node.log.compactTo(node.applied());
            }
            assert nodes[leader].isLeader();
        }
    }

    private static final class Mailbox implements RaftEffects {
        private static final int CAPACITY = 64;
        private final TestGroup group;
        private final int self;
        private final Message[] messages = new Message[CAPACITY];
        private int next;
        private int unread;

        Mailbox(TestGroup group, int self) {
            this.group = group;
            this.self = self;
            for (int i = 0; i < CAPACITY; i++) {
                messages[i] = new Message();
            }
        }

        private Message take() {
            Message message = messages[(next - unread + CAPACITY) % CAPACITY];
            unread--;
            return message;
        }

        private Message enqueue(int to, byte kind) {
            Mailbox box = group.mailboxes[to];
            assert box.unread < CAPACITY : box.unread;
            Message message = box.messages[box.next];
            box.next = (box.next + 1) % CAPACITY;
            box.unread++;
            message.clear();
            message.kind = kind;
            message.from = (byte) self;
            return message;
        }

        @Override
        public void voteRequest(long term, long lastTerm, long lastIndex) {
            for (int to = 0; to < NODES; to++) {
                if (to != self) {
                    Message message = enqueue(to, Message.VOTE_REQUEST);
                    message.term = term;
                    message.prevTerm = lastTerm;
                    message.prevIndex = lastIndex;
                }
            }
        }

        @Override
        public void voteResponse(int to, long term, boolean granted, boolean empty) {
            Message message = enqueue(to, Message.VOTE_RESPONSE);
            message.term = term;
            message.success = granted;
            message.empty = empty;
        }

        @Override
        public void appendEntry(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
            for (int to = 0; to < NODES; to++) {
                if (to != self) {
                    Message message = enqueue(to, Message.APPEND_ENTRY);
                    message.term = term;
                    message.commit = commit;
                    message.prevTerm = prevTerm;
                    message.prevIndex = prevIndex;
                    message.entries = entries;
                }
            }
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
            throw new AssertionError("no follower should need a catch-up");
        }

        @Override
        public void appendResponse(int to, long term, long index, boolean success, long inbox) {
            Message message = enqueue(to, Message.APPEND_RESPONSE);
            message.term = term;
            message.index = index;
            message.success = success;
            message.inbox = inbox;
        }

        @Override
        public void forwardProposal(EntryBatch entries) {}

        @Override
        public void forwardRemovePeer(int peer) {}

        @Override
        public void persistedVote() {}

        @Override
        public void persistedPeers() {}

        @Override
        public void stored(long index, int bytes) {}

        @Override
        public void truncated(long index) {}

        @Override
        public void persistedSnapshot(long index) {}

        @Override
        public void committed(long commit) {}

        @Override
        public void snapshotReceived(long index) {}

        @Override
        public void leadershipChanged(boolean leader, long term) {}

        @Override
        public void catchupChanged(boolean active) {}

        @Override
        public void closed() {}

        @Override
        public void log(LogLevel level, String line) {}
    }

    @Test
    void entriesHeartbeatsAndElectionsAllocateNothing() {
        TestGroup group = new TestGroup();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        group.tick(0);
        int leader = 0;
        assertThat(group.nodes[0].isLeader()).isTrue();
        for (int round = 0; round < 20; round++) {
            group.runRound(leader);
            leader = (leader + 1) % NODES;
        }
        group.events = 0;
        long before = threads.getCurrentThreadAllocatedBytes();
        while (group.events < 100_000) {
            group.runRound(leader);
            leader = (leader + 1) % NODES;
        }
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat((double) bytes / group.events).isLessThanOrEqualTo(0.1);
    }
}
