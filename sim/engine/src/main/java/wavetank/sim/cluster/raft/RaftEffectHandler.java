package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.WriteKind;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.loop.EventLoop;

/**
 * Executes the effects of Raft nodes: sends their messages, accounts for disk latency and queues notifications for the
 * state machine.
 */
final class RaftEffectHandler implements RaftEffects {
    private final MultiRaftRuntime runtime;
    private final EventLoop loop;
    private final MessagePool pool;
    private final DiskLatencyModel disk;
    private final CrashPoints crashPoints;
    private GroupMember member;

    /** The member and time of the last call to {@link #syncOncePerInstant} that performed a sync. */
    private @Nullable GroupMember lastSyncMember;

    private long lastSyncAt;

    @SuppressWarnings("NullAway.Init") // the member is set before any effect
    RaftEffectHandler(MultiRaftRuntime runtime, EventLoop loop, MessagePool pool, DiskLatencyModel disk) {
        this.runtime = runtime;
        this.loop = loop;
        this.pool = pool;
        this.disk = disk;
        this.crashPoints = runtime.crashPoints();
    }

    /** Attributes all following effects to this member. */
    void setMember(GroupMember newMember) {
        member = newMember;
    }

    // ---- messages

    @Override
    public void voteRequest(long term, long lastTerm, long lastIndex) {
        SimGroup group = member.simGroup();
        group.mixIntoDigest(term * 7 + member.peer());
        for (PeerChannel channel = group.firstChannel(member); channel != null; channel = channel.next) {
            InFlightMessage m = newMessage(Message.VOTE_REQUEST, channel);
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
        InFlightMessage m = newMessage(Message.VOTE_RESPONSE, member.channelTo(to));
        if (m != null) {
            m.term = term;
            m.success = granted;
            m.empty = empty;
            send(m);
        }
    }

    @Override
    public void appendEntry(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
        SimGroup group = member.simGroup();
        for (PeerChannel channel = group.firstChannel(member); channel != null; channel = channel.next) {
            InFlightMessage m = newMessage(Message.APPEND_ENTRY, channel);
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
        InFlightMessage m = newMessage(Message.CATCHUP_ENTRY, member.channelTo(to));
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
        InFlightMessage m = newMessage(Message.APPEND_RESPONSE, member.channelTo(to));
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
        InFlightMessage m = newMessage(Message.PROPOSAL, channelToLeader());
        if (m != null) {
            m.entries = entries;
            send(m);
        }
    }

    @Override
    public void forwardRemovePeer(int peer) {
        InFlightMessage m = newMessage(Message.REMOVE_PEER, channelToLeader());
        if (m != null) {
            m.index = peer;
            send(m);
        }
    }

    /**
     * Returns an open channel to a node in the leader role, or null. In NATS, only such a node subscribes to forwarded
     * proposals.
     */
    private @Nullable PeerChannel channelToLeader() {
        for (PeerChannel channel = member.simGroup().firstChannel(member); channel != null; channel = channel.next) {
            if (channel.receiver != null && channel.receiver.role() == Role.LEADER && channel.isOpen()) {
                return channel;
            }
        }
        return null;
    }

    /** Returns an addressed, empty message, or null if the channel has no connected receiver. */
    private @Nullable InFlightMessage newMessage(byte kind, @Nullable PeerChannel channel) {
        if (channel == null || !channel.isOpen()) {
            return null;
        }
        InFlightMessage m = pool.acquire();
        m.kind = kind;
        m.addressTo(channel);
        return m;
    }

    private void send(InFlightMessage m) {
        PeerChannel channel = m.channel;
        long departure = Math.max(loop.now(), member.diskReadyAt);
        long arrival = channel.arrivalTime(departure);
        if (runtime.isReliable() && channel.link.isUnimpaired(loop.now())) {
            m.time = channel.orderedArrival(arrival);
            channel.group.inFlight++;
            loop.schedule(m);
        } else {
            m.time = arrival;
            runtime.sendImpaired(m, departure);
        }
    }

    // ---- disk

    @Override
    public void beforeWrite(WriteKind write) {
        crashPoints.beforeWrite(member.server(), write);
    }

    @Override
    public void persistedVote() {
        crashPoints.afterWrite(member.server(), WriteKind.VOTE);
        sync();
    }

    @Override
    public void persistedPeers() {
        sync();
    }

    @Override
    public void persistedSnapshot(long index) {
        crashPoints.afterWrite(member.server(), WriteKind.SNAPSHOT);
        sync();
    }

    @Override
    public void stored(long index, int bytes) {
        crashPoints.afterWrite(member.server(), WriteKind.LOG);
        if (member.syncsWrites()) {
            syncOncePerInstant();
        } else {
            disk.enqueueOperation(member, loop.now(), disk.writeTime(member));
        }
    }

    /**
     * Syncs the log, as {@code sync_interval: always} requires before a response is sent. Consecutive writes by one
     * member at the same virtual time share one sync.
     */
    private void syncOncePerInstant() {
        if (lastSyncMember != member || lastSyncAt != loop.now()) {
            lastSyncMember = member;
            lastSyncAt = loop.now();
            sync();
        }
    }

    @Override
    public void truncated(long index) {
        member.simGroup().mixIntoDigest(index * 13 + member.peer());
        member.onTruncated();
    }

    private void sync() {
        disk.enqueueOperation(member, loop.now(), disk.syncTime(member));
    }

    // ---- notifications for the state machine

    @Override
    public void committed(long commit) {
        // The member reads the commit index when it processes its pending work.
    }

    @Override
    public void snapshotReceived(long index) {
        member.signals().add(SignalQueue.SNAPSHOT, index, 0);
    }

    @Override
    public void leadershipChanged(boolean leader, long term) {
        member.simGroup().mixIntoDigest(term * 64 + member.peer() * 2L + (leader ? 1 : 0));
        member.signals().addLeadershipChange(leader, term, member.node().commit());
    }

    @Override
    public void catchupChanged(boolean active) {
        if (active) {
            member.signals().add(SignalQueue.CATCHUP_STARTED, 0, 0);
        } else {
            member.signals().add(SignalQueue.CATCHUP_ENDED, 0, member.node().commit());
        }
    }

    @Override
    public void closed() {
        member.signals().add(SignalQueue.CLOSED, 0, member.node().commit());
    }

    @Override
    public void log(LogLevel level, String line) {
        runtime.log(member, level, line);
    }
}
