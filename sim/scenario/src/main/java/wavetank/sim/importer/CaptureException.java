package wavetank.sim.importer;

/** Thrown when capture files cannot be converted to a scenario. The message has the form {@code FILE: problem}. */
public final class CaptureException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CaptureException(String message) {
        super(message);
    }
}
