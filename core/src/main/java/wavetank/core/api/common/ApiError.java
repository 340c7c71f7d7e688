package wavetank.core.api.common;

/**
 * An error returned by the JetStream API.
 *
 * @param code HTTP-style status, such as 400, 404, 500 or 503
 * @param errCode NATS error code, 10000 or higher
 * @param description error text with its placeholders filled in
 */
public record ApiError(int code, int errCode, String description) {
    /** Formats the error as the {@code nats} CLI prints it, for example {@code stream not found (10059)}. */
    @Override
    public String toString() {
        return description + " (" + errCode + ")";
    }
}
