package wavetank.sim.gocompat;

import tools.jackson.core.JacksonException;

/** Bytes that are not the JSON they should be; the message says what is wrong with them. */
public final class JsonException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public JsonException(String message) {
        super(message);
    }

    /** What a parser says of the text, without what it adds for programmers. */
    public static String reason(JacksonException e) {
        return e.getOriginalMessage().replaceFirst(" \\(start marker at .*", "");
    }
}
