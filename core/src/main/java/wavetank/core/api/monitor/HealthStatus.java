package wavetank.core.api.monitor;

import java.util.List;

/**
 * HEALTHZ response.
 *
 * @param status {@code ok}, {@code unavailable} or {@code error}
 * @param statusCode HTTP status code; 0 omits the field, as the HTTP endpoint does
 * @param error the first problem if details were not requested, otherwise empty
 * @param errors all problems if details were requested
 */
public record HealthStatus(String status, int statusCode, String error, List<Problem> errors) implements MonitorData {
    /** The problem categories that NATS defines. */
    public enum Type {
        CONNECTION,
        BAD_REQUEST,
        JETSTREAM,
        ACCOUNT,
        STREAM,
        CONSUMER
    }

    /** One problem. Names that do not apply are empty. */
    public record Problem(Type type, String account, String stream, String consumer, String error) {}

    public HealthStatus {
        errors = List.copyOf(errors);
    }

    /** Returns a copy without the status code, which the HTTP endpoint sends in the status line instead. */
    public HealthStatus withoutCode() {
        return new HealthStatus(status, 0, error, errors);
    }
}
