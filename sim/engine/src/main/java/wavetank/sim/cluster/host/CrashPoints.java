package wavetank.sim.cluster.host;

import java.util.ArrayList;
import wavetank.core.raft.storage.WriteKind;

/**
 * Injects crashes while a server is handling an event, between two disk operations.
 *
 * <p>Writes before the crash point are visible after the restart and writes after it are not. Messages that the process
 * had not sent yet are never sent.
 */
public final class CrashPoints {
    /**
     * A place where a process can crash. A process passes these points in all of its groups, including the meta group.
     */
    public enum Point {
        BEFORE_WAL_APPEND,
        AFTER_WAL_APPEND,
        BEFORE_VOTE_WRITTEN,
        AFTER_VOTE_WRITTEN,
        /** The new snapshot exists only under its temporary name and is ignored on recovery. */
        BEFORE_SNAPSHOT_RENAME,
        /** The log has not been compacted yet. */
        AFTER_SNAPSHOT_WRITTEN,
        /** The entry is in the log and known to be committed. */
        BEFORE_COMMIT_APPLIED,
        /** The state machine has applied the entry. */
        AFTER_COMMIT_APPLIED
    }

    private static final class ArmedPoint {
        final Host server;
        final Point point;
        final Runnable crash;

        /** How many more times the process must reach the point, including the time at which it crashes. */
        int remainingVisits;

        ArmedPoint(Host server, Point point, int occurrence, Runnable crash) {
            this.server = server;
            this.point = point;
            this.remainingVisits = occurrence;
            this.crash = crash;
        }
    }

    private static final int NO_SERVER = -1;

    private final ArrayList<ArmedPoint> armedPoints = new ArrayList<>();

    /**
     * Index of the server that will crash as soon as it has applied the current entry, or {@link #NO_SERVER}. Its
     * outgoing messages are dropped.
     */
    private int crashingServer = NO_SERVER;

    /**
     * Crashes a server when it reaches the point for the {@code occurrence}-th time from now, unless its process ends
     * first.
     *
     * @param crash the crash action, such as a kill or a power-off
     * @return an action that disarms the point
     */
    public Runnable arm(Host server, Point point, int occurrence, Runnable crash) {
        ArmedPoint armed = new ArmedPoint(server, point, occurrence, crash);
        armedPoints.add(armed);
        return () -> armedPoints.remove(armed);
    }

    /** Disarms all crash points of the server. */
    public void disarm(Host server) {
        armedPoints.removeIf(armed -> armed.server == server);
        if (crashingServer == server.index()) {
            crashingServer = NO_SERVER;
        }
    }

    /**
     * Returns whether the server will crash as soon as it has applied the current entry, in which case its outgoing
     * messages must be dropped.
     */
    public boolean isCrashing(int server) {
        return server == crashingServer;
    }

    // ---- hooks called by running processes

    public void beforeWrite(Host server, WriteKind write) {
        if (!armedPoints.isEmpty()) {
            reach(server, pointBefore(write));
        }
    }

    private static Point pointBefore(WriteKind write) {
        return switch (write) {
            case LOG -> Point.BEFORE_WAL_APPEND;
            case VOTE -> Point.BEFORE_VOTE_WRITTEN;
            case SNAPSHOT -> Point.BEFORE_SNAPSHOT_RENAME;
        };
    }

    public void afterWrite(Host server, WriteKind write) {
        if (!armedPoints.isEmpty()) {
            reach(server, pointAfter(write));
        }
    }

    private static Point pointAfter(WriteKind write) {
        return switch (write) {
            case LOG -> Point.AFTER_WAL_APPEND;
            case VOTE -> Point.AFTER_VOTE_WRITTEN;
            case SNAPSHOT -> Point.AFTER_SNAPSHOT_WRITTEN;
        };
    }

    /**
     * Reports that the server has reached {@link Point#BEFORE_COMMIT_APPLIED}. If the server will crash right after
     * applying the entry, this also suppresses the messages that it sends while applying it, such as a PubAck.
     */
    public void beforeApply(Host server) {
        if (!armedPoints.isEmpty()) {
            reach(server, Point.BEFORE_COMMIT_APPLIED);
            markIfCrashingAfterApply(server);
        }
    }

    private void markIfCrashingAfterApply(Host server) {
        for (ArmedPoint armed : armedPoints) {
            if (armed.server == server && armed.point == Point.AFTER_COMMIT_APPLIED && armed.remainingVisits == 1) {
                crashingServer = server.index();
            }
        }
    }

    public void afterApply(Host server) {
        if (!armedPoints.isEmpty()) {
            reach(server, Point.AFTER_COMMIT_APPLIED);
        }
    }

    private void reach(Host server, Point point) {
        for (ArmedPoint armed : armedPoints) {
            if (armed.server == server && armed.point == point && --armed.remainingVisits == 0) {
                throw new CrashSignal(armed.crash);
            }
        }
    }
}
