package wavetank.sim.gocompat;

import tools.jackson.core.JacksonException;

/** Thrown when input is not valid JSON or does not have the expected shape. */
public final class JsonException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public JsonException(String message) {
        super(message);
    }

    /** Returns Jackson's error message without its source location details. */
    public static String reason(JacksonException e) {
        return e.getOriginalMessage().replaceFirst(" \\(start marker at .*", "");
    }
}
