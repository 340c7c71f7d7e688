package wavetank.core.stream;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.regex.Pattern;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.DurationStrings;
import wavetank.core.kernel.Micros;
import wavetank.core.stream.store.StoredMessage;

/** How long a single message may stay, as its publisher says: seconds, a duration, or {@code never} (NATS {@code parseMessageTTL}). */
final class MessageTtl {
    static final String HEADER = "Nats-TTL";

    /** It says nothing: the stream's own age counts. */
    static final long UNSET = 0;

    static final long INVALID = -1;

    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}");
    private static final Pattern TOO_LONG = Pattern.compile("\\d{10}");

    private MessageTtl() {}

    /** Microseconds, {@link Micros#NEVER}, {@link #UNSET} or {@link #INVALID}; less than a second is invalid. */
    static long parse(Headers headers) {
        return parse(headers, HEADER);
    }

    /** The same of another header. */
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
     * The message as a stream keeps it: where the end of a subject is marked, none ends before a marker would, or the marker of an older message might be missed. Where each
     * subject has one message only, there is none.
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
        return TOO_LONG.matcher(text).find() ? INVALID : DurationStrings.parse(text) / Micros.NANOS_PER_MICRO;
    }
}
