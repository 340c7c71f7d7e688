package wavetank.sim.cluster.raft;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.node.QuiescedGroup;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.sim.net.Link;
import wavetank.sim.net.LinkMatrix;

/**
 * Simulator state of one Raft group: its members, their storage, the channels between them, and one pending timer.
 *
 * <p>Every server that has ever hosted the group has a slot, which is its position in this class's arrays. Slots, and
 * therefore all iterations over members, are in server order.
 *
 * <p>An idle group can be quiesced, which means that its heartbeats are skipped rather than simulated (see
 * {@link QuiescenceManager}).
 */
public final class SimGroup {
    private static final PeerChannel[] NO_CHANNELS = {};
    private static final @Nullable RaftStorage[] NO_STORAGES = {};

    /** Unique number of the group. It is an input to the random values generated for the group. */
    public final int id;

    public final String name;

    /** Random stream for message delays. */
    private final long latencyStream;

    /** Bit set of the servers that have a slot. */
    private long slotMask;

    /** Running member by slot, or null. */
    private @Nullable GroupMember[] members = {};

    /**
     * Persisted state by slot, or null. While the group is quiesced, the state of each running member is kept by that
     * member instead of here.
     */
    private @Nullable RaftStorage[] storages = NO_STORAGES;

    /** Channels ordered by sender slot, then receiver slot. Empty while the group is quiesced. */
    private PeerChannel[] channels = NO_CHANNELS;

    /** Number of messages sent and not yet delivered or dropped. */
    public int inFlight;

    /** Time of the current timer. A timer that fires at any other time is stale. */
    long wakeAt = NEVER;

    /** The leader while the group is quiesced; otherwise null. */
    @Nullable
    GroupMember quiescedLeader;

    /** Time of the first skipped heartbeat. */
    long quiescedAt;

    /** Upper bound in µs on the time from sending a heartbeat until the leader has received all responses. */
    long maxHeartbeatRoundTrip;

    /** Running hash of the group's state changes. Heartbeats do not affect it. */
    public long digest;

    SimGroup(int id, String name, RandomSource random) {
        this.id = id;
        this.name = name;
        this.latencyStream = random.partialHash(RandomStream.LATENCY, id);
    }

    // ---- members

    public int slotCount() {
        return members.length;
    }

    /** Returns the running member in the slot, or null. */
    public @Nullable GroupMember memberAt(int slot) {
        return members[slot];
    }

    /** Returns the running member on the server, or null. */
    public @Nullable GroupMember member(int server) {
        return hasSlot(server) ? members[slotOf(server)] : null;
    }

    /** Returns whether the server has ever hosted this group. */
    public boolean hasSlot(int server) {
        return (slotMask >>> server & 1) != 0;
    }

    /** Returns the slot that the server has or would get. */
    private int slotOf(int server) {
        return Long.bitCount(slotMask & ((1L << server) - 1));
    }

    /** Sets the running member of a server that has a slot; null if the member has stopped. */
    void setMember(int server, @Nullable GroupMember member) {
        assert hasSlot(server) : server;
        members[slotOf(server)] = member;
        if (member != null) {
            member.setSlot(slotOf(server));
        }
        for (PeerChannel channel : channels) {
            if (channel.to == server) {
                channel.receiver = member;
            }
        }
    }

    /** Gives the server a slot unless it has one. */
    void ensureSlot(int server, LinkMatrix links) {
        if (!hasSlot(server)) {
            addSlot(server);
            createChannels(links);
        }
    }

    private void addSlot(int server) {
        int oldSlotCount = members.length;
        int addedSlot = slotOf(server);
        @Nullable GroupMember[] newMembers = new GroupMember[oldSlotCount + 1];
        @Nullable RaftStorage[] newStorages = new RaftStorage[oldSlotCount + 1];
        for (int slot = 0; slot < oldSlotCount; slot++) {
            int newSlot = slot + (slot < addedSlot ? 0 : 1);
            GroupMember member = members[slot];
            newMembers[newSlot] = member;
            newStorages[newSlot] = storages[slot];
            if (member != null) {
                member.setSlot(newSlot);
            }
        }
        members = newMembers;
        storages = newStorages;
        slotMask |= 1L << server;
    }

    /** Returns the persisted state of a server that has a slot, or null. */
    @Nullable
    RaftStorage storage(int server) {
        return storages[slotOf(server)];
    }

    /** Sets the server's persisted state; null deletes it. */
    void setStorage(int server, @Nullable RaftStorage storage) {
        storages[slotOf(server)] = storage;
    }

    /** See {@link RaftStorage#sharePages}. */
    void shareLogPages(RaftStorage storage, long applied) {
        storage.sharePages(applied, storages);
    }

    /** Returns the number of running members. */
    int runningCount() {
        int count = 0;
        for (GroupMember member : members) {
            count += member == null ? 0 : 1;
        }
        return count;
    }

    /** Returns the bit set of servers with a running member. */
    long runningServers() {
        long servers = 0;
        for (GroupMember member : members) {
            servers |= member == null ? 0 : 1L << member.peer();
        }
        return servers;
    }

    // ---- channels

    /** Returns the random stream for this group's message delays on the link. */
    long latencyStream(Link link) {
        return RandomSource.partialHash(latencyStream, link.number());
    }

    /** Creates the missing channels. */
    private void createChannels(LinkMatrix links) {
        PeerChannel[] newChannels = new PeerChannel[slotCount() * (slotCount() - 1)];
        int newIndex = 0;
        int oldIndex = 0;
        for (long senders = slotMask; senders != 0; senders &= senders - 1) {
            int from = Long.numberOfTrailingZeros(senders);
            for (long receivers = slotMask & ~(1L << from); receivers != 0; receivers &= receivers - 1) {
                int to = Long.numberOfTrailingZeros(receivers);
                boolean exists =
                        oldIndex < channels.length && channels[oldIndex].from == from && channels[oldIndex].to == to;
                newChannels[newIndex++] =
                        exists ? channels[oldIndex++] : new PeerChannel(this, from, to, links.link(from, to));
            }
        }
        channels = newChannels;
        for (int i = 1; i < newChannels.length; i++) {
            newChannels[i - 1].next = newChannels[i - 1].from == newChannels[i].from ? newChannels[i] : null;
        }
    }

    /** Returns the member's first outgoing channel, or null if it has no peers. */
    @Nullable
    PeerChannel firstChannel(GroupMember from) {
        return channels.length == 0 ? null : channels[from.slot() * (slotCount() - 1)];
    }

    /** Returns the channel between two servers that have slots. */
    PeerChannel channel(int from, int to) {
        return channels[slotOf(from) * (slotCount() - 1) + slotOf(to) - (to > from ? 1 : 0)];
    }

    /** Resets message ordering after the connection between two servers was replaced. */
    void onReconnect(int a, int b) {
        if (quiescedLeader == null && a != b && hasSlot(a) && hasSlot(b)) {
            channel(a, b).onReconnect();
            channel(b, a).onReconnect();
        }
    }

    // ---- quiescence

    /** Quiesces all members and releases the state that only active members need. */
    void quiesce(GroupMember leader) {
        QuiescedGroup shared = new QuiescedGroup(leader.node());
        long running = runningServers();
        for (GroupMember member : members) {
            if (member != null) {
                member.quiesce(shared, running);
                member.lastChannel = null;
                storages[member.slot()] = null;
            }
        }
        storages = running == slotMask ? NO_STORAGES : storages;
        channels = NO_CHANNELS;
        quiescedLeader = leader;
    }

    void unquiesce(LinkMatrix links) {
        createChannels(links);
        storages = storages == NO_STORAGES ? new RaftStorage[members.length] : storages;
        for (GroupMember member : members) {
            if (member != null) {
                member.wake();
                storages[member.slot()] = member.node().storage();
            }
        }
        quiescedLeader = null;
    }

    // ---- timers

    /** Returns the earliest deadline among the members that are running and not paused. */
    long earliestDeadline() {
        long earliest = NEVER;
        for (GroupMember member : members) {
            if (member != null && member.canHandleEvents()) {
                earliest = Math.min(earliest, member.wakeAt());
            }
        }
        return earliest;
    }

    void mixIntoDigest(long value) {
        long mixed = (digest ^ value) * 0x9E3779B97F4A7C15L;
        digest = mixed ^ (mixed >>> 29);
    }
}
