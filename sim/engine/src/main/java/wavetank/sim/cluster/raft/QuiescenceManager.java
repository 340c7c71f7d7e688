package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Role;
import wavetank.core.raft.node.Quiescence;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Link;
import wavetank.sim.net.LinkMatrix;

/**
 * Skips the heartbeats of idle groups (see {@link Quiescence}). A group whose heartbeats are being skipped is called
 * quiesced.
 *
 * <p>An idle group is quiesced at the moment when a heartbeat is due. From then on it has no timer and no messages in
 * flight, and uses no CPU time. All delays and timeouts are functions of time, so the effects of the skipped heartbeats
 * and responses are computed on demand.
 *
 * <p>Before anything affects the group, {@link #unquiesce} restores its members and schedules the messages that would
 * be in flight, in the same event order as without skipping. Each heartbeat is acknowledged before the next is sent, so
 * only the last two heartbeats determine the restored state.
 */
public final class QuiescenceManager {
    private final MultiRaftRuntime runtime;
    private final EventLoop loop;
    private final LinkMatrix links;
    private final MessagePool pool;
    private boolean enabled = true;

    /** Heartbeat interval in µs, which is the same for all groups. */
    private long heartbeatInterval;

    private int quiescedCount;

    /** Events and messages skipped in the quiescent periods that have ended. */
    private long skippedEvents;

    private long skippedMessages;

    QuiescenceManager(MultiRaftRuntime runtime, EventLoop loop, LinkMatrix links, MessagePool pool) {
        this.runtime = runtime;
        this.loop = loop;
        this.links = links;
        this.pool = pool;
    }

    /** Enables or disables quiescence. Disabling it unquiesces all groups. */
    void setEnabled(boolean newEnabled) {
        enabled = newEnabled;
        if (!newEnabled) {
            unquiesceAll();
        }
    }

    // ---- quiescing

    /**
     * Quiesces the group if it is idle and its leader's heartbeat is due now. Called when the group's timer fires.
     *
     * @return whether the group was quiesced
     */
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
        group.maxHeartbeatRoundTrip = maxOutbound + maxInbound;
        return Quiescence.canQuiesceLeader(leader.node(), loop.now(), group.runningServers(), maxOutbound + maxInbound)
                && areFollowersInSync(group, leader, maxOutbound);
    }

    /**
     * Returns whether the link delivers normally and with a positive latency. With zero latency, a message's position
     * among simultaneous events would be ambiguous.
     */
    private boolean isLinkHealthy(GroupMember from, GroupMember to) {
        Link link = link(from, to);
        return link.isConnected()
                && !link.isBlocked(loop.now())
                && link.isUnimpaired(loop.now())
                && link.latency().min() > 0;
    }

    private boolean areFollowersInSync(SimGroup group, GroupMember leader, long maxHeartbeatDelay) {
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member != null && member != leader && !isFollowerInSync(group, leader, member, maxHeartbeatDelay)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether the follower is idle and the previous heartbeat and its response arrived at the times that the
     * latency model predicts, so that those times can be recomputed rather than stored.
     */
    private boolean isFollowerInSync(SimGroup group, GroupMember leader, GroupMember member, long maxHeartbeatDelay) {
        long receivedAt =
                arrivalTime(group, leader, member, loop.now() - leader.timings().heartbeat());
        return Quiescence.canQuiesceFollower(member.node(), leader.node(), maxHeartbeatDelay)
                && Quiescence.isInSync(
                        member.node(), leader.node(), receivedAt, arrivalTime(group, member, leader, receivedAt));
    }

    // ---- unquiescing

    /** Returns the group to normal operation. Does nothing if it is not quiesced. */
    void unquiesce(SimGroup group) {
        GroupMember leader = group.quiescedLeader;
        if (leader == null) {
            return;
        }
        long heartbeatAt = lastHeartbeatSentAt(group);
        long delivered = messagesSinceQuiesced(group, leader, heartbeatAt);
        skippedEvents += skippedHeartbeatCount(group, heartbeatAt) + delivered;
        skippedMessages += delivered;
        group.unquiesce(links);
        quiescedCount--;
        restoreInFlightMessages(group, leader, heartbeatAt);
        runtime.scheduleTimerAsOf(heartbeatAt, group, heartbeatAt + heartbeatInterval);
    }

    /** Schedules the messages of this heartbeat round that are still in flight. */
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
        m.addressTo(group.channel(from.peer(), to.peer()));
        m.time = m.channel.orderedArrival(arrival);
        group.inFlight++;
        loop.scheduleAsOf(departure, m);
    }

    /**
     * Handles a timer that was scheduled before the group was quiesced. If it fires exactly when a heartbeat is due,
     * the group is unquiesced, so that the timer can serve as the heartbeat timer.
     */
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

    /** Unquiesces the groups that have a running member on every server in the bit set. */
    void unquiesceGroupsOn(long servers) {
        for (int i = 0; quiescedCount > 0 && i < runtime.allGroups().size(); i++) {
            SimGroup group = runtime.allGroups().get(i);
            if (group.quiescedLeader != null && (servers & ~group.runningServers()) == 0) {
                unquiesce(group);
            }
        }
    }

    // ---- times of skipped messages

    /** Returns when the follower received its last heartbeat. */
    long lastHeartbeatReceivedAt(SimGroup group, int leader, int follower) {
        long heartbeatAt = lastHeartbeatSentAt(group);
        long receivedAt = arrivalTime(group, leader, follower, heartbeatAt);
        return loop.isPast(receivedAt, heartbeatAt, group.id)
                ? receivedAt
                : arrivalTime(group, leader, follower, heartbeatAt - heartbeatInterval);
    }

    /** Returns when the leader received the follower's last heartbeat response. */
    long lastResponseReceivedAt(SimGroup group, int leader, int follower) {
        long heartbeatAt = lastHeartbeatSentAt(group);
        long receivedAt = arrivalTime(group, leader, follower, heartbeatAt);
        long responseArrival = arrivalTime(group, follower, leader, receivedAt);
        return loop.isPast(responseArrival, receivedAt, group.id)
                ? responseArrival
                : arrivalTime(
                        group, follower, leader, arrivalTime(group, leader, follower, heartbeatAt - heartbeatInterval));
    }

    /**
     * Returns when the last heartbeat was sent. For ordering among simultaneous events, each heartbeat timer is treated
     * as if it had been scheduled when the previous heartbeat was sent.
     */
    long lastHeartbeatSentAt(SimGroup group) {
        long heartbeatAt = loop.now() - (loop.now() - group.quiescedAt) % heartbeatInterval;
        boolean alreadySent =
                heartbeatAt == group.quiescedAt || loop.isPast(heartbeatAt, heartbeatAt - heartbeatInterval, group.id);
        return alreadySent ? heartbeatAt : heartbeatAt - heartbeatInterval;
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

    /** Returns the number of events skipped so far. */
    long skippedEventCount() {
        return countSkipped(true);
    }

    /** Returns the number of message deliveries skipped so far. */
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
                        + (includeTimers ? skippedHeartbeatCount(group, heartbeatAt) : 0);
            }
        }
        return sum;
    }

    /**
     * Returns the number of skipped heartbeat timers. The timer that quiesced the group did fire and is not counted.
     */
    private long skippedHeartbeatCount(SimGroup group, long heartbeatAt) {
        return (heartbeatAt - group.quiescedAt) / heartbeatInterval;
    }

    /** Returns the number of messages that would have arrived since the group was quiesced. */
    private long messagesSinceQuiesced(SimGroup group, GroupMember leader, long heartbeatAt) {
        long messagesPerRound = 2L * (group.runningCount() - 1);
        boolean roundComplete = loop.now() - heartbeatAt > group.maxHeartbeatRoundTrip;
        return skippedHeartbeatCount(group, heartbeatAt) * messagesPerRound
                + (roundComplete ? messagesPerRound : messagesArrivedInRound(group, leader, heartbeatAt));
    }

    /** Returns the number of messages of the latest heartbeat round that would have arrived. */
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
