package wavetank.testkit;

/**
 * Thrown when nothing subscribes to the subject of a request (status 503). For a publish, this means that no stream
 * captures the subject, or that the stream has no leader that the client's server knows. The message was not stored.
 *
 * <p>The response takes well under a millisecond of virtual time, so a retry loop should wait with
 * {@link Cluster#runFor} between attempts.
 */
public final class NoRespondersException extends JetStreamException {
    private static final long serialVersionUID = 1L;

    NoRespondersException(String message) {
        super(message);
    }
}
