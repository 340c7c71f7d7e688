package wavetank.sim.cluster;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.Write;
import wavetank.sim.loop.EventLoop;

/** Makes the effects of RAFT nodes happen: fills cells and sends them, charges the disk, notes what the layer above must hear. */
final class RaftSink implements RaftEffects {
    private final Groups groups;
    private final EventLoop loop;
    private final MessagePool pool;
    private final DiskTimes disk;
    private final CrashPoints crashes;
    private GroupMember member;

    /** Whose log was last synced because each write is, and when. */
    private @Nullable GroupMember syncedFor;

    private long syncedAt;

    @SuppressWarnings("NullAway.Init") // turn() comes before anything else
    RaftSink(Groups groups, EventLoop loop, MessagePool pool, DiskTimes disk) {
        this.groups = groups;
        this.loop = loop;
        this.pool = pool;
        this.disk = disk;
        this.crashes = groups.crashes();
    }

    /** From now on it speaks for this member. */
    void turn(GroupMember next) {
        member = next;
    }

    // ---- messages

    @Override
    public void voteRequest(long term, long lastTerm, long lastIndex) {
        Group group = member.groupOf();
        group.fold(term * 7 + member.peer());
        for (Lane lane = group.firstLane(member); lane != null; lane = lane.next) {
            Flight m = letter(Message.VOTE_REQUEST, lane);
            if (m != null) {
                m.term = term;
                m.prevTerm = lastTerm;
                m.prevIndex = lastIndex;
                send(m);
            }
        }
    }

    @Override
    public void voteResponse(int to, long term, boolean granted, boolean empty) {
        Flight m = letter(Message.VOTE_RESPONSE, member.laneTo(to));
        if (m != null) {
            m.term = term;
            m.success = granted;
            m.empty = empty;
            send(m);
        }
    }

    @Override
    public void appendEntry(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
        Group group = member.groupOf();
        for (Lane lane = group.firstLane(member); lane != null; lane = lane.next) {
            Flight m = letter(Message.APPEND_ENTRY, lane);
            if (m != null) {
                m.term = term;
                m.commit = commit;
                m.prevTerm = prevTerm;
                m.prevIndex = prevIndex;
                m.entries = entries;
                send(m);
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
        Flight m = letter(Message.CATCHUP_ENTRY, member.laneTo(to));
        if (m != null) {
            m.inbox = inbox;
            m.term = term;
            m.commit = commit;
            m.prevTerm = prevTerm;
            m.prevIndex = prevIndex;
            m.entries = entries;
            m.leaderTerm = leaderTerm;
            send(m);
        }
    }

    @Override
    public void appendResponse(int to, long term, long index, boolean success, long inbox) {
        Flight m = letter(Message.APPEND_RESPONSE, member.laneTo(to));
        if (m != null) {
            m.term = term;
            m.index = index;
            m.success = success;
            m.inbox = inbox;
            send(m);
        }
    }

    @Override
    public void forwardProposal(EntryBatch entries) {
        Flight m = letter(Message.PROPOSAL, toLeader());
        if (m != null) {
            m.entries = entries;
            send(m);
        }
    }

    @Override
    public void forwardRemovePeer(int peer) {
        Flight m = letter(Message.REMOVE_PEER, toLeader());
        if (m != null) {
            m.index = peer;
            send(m);
        }
    }

    /** Who listens to proposals: a leader subscribes when it takes office. */
    private @Nullable Lane toLeader() {
        for (Lane lane = member.groupOf().firstLane(member); lane != null; lane = lane.next) {
            if (lane.receiver != null && lane.receiver.role() == Role.LEADER && lane.isOpen()) {
                return lane;
            }
        }
        return null;
    }

    /** An addressed message that says nothing yet; null = it would find nobody. */
    private @Nullable Flight letter(byte kind, @Nullable Lane lane) {
        if (lane == null || !lane.isOpen()) {
            return null;
        }
        Flight m = pool.take();
        m.kind = kind;
        m.address(lane);
        return m;
    }

    private void send(Flight m) {
        Lane lane = m.lane;
        long departure = Math.max(loop.now(), member.diskReadyAt);
        long arrival = lane.arrival(departure);
        if (groups.delivers() && lane.link.isPlain(loop.now())) {
            m.time = lane.inOrder(arrival);
            lane.group.flying++;
            loop.schedule(m);
        } else {
            m.time = arrival;
            groups.sendInSpite(m, departure);
        }
    }

    // ---- disk

    @Override
    public void writing(Write what) {
        crashes.beforeWrite(member.server(), what);
    }

    @Override
    public void persistedVote() {
        crashes.afterWrite(member.server(), Write.VOTE);
        sync();
    }

    @Override
    public void persistedPeers() {
        sync();
    }

    @Override
    public void persistedSnapshot(long index) {
        crashes.afterWrite(member.server(), Write.SNAPSHOT);
        sync();
    }

    @Override
    public void stored(long index, int bytes) {
        crashes.afterWrite(member.server(), Write.LOG);
        if (member.syncsWrites()) {
            syncOncePerStep();
        } else {
            disk.occupy(member, loop.now(), disk.write(member));
        }
    }

    /** With {@code sync_interval: always} an answer waits for a sync; what is written in one step shares it. */
    private void syncOncePerStep() {
        if (syncedFor != member || syncedAt != loop.now()) {
            syncedFor = member;
            syncedAt = loop.now();
            sync();
        }
    }

    @Override
    public void truncated(long index) {
        member.groupOf().fold(index * 13 + member.peer());
        member.onTruncated();
    }

    private void sync() {
        disk.occupy(member, loop.now(), disk.sync(member));
    }

    // ---- upward

    @Override
    public void committed(long commit) {
        // the member's cursor sees it when it settles
    }

    @Override
    public void snapshotReceived(long index) {
        member.signals().add(Signals.SNAPSHOT, index, 0);
    }

    @Override
    public void leadership(boolean leader, long term) {
        member.groupOf().fold(term * 64 + member.peer() * 2L + (leader ? 1 : 0));
        member.signals().leadership(leader, term, member.node().commit());
    }

    @Override
    public void catchingUp(boolean active) {
        if (active) {
            member.signals().add(Signals.CATCHUP_BEGUN, 0, 0);
        } else {
            member.signals().add(Signals.CATCHUP_ENDED, 0, member.node().commit());
        }
    }

    @Override
    public void closed() {
        member.signals().add(Signals.CLOSED, 0, member.node().commit());
    }

    @Override
    public void log(LogLevel level, String line) {
        groups.log(member, level, line);
    }
}
