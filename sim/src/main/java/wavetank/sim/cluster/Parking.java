package wavetank.sim.cluster;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Rest;
import wavetank.core.raft.Role;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Link;
import wavetank.sim.net.Links;

/**
 * Skips the heartbeats of groups at {@link Rest}. A group is parked at a heartbeat that is due and costs nothing from then on: it has no
 * wake-up and no messages under way. What its beats and answers would have changed by now is a function of the time, as all delays and
 * timeouts are; it is worked out when somebody looks. {@link #unpark} wakes the members and puts what is under way back into the queue, at the
 * place where it would be, before anything happens to the group. A beat is answered before the next one, so one beat and the one before it are
 * all that counts.
 */
final class Parking {
    private final Groups groups;
    private final EventLoop loop;
    private final Links links;
    private final MessagePool pool;
    private boolean open = true;

    /** Between two heartbeats of a group, µs: the same for all. */
    private long period;

    private int parked;

    /** What has been skipped in rests that are over. */
    private long events;

    private long messages;

    Parking(Groups groups, EventLoop loop, Links links, MessagePool pool) {
        this.groups = groups;
        this.loop = loop;
        this.links = links;
        this.pool = pool;
    }

    /** Whether groups may be parked; if not, none is. */
    void open(boolean newOpen) {
        open = newOpen;
        if (!newOpen) {
            unparkAll();
        }
    }

    // ---- parking

    /** Parks the group if its leader's heartbeat is due now and it is at rest; whether it did. Its wake-up has just come. */
    boolean park(Group group) {
        if (!open || group.flying != 0 || loop.isCloseUp()) {
            return false;
        }
        GroupMember leader = beating(group);
        if (leader == null || !rests(group, leader)) {
            return false;
        }
        group.parkedAt = loop.now();
        period = leader.timings().heartbeat();
        group.beginRest(leader);
        parked++;
        return true;
    }

    private @Nullable GroupMember beating(Group group) {
        for (int seat = 0; seat < group.size(); seat++) {
            GroupMember member = group.at(seat);
            if (member != null && member.node().role() == Role.LEADER) {
                return member.node().deadline() == loop.now() ? member : null;
            }
        }
        return null;
    }

    private boolean rests(Group group, GroupMember leader) {
        long there = 0;
        long back = 0;
        for (int seat = 0; seat < group.size(); seat++) {
            GroupMember member = group.at(seat);
            if (member == null) {
                continue;
            }
            if (!member.isIdle()
                    || group.storage(member.peer()) != member.node().storage()) {
                return false;
            }
            if (member != leader) {
                if (!isClear(leader, member) || !isClear(member, leader)) {
                    return false;
                }
                there = Math.max(there, link(leader, member).latency().max());
                back = Math.max(back, link(member, leader).latency().max());
            }
        }
        group.parkedRoundTrip = there + back;
        return Rest.leads(leader.node(), loop.now(), group.running(), there + back) && allFollow(group, leader, there);
    }

    /** Messages get through, and none arrives at the very time at which it leaves, when its place among others of that time would be open. */
    private boolean isClear(GroupMember from, GroupMember to) {
        Link link = link(from, to);
        return link.isConnected()
                && !link.isBlocked(loop.now())
                && link.isPlain(loop.now())
                && link.latency().min() > 0;
    }

    private boolean allFollow(Group group, GroupMember leader, long delay) {
        for (int seat = 0; seat < group.size(); seat++) {
            GroupMember member = group.at(seat);
            if (member != null && member != leader && !follows(group, leader, member, delay)) {
                return false;
            }
        }
        return true;
    }

    /** The beat before this one went as all will, so that it need not be remembered. */
    private boolean follows(Group group, GroupMember leader, GroupMember member, long delay) {
        long heard =
                arrival(group, leader, member, loop.now() - leader.timings().heartbeat());
        return Rest.follows(member.node(), leader.node(), delay)
                && Rest.isInStep(member.node(), leader.node(), heard, arrival(group, member, leader, heard));
    }

    // ---- going on

    /** Something is about to happen to the group: from now on it moves by itself. */
    void unpark(Group group) {
        GroupMember leader = group.parkedLeader;
        if (leader == null) {
            return;
        }
        long beat = lastBeat(group);
        long past = pastMessages(group, leader, beat);
        events += pastBeats(group, beat) + past;
        messages += past;
        group.endRest(links);
        parked--;
        release(group, leader, beat);
        groups.wakeAsOf(beat, group, beat + period);
    }

    /** Puts what is under way of that beat into the queue. */
    private void release(Group group, GroupMember leader, long beat) {
        for (int seat = 0; seat < group.size(); seat++) {
            GroupMember member = group.at(seat);
            if (member == null || member == leader) {
                continue;
            }
            long arrival = arrival(group, leader, member, beat);
            if (!loop.isPast(arrival, beat, group.id)) {
                Flight m = pool.take();
                Rest.fillHeartbeat(leader.node(), m);
                send(group, leader, member, m, beat, arrival);
            } else {
                long answer = arrival(group, member, leader, arrival);
                if (!loop.isPast(answer, arrival, group.id)) {
                    Flight m = pool.take();
                    Rest.fillAnswer(member.node(), m);
                    send(group, member, leader, m, arrival, answer);
                }
            }
        }
    }

    private void send(Group group, GroupMember from, GroupMember to, Flight m, long departure, long arrival) {
        m.address(group.lane(from.peer(), to.peer()));
        m.time = m.lane.inOrder(arrival);
        group.flying++;
        loop.scheduleAsOf(departure, m);
    }

    /** An old wake-up has come to a parked group: if it is the time of a heartbeat, it is the one that counts. */
    void onWakeUp(Group group, long time) {
        if (group.parkedLeader != null && (time - group.parkedAt) % period == 0) {
            unpark(group);
        }
    }

    void unparkAll() {
        for (int i = 0; parked > 0 && i < groups.all().size(); i++) {
            unpark(groups.all().get(i));
        }
    }

    /** Something is about to happen to all these servers, or between them: those groups go on that have members on each. */
    void disturb(long servers) {
        for (int i = 0; parked > 0 && i < groups.all().size(); i++) {
            Group group = groups.all().get(i);
            if (group.parkedLeader != null && (servers & ~group.running()) == 0) {
                unpark(group);
            }
        }
    }

    // ---- what has been skipped

    /** When the last heartbeat came to that follower. */
    long lastHeartbeat(Group group, int leader, int follower) {
        long beat = lastBeat(group);
        long heard = arrival(group, leader, follower, beat);
        return loop.isPast(heard, beat, group.id) ? heard : arrival(group, leader, follower, beat - period);
    }

    /** When the last answer of that follower came to the leader. */
    long lastAnswer(Group group, int leader, int follower) {
        long beat = lastBeat(group);
        long heard = arrival(group, leader, follower, beat);
        long answered = arrival(group, follower, leader, heard);
        return loop.isPast(answered, heard, group.id)
                ? answered
                : arrival(group, follower, leader, arrival(group, leader, follower, beat - period));
    }

    /** The last heartbeat that was due; its wake-up was made at the one before. */
    long lastBeat(Group group) {
        long beat = loop.now() - (loop.now() - group.parkedAt) % period;
        boolean due = beat == group.parkedAt || loop.isPast(beat, beat - period, group.id);
        return due ? beat : beat - period;
    }

    private Link link(GroupMember from, GroupMember to) {
        return links.link(from.peer(), to.peer());
    }

    private long arrival(Group group, GroupMember from, GroupMember to, long departure) {
        return arrival(group, from.peer(), to.peer(), departure);
    }

    private long arrival(Group group, int from, int to, long departure) {
        Link link = links.link(from, to);
        return departure + link.delay(group.draws(link), departure);
    }

    // ---- counting

    /** Events that have been skipped so far. */
    long events() {
        return sum(true);
    }

    /** Messages whose delivery has been skipped so far. */
    long messages() {
        return sum(false);
    }

    private long sum(boolean all) {
        long sum = all ? events : messages;
        for (int i = 0; parked > 0 && i < groups.all().size(); i++) {
            Group group = groups.all().get(i);
            GroupMember leader = group.parkedLeader;
            if (leader != null) {
                long beat = lastBeat(group);
                sum += pastMessages(group, leader, beat) + (all ? pastBeats(group, beat) : 0);
            }
        }
        return sum;
    }

    /** Wake-ups that were skipped. Each beat's is an event, too; that at which the group was parked has come. */
    private long pastBeats(Group group, long beat) {
        return (beat - group.parkedAt) / period;
    }

    /** Messages that have arrived since the group was parked. */
    private long pastMessages(Group group, GroupMember leader, long beat) {
        long each = 2L * (group.members() - 1);
        boolean answered = loop.now() - beat > group.parkedRoundTrip;
        return pastBeats(group, beat) * each + (answered ? each : arrivedOf(group, leader, beat));
    }

    /** How many messages of that beat, the last one, have arrived. */
    private long arrivedOf(Group group, GroupMember leader, long beat) {
        long arrived = 0;
        for (int seat = 0; seat < group.size(); seat++) {
            GroupMember member = group.at(seat);
            if (member != null && member != leader) {
                long arrival = arrival(group, leader, member, beat);
                if (loop.isPast(arrival, beat, group.id)) {
                    arrived += loop.isPast(arrival(group, member, leader, arrival), arrival, group.id) ? 2 : 1;
                }
            }
        }
        return arrived;
    }
}
