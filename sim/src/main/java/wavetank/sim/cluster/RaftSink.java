package wavetank.sim.cluster;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.Write;
import wavetank.sim.net.Link;
import wavetank.sim.net.Links;

/** Makes the effects of RAFT nodes happen: fills cells and sends them, charges the disk, notes what the layer above must hear. */
final class RaftSink implements RaftEffects {
    private final Groups groups;
    private final Links links;
    private final MessagePool pool;
    private final DiskTimes disk;
    private final CrashPoints crashes;
    private GroupMember member;

    /** Whose log was last synced because each write is, and when. */
    private @Nullable GroupMember syncedFor;

    private long syncedAt;

    @SuppressWarnings("NullAway.Init") // turn() comes before anything else
    RaftSink(Groups groups, Links links, MessagePool pool, DiskTimes disk) {
        this.groups = groups;
        this.links = links;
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
        for (int seat = 0; seat < group.size(); seat++) {
            Flight m = letter(Message.VOTE_REQUEST, group.at(seat));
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
        Flight m = letter(Message.VOTE_RESPONSE, member.groupOf().member(to));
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
        for (int seat = 0; seat < group.size(); seat++) {
            Flight m = letter(Message.APPEND_ENTRY, group.at(seat));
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
        Flight m = letter(Message.CATCHUP_ENTRY, member.groupOf().member(to));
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
        Flight m = letter(Message.APPEND_RESPONSE, member.groupOf().member(to));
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
        Flight m = letter(Message.PROPOSAL, announcedLeader());
        if (m != null) {
            m.entries = entries;
            send(m);
        }
    }

    @Override
    public void forwardRemovePeer(int peer) {
        Flight m = letter(Message.REMOVE_PEER, announcedLeader());
        if (m != null) {
            m.index = peer;
            send(m);
        }
    }

    /** Who listens to proposals: a leader subscribes when it takes office. */
    private @Nullable GroupMember announcedLeader() {
        Group group = member.groupOf();
        for (int seat = 0; seat < group.size(); seat++) {
            GroupMember other = group.at(seat);
            if (other != null && other.role() == Role.LEADER && reaches(other)) {
                return other;
            }
        }
        return null;
    }

    private boolean reaches(GroupMember other) {
        return other != member
                && other.isListening()
                && links.link(member.peer(), other.peer()).isConnected();
    }

    /** An addressed message that says nothing yet; null = it would not find that member. */
    private @Nullable Flight letter(byte kind, @Nullable GroupMember to) {
        if (to == null || to == member || !to.isListening()) {
            return null;
        }
        Link way = links.link(member.peer(), to.peer());
        if (!way.isConnected()) {
            return null;
        }
        Flight m = pool.take();
        m.kind = kind;
        m.address(member, to, way);
        return m;
    }

    private void send(Flight m) {
        Group group = member.groupOf();
        long now = groups.now();
        long departure = Math.max(now, member.diskReadyAt);
        m.time = departure + group.delay(m.way, departure);
        if (groups.delivers() && m.way.isPlain(now)) {
            group.order(member, m);
            group.flying++;
            groups.schedule(m);
        } else {
            groups.sendInSpite(member, m, departure);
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
            disk.occupy(member, groups.now(), disk.write(member));
        }
    }

    /** With {@code sync_interval: always} an answer waits for a sync; what is written in one step shares it. */
    private void syncOncePerStep() {
        if (syncedFor != member || syncedAt != groups.now()) {
            syncedFor = member;
            syncedAt = groups.now();
            sync();
        }
    }

    @Override
    public void truncated(long index) {
        member.groupOf().fold(index * 13 + member.peer());
        member.onTruncated();
    }

    private void sync() {
        disk.occupy(member, groups.now(), disk.sync(member));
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
