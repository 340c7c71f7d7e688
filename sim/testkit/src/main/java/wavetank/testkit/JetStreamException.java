package wavetank.testkit;

/**
 * Thrown when a request to the cluster fails. Catch this class to handle every failure that a real client can see, or a
 * subclass to tell them apart. The cluster remains usable afterwards.
 *
 * <table>
 *   <caption>Failures and their effect</caption>
 *   <tr><th>Exception</th><th>Did the request take effect?</th></tr>
 *   <tr><td>{@link NoRespondersException}</td><td>No.</td></tr>
 *   <tr><td>{@link ApiErrorException}</td><td>Usually not; the error code tells.</td></tr>
 *   <tr><td>{@link RequestTimeoutException}</td><td>Unknown; it may still take effect later.</td></tr>
 * </table>
 */
public class JetStreamException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    JetStreamException(String message) {
        super(message);
    }
}
