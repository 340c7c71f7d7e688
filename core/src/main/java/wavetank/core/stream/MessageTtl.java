package wavetank.core.stream;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.regex.Pattern;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.DurationStrings;
import wavetank.core.kernel.Micros;
import wavetank.core.stream.store.StoredMessage;

/**
 * Parser for the per-message TTL header, whose value is a number of seconds, a duration or {@code never} (NATS
 * {@code parseMessageTTL}).
 */
final class MessageTtl {
    static final String HEADER = "Nats-TTL";

    /** No TTL is set, so the stream's maximum age applies. */
    static final long UNSET = 0;

    static final long INVALID = -1;

    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}");
    private static final Pattern TOO_MANY_DIGITS = Pattern.compile("\\d{10}");

    private MessageTtl() {}

    /**
     * Returns the TTL in µs, {@link Micros#NEVER}, {@link #UNSET} or {@link #INVALID}. A TTL below one second is
     * invalid.
     */
    static long parse(Headers headers) {
        return parse(headers, HEADER);
    }

    /** Parses a TTL from the named header. */
    static long parse(Headers headers, String name) {
        String text = headers.get(name).trim();
        if (text.isEmpty()) {
            return UNSET;
        }
        if (text.equals("never")) {
            return Micros.NEVER;
        }
        long micros = SECONDS.matcher(text).matches() ? Long.parseLong(text) * SECOND : parseDuration(text);
        return micros < SECOND ? INVALID : micros;
    }

    /**
     * Raises the message's TTL to the stream's delete marker TTL, so that clients cannot miss the marker of an older
     * message. Streams that keep one message per subject are exempt.
     */
    static StoredMessage withMinimumTtl(StreamConfig config, StoredMessage message) {
        long minSeconds = config.subjectDeleteMarkerTtlNanos() / Micros.NANOS_PER_MICRO / SECOND;
        long ttl = minSeconds <= 0 || config.maxMsgsPerSubject() == 1 ? UNSET : parse(message.headers());
        return ttl <= 0 || ttl >= minSeconds * SECOND
                ? message
                : new StoredMessage(
                        message.seq(),
                        message.subject(),
                        message.headers().without(HEADER).with(HEADER, Long.toString(minSeconds)),
                        message.payload(),
                        message.timeMicros());
    }

    private static long parseDuration(String text) {
        return TOO_MANY_DIGITS.matcher(text).find() ? INVALID : DurationStrings.parse(text) / Micros.NANOS_PER_MICRO;
    }
}
