package wavetank.sim.explain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.host.ServerState;

/**
 * Records the events of Raft groups with causal links: a message delivery points to the event during which the message
 * was sent.
 */
final class CauseLog implements ClusterObserver {
    /** Number of recent events kept per group member for resolving causes. */
    private static final int MAX_EVENTS_PER_MEMBER = 64;

    /** Maximum length of a causal chain. Earlier causes are dropped. */
    private static final int MAX_CHAIN_LENGTH = 40;

    /**
     * An event and a link to its cause. {@code step} is the sequence number of the event loop step in which it
     * occurred, {@code server} is the server index or −1 for a client event, and {@code depth} is the number of earlier
     * events in its chain.
     */
    static final class Cause {
        final long step;
        final long time;
        final int server;
        final String description;
        final int depth;
        final @Nullable Cause predecessor;

        Cause(long step, long time, int server, String description, @Nullable Cause predecessor) {
            this.step = step;
            this.time = time;
            this.server = server;
            this.description = description;
            this.predecessor = predecessor != null && predecessor.depth < MAX_CHAIN_LENGTH ? predecessor : null;
            this.depth = this.predecessor == null ? 0 : this.predecessor.depth + 1;
        }

        /** Returns the chain from the earliest cause to this event. */
        List<Cause> chain() {
            List<Cause> chain = new ArrayList<>();
            for (Cause cause = this; cause != null; cause = cause.predecessor) {
                chain.add(cause);
            }
            Collections.reverse(chain);
            return chain;
        }
    }

    private final long targetStep;
    private final LongSupplier currentStep;
    private final SortedMap<String, Deque<Cause>> eventsByMember = new TreeMap<>();
    private @Nullable Cause lastExternalEvent;
    private @Nullable Cause lastEvent;
    private @Nullable Cause targetEvent;

    /**
     * Creates a log.
     *
     * @param targetStep the event loop step to capture
     * @param currentStep supplies the current step number
     */
    CauseLog(long targetStep, LongSupplier currentStep) {
        this.targetStep = targetStep;
        this.currentStep = currentStep;
    }

    /** Returns the event of the target step, or null if that step had no recorded event. */
    @Nullable
    Cause targetEvent() {
        return targetEvent;
    }

    /** Returns the most recent event, or null if there is none. */
    @Nullable
    Cause lastEvent() {
        return lastEvent;
    }

    private Cause record(long now, int server, String description, @Nullable Cause predecessor) {
        Cause cause = new Cause(currentStep.getAsLong(), now, server, description, predecessor);
        lastEvent = cause;
        if (cause.step == targetStep) {
            targetEvent = cause;
        }
        return cause;
    }

    private Deque<Cause> recentEvents(String group, int server) {
        return eventsByMember.computeIfAbsent(group + " " + server, key -> new ArrayDeque<>());
    }

    private void addRecentEvent(String group, int server, Cause cause) {
        Deque<Cause> events = recentEvents(group, server);
        events.addLast(cause);
        if (events.size() > MAX_EVENTS_PER_MEMBER) {
            events.removeFirst();
        }
    }

    @Override
    public void onRaftMessage(long now, String group, Message m) {
        Cause predecessor = null;
        for (Cause candidate : recentEvents(group, m.from)) {
            predecessor = candidate.time == m.scheduledAt() ? candidate : predecessor;
        }
        if (predecessor == null && lastExternalEvent != null && lastExternalEvent.time == m.scheduledAt()) {
            predecessor = lastExternalEvent;
        }
        addRecentEvent(
                group,
                m.to,
                record(now, m.to, group + ": receives from #" + m.from + " " + m.toMessage(), predecessor));
    }

    /**
     * Records a step in which the member received no Raft message. Its cause is a client message or server state change
     * at the same instant if there is one, and otherwise a timer.
     */
    @Override
    public void afterStep(long now, String group, RaftView view) {
        Cause newest = recentEvents(group, view.self()).peekLast();
        if (newest == null || newest.step != currentStep.getAsLong()) {
            boolean isExternal = lastExternalEvent != null && lastExternalEvent.time == now;
            String description = isExternal ? "handles an external event" : "a timer fires";
            addRecentEvent(
                    group,
                    view.self(),
                    record(now, view.self(), group + ": " + description, isExternal ? lastExternalEvent : null));
        }
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        String description = leader ? "becomes leader, term " : "is not leader, term ";
        addRecentEvent(
                group,
                server,
                record(
                        now,
                        server,
                        group + ": " + description + term,
                        recentEvents(group, server).peekLast()));
    }

    @Override
    public void onClientSend(long now, String user, String subject) {
        lastExternalEvent = record(now, -1, "client: " + user + " -> " + subject, null);
    }

    @Override
    public void onServerStateChange(long now, int server, ServerState state) {
        lastExternalEvent = record(now, server, "becomes " + state, null);
    }
}
