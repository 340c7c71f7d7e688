package wavetank.testkit;

import wavetank.core.api.common.ApiError;

/** Thrown when the JetStream API responds with an error, such as {@code stream not found (10059)}. */
public final class ApiErrorException extends JetStreamException {
    private static final long serialVersionUID = 1L;

    /** The HTTP-style status. */
    private final int statusCode;

    /** The NATS error code. */
    private final int errorCode;

    /** The server's error text. */
    private final String description;

    ApiErrorException(String message, ApiError error) {
        super(message);
        this.statusCode = error.code();
        this.errorCode = error.errCode();
        this.description = error.description();
    }

    /** {@return the HTTP-style status in the {@code code} field, such as 400, 404 or 503} */
    public int statusCode() {
        return statusCode;
    }

    /**
     * {@return the NATS error code in the {@code err_code} field, such as 10059} It is 0 for a status message, such as
     * {@code 409 Leadership Change} in response to a fetch.
     */
    public int errorCode() {
        return errorCode;
    }

    /** {@return the server's error text, such as {@code stream not found}} */
    public String description() {
        return description;
    }
}
