package wavetank.sim.cluster.host;

/**
 * Exception that simulates a process crash. It unwinds the server's stack up to the code that called into the server.
 */
public final class CrashSignal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Runnable crashAction;

    CrashSignal(Runnable crashAction) {
        super("simulated crash", null, false, false);
        this.crashAction = crashAction;
    }

    /** Runs server code and crashes the server if that code throws a {@code CrashSignal}. */
    public static void runCrashable(Runnable step) {
        try {
            step.run();
        } catch (CrashSignal crash) {
            crash.crashServer();
        }
    }

    /** Runs the crash action. Call it only after the stack of the process has unwound. */
    public void crashServer() {
        crashAction.run();
    }
}
