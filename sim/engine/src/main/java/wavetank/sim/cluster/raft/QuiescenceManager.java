package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Role;
import wavetank.core.raft.node.Quiescence;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Link;
import wavetank.sim.net.LinkMatrix;

/**
 * Skips the heartbeats of groups at {@link Quiescence}. A group is parked at a heartbeat that is due and costs nothing from then on: it has no
 * wake-up and no messages under way. What its beats and answers would have changed by now is a function of the time, as all delays and
 * timeouts are; it is worked out when somebody looks. {@link #unquiesce} wakes the members and puts what is under way back into the queue, at the
 * place where it would be, before anything happens to the group. A beat is answered before the next one, so one beat and the one before it are
 * all that counts.
 */
public final class QuiescenceManager {
    private final MultiRaftRuntime runtime;
    private final EventLoop loop;
    private final LinkMatrix links;
    private final MessagePool pool;
    private boolean enabled = true;

    /** Between two heartbeats of a group, µs: the same for all. */
    private long heartbeatInterval;

    private int quiescedCount;

    /** What has been skipped in rests that are over. */
    private long skippedEvents;

    private long skippedMessages;

    QuiescenceManager(MultiRaftRuntime runtime, EventLoop loop, LinkMatrix links, MessagePool pool) {
        this.runtime = runtime;
        this.loop = loop;
        this.links = links;
        this.pool = pool;
    }

    /** Whether groups may be parked; if not, none is. */
    void setEnabled(boolean newEnabled) {
        enabled = newEnabled;
        if (!newEnabled) {
            unquiesceAll();
        }
    }

    // ---- parking

    /** Parks the group if its leader's heartbeat is due now and it is at rest; whether it did. Its wake-up has just come. */
    boolean tryQuiesce(SimGroup group) {
        if (!enabled || group.inFlight != 0 || loop.isSingleStepping()) {
            return false;
        }
        GroupMember leader = leaderWithHeartbeatDue(group);
        if (leader == null || !canQuiesce(group, leader)) {
            return false;
        }
        group.quiescedAt = loop.now();
        heartbeatInterval = leader.timings().heartbeat();
        group.quiesce(leader);
        quiescedCount++;
        return true;
    }

    private @Nullable GroupMember leaderWithHeartbeatDue(SimGroup group) {
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member != null && member.node().role() == Role.LEADER) {
                return member.node().deadline() == loop.now() ? member : null;
            }
        }
        return null;
    }

    private boolean canQuiesce(SimGroup group, GroupMember leader) {
        long maxOutbound = 0;
        long maxInbound = 0;
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member == null) {
                continue;
            }
            if (!member.isIdle()
                    || group.storage(member.peer()) != member.node().storage()) {
                return false;
            }
            if (member != leader) {
                if (!isLinkHealthy(leader, member) || !isLinkHealthy(member, leader)) {
                    return false;
                }
                maxOutbound =
                        Math.max(maxOutbound, link(leader, member).latency().max());
                maxInbound = Math.max(maxInbound, link(member, leader).latency().max());
            }
        }
        group.quiescedRoundTrip = maxOutbound + maxInbound;
        return Quiescence.canQuiesceLeader(leader.node(), loop.now(), group.runningServers(), maxOutbound + maxInbound)
                && areFollowersInSync(group, leader, maxOutbound);
    }

    /** Messages get through, and none arrives at the very time at which it leaves, when its place among others of that time would be open. */
    private boolean isLinkHealthy(GroupMember from, GroupMember to) {
        Link link = link(from, to);
        return link.isConnected()
                && !link.isBlocked(loop.now())
                && link.isUnimpaired(loop.now())
                && link.latency().min() > 0;
    }

    private boolean areFollowersInSync(SimGroup group, GroupMember leader, long delay) {
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member != null && member != leader && !isFollowerInSync(group, leader, member, delay)) {
                return false;
            }
        }
        return true;
    }

    /** The beat before this one went as all will, so that it need not be remembered. */
    private boolean isFollowerInSync(SimGroup group, GroupMember leader, GroupMember member, long delay) {
        long receivedAt =
                arrivalTime(group, leader, member, loop.now() - leader.timings().heartbeat());
        return Quiescence.canQuiesceFollower(member.node(), leader.node(), delay)
                && Quiescence.isInSync(
                        member.node(), leader.node(), receivedAt, arrivalTime(group, member, leader, receivedAt));
    }

    // ---- going on

    /** Something is about to happen to the group: from now on it moves by itself. */
    void unquiesce(SimGroup group) {
        GroupMember leader = group.quiescedLeader;
        if (leader == null) {
            return;
        }
        long heartbeatAt = lastHeartbeatSentAt(group);
        long delivered = messagesSinceQuiesced(group, leader, heartbeatAt);
        skippedEvents += skippedHeartbeats(group, heartbeatAt) + delivered;
        skippedMessages += delivered;
        group.unquiesce(links);
        quiescedCount--;
        restoreInFlightMessages(group, leader, heartbeatAt);
        runtime.scheduleTimerAsOf(heartbeatAt, group, heartbeatAt + heartbeatInterval);
    }

    /** Puts what is under way of that beat into the queue. */
    private void restoreInFlightMessages(SimGroup group, GroupMember leader, long heartbeatAt) {
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member == null || member == leader) {
                continue;
            }
            long arrival = arrivalTime(group, leader, member, heartbeatAt);
            if (!loop.isPast(arrival, heartbeatAt, group.id)) {
                InFlightMessage m = pool.acquire();
                Quiescence.fillHeartbeat(leader.node(), m);
                send(group, leader, member, m, heartbeatAt, arrival);
            } else {
                long responseArrival = arrivalTime(group, member, leader, arrival);
                if (!loop.isPast(responseArrival, arrival, group.id)) {
                    InFlightMessage m = pool.acquire();
                    Quiescence.fillHeartbeatResponse(member.node(), m);
                    send(group, member, leader, m, arrival, responseArrival);
                }
            }
        }
    }

    private void send(
            SimGroup group, GroupMember from, GroupMember to, InFlightMessage m, long departure, long arrival) {
        m.address(group.channel(from.peer(), to.peer()));
        m.time = m.channel.orderedArrival(arrival);
        group.inFlight++;
        loop.scheduleAsOf(departure, m);
    }

    /** An old wake-up has come to a parked group: if it is the time of a heartbeat, it is the one that counts. */
    void onTimer(SimGroup group, long time) {
        if (group.quiescedLeader != null && (time - group.quiescedAt) % heartbeatInterval == 0) {
            unquiesce(group);
        }
    }

    public void unquiesceAll() {
        for (int i = 0; quiescedCount > 0 && i < runtime.allGroups().size(); i++) {
            unquiesce(runtime.allGroups().get(i));
        }
    }

    /** Something is about to happen to all these servers, or between them: those groups go on that have members on each. */
    void unquiesceGroupsOn(long servers) {
        for (int i = 0; quiescedCount > 0 && i < runtime.allGroups().size(); i++) {
            SimGroup group = runtime.allGroups().get(i);
            if (group.quiescedLeader != null && (servers & ~group.runningServers()) == 0) {
                unquiesce(group);
            }
        }
    }

    // ---- what has been skipped

    /** When the last heartbeat came to that follower. */
    long lastHeartbeatReceivedAt(SimGroup group, int leader, int follower) {
        long heartbeatAt = lastHeartbeatSentAt(group);
        long receivedAt = arrivalTime(group, leader, follower, heartbeatAt);
        return loop.isPast(receivedAt, heartbeatAt, group.id)
                ? receivedAt
                : arrivalTime(group, leader, follower, heartbeatAt - heartbeatInterval);
    }

    /** When the last answer of that follower came to the leader. */
    long lastResponseReceivedAt(SimGroup group, int leader, int follower) {
        long heartbeatAt = lastHeartbeatSentAt(group);
        long receivedAt = arrivalTime(group, leader, follower, heartbeatAt);
        long respondedAt = arrivalTime(group, follower, leader, receivedAt);
        return loop.isPast(respondedAt, receivedAt, group.id)
                ? respondedAt
                : arrivalTime(
                        group, follower, leader, arrivalTime(group, leader, follower, heartbeatAt - heartbeatInterval));
    }

    /** The last heartbeat that was due; its wake-up was made at the one before. */
    long lastHeartbeatSentAt(SimGroup group) {
        long heartbeatAt = loop.now() - (loop.now() - group.quiescedAt) % heartbeatInterval;
        boolean due =
                heartbeatAt == group.quiescedAt || loop.isPast(heartbeatAt, heartbeatAt - heartbeatInterval, group.id);
        return due ? heartbeatAt : heartbeatAt - heartbeatInterval;
    }

    private Link link(GroupMember from, GroupMember to) {
        return links.link(from.peer(), to.peer());
    }

    private long arrivalTime(SimGroup group, GroupMember from, GroupMember to, long departure) {
        return arrivalTime(group, from.peer(), to.peer(), departure);
    }

    private long arrivalTime(SimGroup group, int from, int to, long departure) {
        Link link = links.link(from, to);
        return departure + link.delay(group.latencyStream(link), departure);
    }

    // ---- counting

    /** Events that have been skipped so far. */
    long skippedEventCount() {
        return countSkipped(true);
    }

    /** Messages whose delivery has been skipped so far. */
    long skippedMessageCount() {
        return countSkipped(false);
    }

    private long countSkipped(boolean includeTimers) {
        long sum = includeTimers ? skippedEvents : skippedMessages;
        for (int i = 0; quiescedCount > 0 && i < runtime.allGroups().size(); i++) {
            SimGroup group = runtime.allGroups().get(i);
            GroupMember leader = group.quiescedLeader;
            if (leader != null) {
                long heartbeatAt = lastHeartbeatSentAt(group);
                sum += messagesSinceQuiesced(group, leader, heartbeatAt)
                        + (includeTimers ? skippedHeartbeats(group, heartbeatAt) : 0);
            }
        }
        return sum;
    }

    /** Wake-ups that were skipped. Each beat's is an event, too; that at which the group was parked has come. */
    private long skippedHeartbeats(SimGroup group, long heartbeatAt) {
        return (heartbeatAt - group.quiescedAt) / heartbeatInterval;
    }

    /** Messages that have arrived since the group was parked. */
    private long messagesSinceQuiesced(SimGroup group, GroupMember leader, long heartbeatAt) {
        long messagesPerRound = 2L * (group.runningCount() - 1);
        boolean roundComplete = loop.now() - heartbeatAt > group.quiescedRoundTrip;
        return skippedHeartbeats(group, heartbeatAt) * messagesPerRound
                + (roundComplete ? messagesPerRound : messagesArrivedInRound(group, leader, heartbeatAt));
    }

    /** How many messages of that beat, the last one, have arrived. */
    private long messagesArrivedInRound(SimGroup group, GroupMember leader, long heartbeatAt) {
        long arrived = 0;
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member != null && member != leader) {
                long arrival = arrivalTime(group, leader, member, heartbeatAt);
                if (loop.isPast(arrival, heartbeatAt, group.id)) {
                    arrived += loop.isPast(arrivalTime(group, member, leader, arrival), arrival, group.id) ? 2 : 1;
                }
            }
        }
        return arrived;
    }
}
