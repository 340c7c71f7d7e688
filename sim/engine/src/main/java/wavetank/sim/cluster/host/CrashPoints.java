package wavetank.sim.cluster.host;

import java.util.ArrayList;
import wavetank.core.raft.storage.WriteKind;
import wavetank.sim.cluster.SimServer;

/**
 * Servers that are to die in the middle of a step, between two things that it does to the disk: what came before is there at the next start, what would have
 * come after is not, and nothing that the process had yet to say leaves it.
 */
public final class CrashPoints {
    /** Where a process may die. It passes these points in all of its groups, that of the meta data among them. */
    public enum Point {
        BEFORE_WAL_APPEND,
        AFTER_WAL_APPEND,
        BEFORE_VOTE_WRITTEN,
        AFTER_VOTE_WRITTEN,
        /** The new snapshot lies there under another name, and counts for nothing. */
        BEFORE_SNAPSHOT_RENAME,
        /** The log has not been cut yet. */
        AFTER_SNAPSHOT_WRITTEN,
        /** The log has the entry, and the server knows that it is committed. */
        BEFORE_COMMIT_APPLIED,
        /** The layer above has carried it out. */
        AFTER_COMMIT_APPLIED
    }

    /** Unwinds the step of a process that dies in it, as far as whoever let it act. */
    public static final class CrashSignal extends RuntimeException {
        private final transient Runnable crashAction;

        private CrashSignal(Runnable crashAction) {
            super("a process dies", null, false, false);
            this.crashAction = crashAction;
        }

        /** Now that nothing of the process is at work any more. */
        public void crashServer() {
            crashAction.run();
        }
    }

    private static final class ArmedPoint {
        final SimServer server;
        final Point point;
        final Runnable crash;

        /** How many more times the server comes to that point alive, and once more. */
        int remaining;

        ArmedPoint(SimServer server, Point point, int occurrence, Runnable crash) {
            this.server = server;
            this.point = point;
            this.remaining = occurrence;
            this.crash = crash;
        }
    }

    private static final int NO_SERVER = -1;

    private final ArrayList<ArmedPoint> armedPoints = new ArrayList<>();

    /** The server whose last step this is: it acts, but is not heard. */
    private int crashingServer = NO_SERVER;

    /**
     * A server dies when it comes to that point for the {@code occurrence}-th time from now on, unless its process ends before.
     *
     * @param crash what then becomes of it: it is killed, or loses its power
     * @return lets it pass there alive after all
     */
    public Runnable arm(SimServer server, Point point, int occurrence, Runnable crash) {
        ArmedPoint armed = new ArmedPoint(server, point, occurrence, crash);
        armedPoints.add(armed);
        return () -> armedPoints.remove(armed);
    }

    /** It passes all points alive from now on. */
    public void disarm(SimServer server) {
        armedPoints.removeIf(armed -> armed.server == server);
        if (crashingServer == server.index()) {
            crashingServer = NO_SERVER;
        }
    }

    /** Lets a process do something, of which it may die. */
    public static void runCrashable(Runnable action) {
        try {
            action.run();
        } catch (CrashSignal crash) {
            crash.crashServer();
        }
    }

    /** Whether what that server says is not heard any more. */
    public boolean isCrashing(int server) {
        return server == crashingServer;
    }

    // ---- processes on their way

    public void beforeWrite(SimServer server, WriteKind write) {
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

    public void afterWrite(SimServer server, WriteKind write) {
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

    /** What it says while it carries out an entry, such as that a message is stored, comes after that. */
    public void beforeApply(SimServer server) {
        if (!armedPoints.isEmpty()) {
            reach(server, Point.BEFORE_COMMIT_APPLIED);
            markIfCrashingAfterApply(server);
        }
    }

    private void markIfCrashingAfterApply(SimServer server) {
        for (ArmedPoint armed : armedPoints) {
            if (armed.server == server && armed.point == Point.AFTER_COMMIT_APPLIED && armed.remaining == 1) {
                crashingServer = server.index();
            }
        }
    }

    public void afterApply(SimServer server) {
        if (!armedPoints.isEmpty()) {
            reach(server, Point.AFTER_COMMIT_APPLIED);
        }
    }

    private void reach(SimServer server, Point point) {
        for (ArmedPoint armed : armedPoints) {
            if (armed.server == server && armed.point == point && --armed.remaining == 0) {
                throw new CrashSignal(armed.crash);
            }
        }
    }
}
