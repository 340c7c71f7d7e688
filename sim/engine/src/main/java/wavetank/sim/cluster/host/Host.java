package wavetank.sim.cluster.host;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.WallClock;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.loop.EventLoop;

/**
 * A simulated machine as the network sees it: its identity, the state of its process, and the input that the process
 * has not handled yet. The subclass adds the disk and drives the state changes.
 */
public abstract class Host {
    /** Maximum number of hosts, because a peer set is a 64-bit mask. */
    public static final int MAX_HOSTS = Long.SIZE;

    /** Used in place of a Raft group id when generating random values that do not belong to any group. */
    public static final int NO_GROUP = -1;

    private final int index;
    private final String name;
    private final String cluster;
    private final WallClock clock;
    private final Deque<Event> backlog = new ArrayDeque<>();

    private ServerState state = ServerState.DOWN;
    private boolean overloaded;
    private @Nullable JetStreamServer process;
    private int incarnation;
    private int raftNodeCount;

    protected Host(int index, String name, String cluster, WallClock clock) {
        this.index = index;
        this.name = name;
        this.cluster = cluster;
        this.clock = clock;
    }

    /** Returns the position in the topology, which is also the Raft peer index. */
    public int index() {
        return index;
    }

    public String name() {
        return name;
    }

    /** Returns the name of the server's cluster; empty for a standalone server. */
    public String cluster() {
        return cluster;
    }

    public ServerState state() {
        return state;
    }

    /** Returns whether a JetStream process is running, even if it is paused. */
    public boolean isRunning() {
        return process != null;
    }

    /** Returns whether the server accepts new clients. */
    public boolean acceptsClients() {
        return state == ServerState.UP;
    }

    public boolean isPaused() {
        return state == ServerState.PAUSED;
    }

    /** Returns whether the server handles incoming messages immediately. */
    public boolean isResponsive() {
        return !overloaded && !isPaused();
    }

    public void setOverloaded(boolean newOverloaded) {
        overloaded = newOverloaded;
    }

    public boolean isOverloaded() {
        return overloaded;
    }

    public WallClock clock() {
        return clock;
    }

    public void onRaftNodeStarted() {
        raftNodeCount++;
    }

    public void onRaftNodeStopped() {
        raftNodeCount--;
    }

    /** Returns the number of running Raft nodes. */
    public int raftNodeCount() {
        return raftNodeCount;
    }

    /** Returns whether every disk write is synced immediately. */
    public abstract boolean syncsWrites();

    // ---- process

    /** Returns the server process, or null if none is running. */
    public @Nullable JetStreamServer serverOrNull() {
        return process;
    }

    /** Returns how many times the server has been started, which identifies its current process. */
    public int incarnation() {
        return incarnation;
    }

    /**
     * Runs a task in the current server process, immediately or, if the process is paused, after it resumes. The task
     * is dropped if no process is running or the process ends while paused.
     */
    public void runInProcess(Runnable task) {
        runInProcess(incarnation, task);
    }

    /** Like {@link #runInProcess(Runnable)}, but drops the task if the server has restarted since that incarnation. */
    public void runInProcess(int expectedIncarnation, Runnable task) {
        if (incarnation != expectedIncarnation || !isRunning()) {
            return;
        }
        if (isPaused()) {
            addToBacklog(EventLoop.task(() -> runInProcess(expectedIncarnation, task)));
        } else {
            CrashSignal.runCrashable(task);
        }
    }

    protected void beginIncarnation() {
        incarnation++;
        state = ServerState.UP;
    }

    protected void setState(ServerState newState) {
        state = newState;
    }

    protected void setProcess(@Nullable JetStreamServer newProcess) {
        process = newProcess;
    }

    // ---- backlog

    /** Queues an event that arrived while the process is paused or overloaded. */
    public void addToBacklog(Event event) {
        backlog.add(event);
    }

    public boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    /** Removes and returns the oldest queued event, or null. */
    public @Nullable Event pollBacklog() {
        return backlog.poll();
    }

    /** Removes and returns all queued events, in order. */
    public Deque<Event> drainBacklog() {
        Deque<Event> waiting = new ArrayDeque<>(backlog);
        backlog.clear();
        return waiting;
    }
}
