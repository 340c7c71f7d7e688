package wavetank.sim.json;

import java.util.Arrays;
import java.util.Optional;
import wavetank.sim.gocompat.GoScanner;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonObject;

/** Converts system service responses into the bodies of the HTTP monitoring port (NATS {@code monitor.go}). */
public final class HttpMonitorBody {
    private static final String JSON_NULL = "null";

    private HttpMonitorBody() {}

    /** Returns the {@code data} field indented by two spaces, as served over HTTP, or empty for an error response. */
    public static Optional<String> data(byte[] response) {
        return rawField(response, "data").map(GoText::indent).filter(data -> !data.equals(JSON_NULL));
    }

    /** Returns the compact HEALTHZ body without its status code, or empty for an error response. */
    public static Optional<String> health(byte[] response) {
        return rawField(response, "data")
                .map(WireJson::decodeUtf8)
                .map(text -> text.replaceFirst(",\"status_code\":\\d+", ""));
    }

    /**
     * Returns the HTTP status of a HEALTHZ response: 200 if healthy, otherwise the reported code, or 503 if there is
     * none.
     */
    public static int healthStatus(byte[] response) {
        JsonObject health = JsonObject.parse(response).objectOrEmpty("data");
        int code = health.integer("status_code");
        return health.string("status").equals("ok") ? 200 : code == 0 ? 503 : code;
    }

    /** Returns the description of an error response. */
    public static String errorDescription(byte[] response) {
        return JsonObject.parse(response).objectOrEmpty("error").string("description");
    }

    /** Returns the raw bytes of a top-level field of a compact JSON object. */
    private static Optional<byte[]> rawField(byte[] object, String name) {
        GoScanner scanner = new GoScanner(object);
        if (scanner.atEnd() || !JsonObject.parse(object).has(name)) {
            return Optional.empty();
        }
        int fieldStart = 1;
        while (fieldStart < object.length) {
            int keyEnd = fieldStart + 1;
            while (object[keyEnd] != '"') {
                keyEnd++;
            }
            String key = WireJson.decodeUtf8(Arrays.copyOfRange(object, fieldStart + 1, keyEnd));
            int valueStart = keyEnd + 2;
            int valueEnd = valueStart + lengthOfValue(object, valueStart);
            if (key.equals(name)) {
                return Optional.of(Arrays.copyOfRange(object, valueStart, valueEnd));
            }
            fieldStart = valueEnd + 1;
        }
        return Optional.empty();
    }

    private static int lengthOfValue(byte[] object, int from) {
        byte[] remainingBytes = Arrays.copyOfRange(object, from, object.length);
        GoScanner scanner = new GoScanner(remainingBytes);
        scanner.skipValue();
        return scanner.offset();
    }
}
