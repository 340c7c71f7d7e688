package wavetank.sim.cli.support;

/** Input that cannot be worked with; the message says what it is and what would be right. */
public final class UsageException extends RuntimeException {
    public UsageException(String message) {
        super(message);
    }
}
