package wavetank.sim.cluster.host;

/** Unwinds the step of a crashing process up to the code that started the step. */
public final class CrashSignal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Runnable crashAction;

    CrashSignal(Runnable crashAction) {
        super("simulated crash", null, false, false);
        this.crashAction = crashAction;
    }

    /** Runs a step of a process and handles a crash during it. */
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
