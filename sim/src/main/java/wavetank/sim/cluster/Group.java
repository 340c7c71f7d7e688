package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Purpose;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.RaftStorage;
import wavetank.core.raft.RestingGroup;
import wavetank.sim.net.Link;
import wavetank.sim.net.Links;

/**
 * A RAFT group: its members, the order on its links, messages under way, one pending wake-up. Each server that ever ran a member has a seat;
 * seats are in order of the servers, and so is every walk over the members.
 */
final class Group {
    private static final Lane[] NO_LANES = {};
    private static final @Nullable RaftStorage[] NO_STORAGES = {};

    /** Its number; a coordinate of its draws. */
    final int id;

    final String name;

    /** What the draws of its messages' delays have in common. */
    private final long latencies;

    /** The servers that have a seat. */
    private long seated;

    /** By seat: the member, if it runs. */
    private @Nullable GroupMember[] members = {};

    /** By seat: what lies on the disk of the server, if it has something. While the group is parked, members that run keep theirs. */
    private @Nullable RaftStorage[] storages = NO_STORAGES;

    /** From each seat to each other one, in order of both; none while the group is parked. */
    private Lane[] lanes = NO_LANES;

    /** Messages that have left and not arrived. */
    int flying;

    /** Time of the wake-up that counts; a wake-up at another time is an old one. */
    long wakeAt = NEVER;

    /** The leader whose heartbeats are skipped; null = none are. */
    @Nullable
    GroupMember parkedLeader;

    /** The first heartbeat that is skipped. */
    long parkedAt;

    /** The longest time until all followers have answered one, µs. */
    long parkedRoundTrip;

    /** Over what has changed in this group, not over its pulse. */
    long digest;

    Group(int id, String name, RandomSource random) {
        this.id = id;
        this.name = name;
        this.latencies = random.stream(Purpose.LATENCY, id);
    }

    // ---- members

    /** How many seats there are. */
    int size() {
        return members.length;
    }

    /** The member of that seat, if it runs. */
    @Nullable
    GroupMember at(int seat) {
        return members[seat];
    }

    /** The member on that server, if it runs. */
    @Nullable
    GroupMember member(int server) {
        return hasSeat(server) ? members[seat(server)] : null;
    }

    /** Whether something of it has ever been on that server. */
    boolean hasSeat(int server) {
        return (seated >>> server & 1) != 0;
    }

    /** The seat of a server that has one, or would get it. */
    private int seat(int server) {
        return Long.bitCount(seated & ((1L << server) - 1));
    }

    /** The member on that server, which has a seat, runs now, or (null) runs no longer. */
    void put(int server, @Nullable GroupMember member) {
        assert hasSeat(server) : server;
        members[seat(server)] = member;
        if (member != null) {
            member.takeSeat(seat(server));
        }
        for (Lane lane : lanes) {
            if (lane.to == server) {
                lane.receiver = member;
            }
        }
    }

    /** That server has a seat from now on. */
    void takeSeat(int server, Links links) {
        if (!hasSeat(server)) {
            addSeat(server);
            layLanes(links);
        }
    }

    private void addSeat(int server) {
        int old = members.length;
        int added = seat(server);
        @Nullable GroupMember[] moved = new GroupMember[old + 1];
        @Nullable RaftStorage[] movedStorages = new RaftStorage[old + 1];
        for (int seat = 0; seat < old; seat++) {
            int newSeat = seat + (seat < added ? 0 : 1);
            GroupMember member = members[seat];
            moved[newSeat] = member;
            movedStorages[newSeat] = storages[seat];
            if (member != null) {
                member.takeSeat(newSeat);
            }
        }
        members = moved;
        storages = movedStorages;
        seated |= 1L << server;
    }

    /** What lies on the disk of a server that has a seat, or null. */
    @Nullable
    RaftStorage storage(int server) {
        return storages[seat(server)];
    }

    /** That lies on that server's disk from now on, or (null) nothing does. */
    void store(int server, @Nullable RaftStorage storage) {
        storages[seat(server)] = storage;
    }

    /** See {@link RaftStorage#share}. */
    void share(RaftStorage storage, long applied) {
        storage.share(applied, storages);
    }

    /** How many members run. */
    int members() {
        int count = 0;
        for (GroupMember member : members) {
            count += member == null ? 0 : 1;
        }
        return count;
    }

    /** The servers on which members run, a bit each. */
    long running() {
        long set = 0;
        for (GroupMember member : members) {
            set |= member == null ? 0 : 1L << member.peer();
        }
        return set;
    }

    // ---- links

    /** What the draws of its messages' delays on that link have in common. */
    long draws(Link link) {
        return RandomSource.stream(latencies, link.number());
    }

    /** Adds the lanes that are missing. */
    private void layLanes(Links links) {
        Lane[] all = new Lane[size() * (size() - 1)];
        int laid = 0;
        int kept = 0;
        for (long froms = seated; froms != 0; froms &= froms - 1) {
            int from = Long.numberOfTrailingZeros(froms);
            for (long tos = seated & ~(1L << from); tos != 0; tos &= tos - 1) {
                int to = Long.numberOfTrailingZeros(tos);
                boolean isThere = kept < lanes.length && lanes[kept].from == from && lanes[kept].to == to;
                all[laid++] = isThere ? lanes[kept++] : new Lane(this, from, to, links.link(from, to));
            }
        }
        lanes = all;
        for (int i = 1; i < all.length; i++) {
            all[i - 1].next = all[i - 1].from == all[i].from ? all[i] : null;
        }
    }

    /** The first of the lanes that begin at that member; null = it is alone. */
    @Nullable
    Lane firstLane(GroupMember from) {
        return lanes.length == 0 ? null : lanes[from.seat() * (size() - 1)];
    }

    /** The lane between two servers that have seats. */
    Lane lane(int from, int to) {
        return lanes[seat(from) * (size() - 1) + seat(to) - (to > from ? 1 : 0)];
    }

    /** The connection between two servers is another one now. */
    void reconnected(int a, int b) {
        if (parkedLeader == null && a != b && hasSeat(a) && hasSeat(b)) {
            lane(a, b).reconnected();
            lane(b, a).reconnected();
        }
    }

    // ---- rest

    /** It is parked: its members rest, and it keeps nothing that only those need who are awake. */
    void beginRest(GroupMember leader) {
        RestingGroup common = new RestingGroup(leader.node());
        long running = running();
        for (GroupMember member : members) {
            if (member != null) {
                member.beginRest(common, running);
                member.lastLane = null;
                storages[member.seat()] = null;
            }
        }
        storages = running == seated ? NO_STORAGES : storages;
        lanes = NO_LANES;
        parkedLeader = leader;
    }

    void endRest(Links links) {
        layLanes(links);
        storages = storages == NO_STORAGES ? new RaftStorage[members.length] : storages;
        for (GroupMember member : members) {
            if (member != null) {
                member.endRest();
                storages[member.seat()] = member.node().storage();
            }
        }
        parkedLeader = null;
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

    void fold(long value) {
        long mixed = (digest ^ value) * 0x9E3779B97F4A7C15L;
        digest = mixed ^ (mixed >>> 29);
    }
}
