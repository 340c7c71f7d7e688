package wavetank.sim.importer;

/** Files that no scenario can be made of; the message is {@code FILE: what, and what would be right}. */
public final class CaptureException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CaptureException(String message) {
        super(message);
    }
}
