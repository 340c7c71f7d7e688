package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Purpose;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.RaftStorage;
import wavetank.core.raft.RestingGroup;
import wavetank.sim.net.Link;

/**
 * A RAFT group: its members, the order on its links, messages under way, one pending wake-up. Each server that ever ran a member has a seat;
 * seats are in order of the servers, and so is every walk over the members.
 */
final class Group {
    private static final long[] NONE = {};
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

    /** By {@link #lane}: when the last message on a link arrives: none overtakes it. Nothing while the group is parked: all have. */
    private long[] lastArrival = NONE;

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

    /** The member on that server runs now, or (null) runs no longer. */
    void put(int server, @Nullable GroupMember member) {
        takeSeat(server);
        members[seat(server)] = member;
        if (member != null) {
            member.takeSeat(seat(server));
        }
    }

    private void takeSeat(int server) {
        if (!hasSeat(server)) {
            addSeat(server);
        }
    }

    private void addSeat(int server) {
        int old = members.length;
        int added = seat(server);
        @Nullable GroupMember[] moved = new GroupMember[old + 1];
        @Nullable RaftStorage[] movedStorages = new RaftStorage[old + 1];
        long[] arrivals = new long[(old + 1) * (old + 1)];
        for (int seat = 0; seat < old; seat++) {
            int newSeat = seat + (seat < added ? 0 : 1);
            GroupMember member = members[seat];
            moved[newSeat] = member;
            movedStorages[newSeat] = storages[seat];
            if (member != null) {
                member.takeSeat(newSeat);
            }
            for (int to = 0; to < old; to++) {
                arrivals[newSeat * (old + 1) + to + (to < added ? 0 : 1)] = lastArrival[seat * old + to];
            }
        }
        members = moved;
        storages = movedStorages;
        lastArrival = arrivals;
        seated |= 1L << server;
    }

    /** What lies on the disk of a server that has a seat, or null. */
    @Nullable
    RaftStorage storage(int server) {
        return storages[seat(server)];
    }

    /** That lies on that server's disk from now on, or (null) nothing does. */
    void store(int server, @Nullable RaftStorage storage) {
        takeSeat(server);
        storages[seat(server)] = storage;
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

    /** How long what leaves on that link at that time is under way, µs. */
    long delay(Link link, long departure) {
        return link.latency().sample(RandomSource.bits(RandomSource.stream(latencies, link.number()), departure));
    }

    /** A message arrives at its time, but not before the one that was sent before it. */
    void order(GroupMember from, Flight m) {
        int lane = lane(from, m.receiver);
        m.time = Math.max(m.time, lastArrival[lane]);
        lastArrival[lane] = m.time;
    }

    /** The connection between two servers is another one now: what was sent on the last one holds up nothing. */
    void reconnected(int a, int b) {
        if (lastArrival != NONE && hasSeat(a) && hasSeat(b)) {
            lastArrival[seat(a) * members.length + seat(b)] = 0;
            lastArrival[seat(b) * members.length + seat(a)] = 0;
        }
    }

    /** The number of the link between two members, among those of the group. */
    private int lane(GroupMember from, GroupMember to) {
        return from.seat() * members.length + to.seat();
    }

    // ---- rest

    /** It is parked: its members rest, and it keeps nothing that only those need who are awake. */
    void beginRest(GroupMember leader) {
        RestingGroup common = new RestingGroup(leader.node());
        long running = running();
        for (GroupMember member : members) {
            if (member != null) {
                member.beginRest(common, running);
                storages[member.seat()] = null;
            }
        }
        storages = running == seated ? NO_STORAGES : storages;
        lastArrival = NONE;
        parkedLeader = leader;
    }

    void endRest() {
        lastArrival = new long[members.length * members.length];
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
