package wavetank.sim.cli.support;

/** Thrown for invalid command-line input. The message states what is invalid and what was expected. */
public final class UsageException extends RuntimeException {
    public UsageException(String message) {
        super(message);
    }
}
