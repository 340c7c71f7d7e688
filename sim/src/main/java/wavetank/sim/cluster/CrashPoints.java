package wavetank.sim.cluster;

import java.util.ArrayList;
import wavetank.core.raft.Write;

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
    static final class Death extends RuntimeException {
        private final transient Runnable cause;

        private Death(Runnable cause) {
            super("a process dies", null, false, false);
            this.cause = cause;
        }

        /** Now that nothing of the process is at work any more. */
        void happen() {
            cause.run();
        }
    }

    private static final class Trap {
        final SimServer server;
        final Point point;
        final Runnable death;

        /** How many more times the server comes to that point alive, and once more. */
        int left;

        Trap(SimServer server, Point point, int occurrence, Runnable death) {
            this.server = server;
            this.point = point;
            this.left = occurrence;
            this.death = death;
        }
    }

    private static final int NOBODY = -1;

    private final ArrayList<Trap> traps = new ArrayList<>();

    /** The server whose last step this is: it acts, but is not heard. */
    private int doomed = NOBODY;

    /**
     * A server dies when it comes to that point for the {@code occurrence}-th time from now on, unless its process ends before.
     *
     * @param death what then becomes of it: it is killed, or loses its power
     * @return lets it pass there alive after all
     */
    public Runnable set(SimServer server, Point point, int occurrence, Runnable death) {
        Trap trap = new Trap(server, point, occurrence, death);
        traps.add(trap);
        return () -> traps.remove(trap);
    }

    /** It passes all points alive from now on. */
    public void clear(SimServer server) {
        traps.removeIf(trap -> trap.server == server);
        if (doomed == server.index()) {
            doomed = NOBODY;
        }
    }

    /** Lets a process do something, of which it may die. */
    static void act(Runnable action) {
        try {
            action.run();
        } catch (Death death) {
            death.happen();
        }
    }

    /** Whether what that server says is not heard any more. */
    boolean isDoomed(int server) {
        return server == doomed;
    }

    // ---- processes on their way

    void beforeWrite(SimServer server, Write what) {
        if (!traps.isEmpty()) {
            reach(server, before(what));
        }
    }

    private static Point before(Write what) {
        return switch (what) {
            case LOG -> Point.BEFORE_WAL_APPEND;
            case VOTE -> Point.BEFORE_VOTE_WRITTEN;
            case SNAPSHOT -> Point.BEFORE_SNAPSHOT_RENAME;
        };
    }

    void afterWrite(SimServer server, Write what) {
        if (!traps.isEmpty()) {
            reach(server, after(what));
        }
    }

    private static Point after(Write what) {
        return switch (what) {
            case LOG -> Point.AFTER_WAL_APPEND;
            case VOTE -> Point.AFTER_VOTE_WRITTEN;
            case SNAPSHOT -> Point.AFTER_SNAPSHOT_WRITTEN;
        };
    }

    /** What it says while it carries out an entry, such as that a message is stored, comes after that. */
    void beforeApply(SimServer server) {
        if (!traps.isEmpty()) {
            reach(server, Point.BEFORE_COMMIT_APPLIED);
            doom(server);
        }
    }

    private void doom(SimServer server) {
        for (Trap trap : traps) {
            if (trap.server == server && trap.point == Point.AFTER_COMMIT_APPLIED && trap.left == 1) {
                doomed = server.index();
            }
        }
    }

    void afterApply(SimServer server) {
        if (!traps.isEmpty()) {
            reach(server, Point.AFTER_COMMIT_APPLIED);
        }
    }

    private void reach(SimServer server, Point point) {
        for (Trap trap : traps) {
            if (trap.server == server && trap.point == point && --trap.left == 0) {
                throw new Death(trap.death);
            }
        }
    }
}
