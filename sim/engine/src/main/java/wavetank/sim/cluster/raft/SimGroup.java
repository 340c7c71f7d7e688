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
 * A RAFT group: its members, the order on its links, messages under way, one pending wake-up. Each server that ever ran a member has a seat;
 * seats are in order of the servers, and so is every walk over the members.
 */
public final class SimGroup {
    private static final PeerChannel[] NO_CHANNELS = {};
    private static final @Nullable RaftStorage[] NO_STORAGES = {};

    /** Its number; a coordinate of its draws. */
    public final int id;

    public final String name;

    /** What the draws of its messages' delays have in common. */
    private final long latencyStream;

    /** The servers that have a seat. */
    private long slotMask;

    /** By seat: the member, if it runs. */
    private @Nullable GroupMember[] members = {};

    /** By seat: what lies on the disk of the server, if it has something. While the group is parked, members that run keep theirs. */
    private @Nullable RaftStorage[] storages = NO_STORAGES;

    /** From each seat to each other one, in order of both; none while the group is parked. */
    private PeerChannel[] channels = NO_CHANNELS;

    /** Messages that have left and not arrived. */
    public int inFlight;

    /** Time of the wake-up that counts; a wake-up at another time is an old one. */
    long wakeAt = NEVER;

    /** The leader whose heartbeats are skipped; null = none are. */
    @Nullable
    GroupMember quiescedLeader;

    /** The first heartbeat that is skipped. */
    long quiescedAt;

    /** The longest time until all followers have answered one, µs. */
    long quiescedRoundTrip;

    /** Over what has changed in this group, not over its pulse. */
    public long digest;

    SimGroup(int id, String name, RandomSource random) {
        this.id = id;
        this.name = name;
        this.latencyStream = random.streamKey(RandomStream.LATENCY, id);
    }

    // ---- members

    /** How many seats there are. */
    public int slotCount() {
        return members.length;
    }

    /** The member of that seat, if it runs. */
    public @Nullable GroupMember memberAt(int slot) {
        return members[slot];
    }

    /** The member on that server, if it runs. */
    public @Nullable GroupMember member(int server) {
        return hasSlot(server) ? members[slotOf(server)] : null;
    }

    /** Whether something of it has ever been on that server. */
    public boolean hasSlot(int server) {
        return (slotMask >>> server & 1) != 0;
    }

    /** The seat of a server that has one, or would get it. */
    private int slotOf(int server) {
        return Long.bitCount(slotMask & ((1L << server) - 1));
    }

    /** The member on that server, which has a seat, runs now, or (null) runs no longer. */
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

    /** That server has a seat from now on. */
    void ensureSlot(int server, LinkMatrix links) {
        if (!hasSlot(server)) {
            addSlot(server);
            createChannels(links);
        }
    }

    private void addSlot(int server) {
        int old = members.length;
        int added = slotOf(server);
        @Nullable GroupMember[] moved = new GroupMember[old + 1];
        @Nullable RaftStorage[] movedStorages = new RaftStorage[old + 1];
        for (int slot = 0; slot < old; slot++) {
            int newSlot = slot + (slot < added ? 0 : 1);
            GroupMember member = members[slot];
            moved[newSlot] = member;
            movedStorages[newSlot] = storages[slot];
            if (member != null) {
                member.setSlot(newSlot);
            }
        }
        members = moved;
        storages = movedStorages;
        slotMask |= 1L << server;
    }

    /** What lies on the disk of a server that has a seat, or null. */
    @Nullable
    RaftStorage storage(int server) {
        return storages[slotOf(server)];
    }

    /** That lies on that server's disk from now on, or (null) nothing does. */
    void setStorage(int server, @Nullable RaftStorage storage) {
        storages[slotOf(server)] = storage;
    }

    /** See {@link RaftStorage#sharePages}. */
    void shareLog(RaftStorage storage, long applied) {
        storage.sharePages(applied, storages);
    }

    /** How many members run. */
    int runningCount() {
        int count = 0;
        for (GroupMember member : members) {
            count += member == null ? 0 : 1;
        }
        return count;
    }

    /** The servers on which members run, a bit each. */
    long runningServers() {
        long set = 0;
        for (GroupMember member : members) {
            set |= member == null ? 0 : 1L << member.peer();
        }
        return set;
    }

    // ---- links

    /** What the draws of its messages' delays on that link have in common. */
    long latencyStream(Link link) {
        return RandomSource.streamKey(latencyStream, link.number());
    }

    /** Adds the lanes that are missing. */
    private void createChannels(LinkMatrix links) {
        PeerChannel[] all = new PeerChannel[slotCount() * (slotCount() - 1)];
        int created = 0;
        int reused = 0;
        for (long senders = slotMask; senders != 0; senders &= senders - 1) {
            int from = Long.numberOfTrailingZeros(senders);
            for (long receivers = slotMask & ~(1L << from); receivers != 0; receivers &= receivers - 1) {
                int to = Long.numberOfTrailingZeros(receivers);
                boolean exists = reused < channels.length && channels[reused].from == from && channels[reused].to == to;
                all[created++] = exists ? channels[reused++] : new PeerChannel(this, from, to, links.link(from, to));
            }
        }
        channels = all;
        for (int i = 1; i < all.length; i++) {
            all[i - 1].next = all[i - 1].from == all[i].from ? all[i] : null;
        }
    }

    /** The first of the lanes that begin at that member; null = it is alone. */
    @Nullable
    PeerChannel firstChannel(GroupMember from) {
        return channels.length == 0 ? null : channels[from.slot() * (slotCount() - 1)];
    }

    /** The lane between two servers that have seats. */
    PeerChannel channel(int from, int to) {
        return channels[slotOf(from) * (slotCount() - 1) + slotOf(to) - (to > from ? 1 : 0)];
    }

    /** The connection between two servers is another one now. */
    void onReconnect(int a, int b) {
        if (quiescedLeader == null && a != b && hasSlot(a) && hasSlot(b)) {
            channel(a, b).onReconnect();
            channel(b, a).onReconnect();
        }
    }

    // ---- rest

    /** It is parked: its members rest, and it keeps nothing that only those need who are awake. */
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

    // ---- time

    /** The earliest deadline of its members that can act. */
    long earliestDeadline() {
        long earliest = NEVER;
        for (GroupMember member : members) {
            if (member != null && member.canAct()) {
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
