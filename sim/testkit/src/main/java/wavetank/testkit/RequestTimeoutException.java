package wavetank.testkit;

/**
 * Thrown when a request gets no response within its timeout, or the client cannot connect within that time. The whole
 * timeout has elapsed in virtual time. The request may have taken effect, or may do so later.
 */
public final class RequestTimeoutException extends JetStreamException {
    private static final long serialVersionUID = 1L;

    RequestTimeoutException(String message) {
        super(message);
    }
}
