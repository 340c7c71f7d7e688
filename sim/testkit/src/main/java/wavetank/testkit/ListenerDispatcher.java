package wavetank.testkit;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Advisory;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.context.RunListener;
import wavetank.sim.model.GroupRef;

/**
 * Delivers events to {@link ClusterListener}s. It queues them until the current simulation event has ended, so that a
 * listener sees a consistent cluster and its exception cannot interrupt a server.
 */
final class ListenerDispatcher implements ClusterObserver, RunListener {
    private final ClusterHarness harness;
    private final List<ClusterListener> listeners = new ArrayList<>();
    private final Deque<Consumer<ClusterListener>> pending = new ArrayDeque<>();
    private boolean installed;
    private @Nullable Throwable failure;

    ListenerDispatcher(ClusterHarness harness) {
        this.harness = harness;
    }

    void add(ClusterListener listener) {
        listeners.add(listener);
        if (!installed) {
            installed = true;
            harness.addObserver(this);
            harness.addListener(this);
            harness.onEachEvent(this::dispatch);
        }
    }

    void remove(ClusterListener listener) {
        listeners.remove(listener);
    }

    void dispatch() {
        while (!pending.isEmpty()) {
            Consumer<ClusterListener> notification = pending.remove();
            for (ClusterListener listener : List.copyOf(listeners)) {
                try {
                    notification.accept(listener);
                } catch (RuntimeException | AssertionError e) {
                    failure = failure == null ? e : failure;
                }
            }
        }
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** Throws the first exception that a listener has thrown since the last call, if any. */
    void rethrowFailure() {
        Throwable thrown = failure;
        failure = null;
        if (thrown instanceof RuntimeException exception) {
            throw exception;
        } else if (thrown instanceof AssertionError error) {
            throw error;
        }
    }

    @Override
    public boolean observesHeartbeats() {
        return false;
    }

    @Override
    public boolean observesAdvisories() {
        return true;
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        if (leader) {
            ElectionEvent election = new ElectionEvent(
                    time(),
                    harness.eventLogger().groupOf(group).map(GroupRef::text).orElse(group),
                    harness.cluster().serverNames().get(server),
                    term);
            pending.add(listener -> listener.onElection(election));
        }
    }

    @Override
    public void onAdvisory(long now, String account, Advisory advisory) {
        Duration time = time();
        pending.add(listener -> listener.onAdvisory(time, account, advisory));
    }

    @Override
    public void onEntry(long time, String line) {
        onClusterEvent(time, line);
    }

    @Override
    public void onClusterEvent(long time, String line) {
        pending.add(listener -> listener.onLogLine(Arguments.duration(time), line));
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        if (undone) {
            onClusterEvent(time, kind + " (" + id + ") ended");
        }
    }

    private Duration time() {
        return Arguments.duration(harness.context().time());
    }
}
