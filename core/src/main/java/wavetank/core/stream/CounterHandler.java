package wavetank.core.stream;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Handler for counter streams ({@code allow_msg_counter}, NATS 2.12). Each message carries an increment, and the leader
 * stores it with the subject's new total. Clients cannot set a total, so any number of them can increment concurrently.
 */
final class CounterHandler {
    private static final String INCREMENT_HEADER = "Nats-Incr";
    private static final String SOURCES_HEADER = "Nats-Counter-Sources";

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]+");
    private static final Pattern VALUE = Pattern.compile("\\{\"val\":\"(-?[0-9]+)\"}");

    /** Headers that depend on or replace earlier messages and therefore cannot be combined with an increment. */
    private static final List<String> INCOMPATIBLE_HEADERS = List.of(
            PublishValidator.ROLLUP,
            PublishValidator.EXPECTED_STREAM,
            PublishValidator.EXPECTED_LAST_MSG_ID,
            PublishValidator.EXPECTED_LAST_SEQUENCE,
            PublishValidator.EXPECTED_LAST_SUBJECT_SEQUENCE,
            PublishValidator.EXPECTED_LAST_SUBJECT_SEQUENCE_SUBJECT);

    /**
     * The total of a subject, including its proposed messages that are not yet stored.
     *
     * @param inflight the number of those messages
     */
    private record Total(BigInteger value, CounterSources sources, int inflight) {
        static final Total ZERO = new Total(BigInteger.ZERO, CounterSources.NONE, 0);
    }

    private final StreamStore store;

    /** Totals of the subjects that have messages in flight. */
    private final Map<String, Total> inflight = new HashMap<>();

    CounterHandler(StreamStore store) {
        this.store = store;
    }

    /** Validates the counter headers of a client's message. Returns the error, or null if they are valid. */
    static @Nullable ApiError validateHeaders(StreamConfig config, PublishRequest publish) {
        String increment = publish.headers().get(INCREMENT_HEADER);
        if (increment.isEmpty()) {
            return null;
        }
        if (!NUMBER.matcher(increment).matches()) {
            return ApiErrors.COUNTER_INCREMENT_INVALID;
        }
        if (!config.allowMsgCounter()) {
            return ApiErrors.COUNTERS_DISABLED;
        }
        if (publish.payload().size() > 0) {
            return ApiErrors.COUNTER_WITH_PAYLOAD;
        }
        boolean hasIncompatibleHeader = INCOMPATIBLE_HEADERS.stream()
                .anyMatch(name -> !publish.headers().get(name).isEmpty());
        return hasIncompatibleHeader ? ApiErrors.COUNTER_INCREMENT_INVALID : null;
    }

    /** Returns the error if the message cannot be added to its subject's total, or null. */
    @Nullable
    ApiError validateTotal(StreamConfig config, PublishRequest publish) {
        if (!config.allowMsgCounter()) {
            return null;
        }
        if (publish.headers().get(INCREMENT_HEADER).isEmpty()) {
            return ApiErrors.COUNTER_INCREMENT_MISSING;
        }
        boolean isValid = currentTotal(publish.subject()) != null
                && (!isSourced(publish) || parseValue(publish.payload()) != null);
        return isValid ? null : ApiErrors.COUNTER_BROKEN;
    }

    /**
     * Returns the message to store, with the new total as its payload. The total is tracked until {@link #onApplied}.
     * The message must have passed validation.
     */
    PublishRequest applyIncrement(StreamConfig config, PublishRequest publish) {
        Total oldTotal = config.allowMsgCounter() ? currentTotal(publish.subject()) : null;
        if (oldTotal == null) {
            return publish;
        }
        BigInteger originTotal = isSourced(publish) ? parseValue(publish.payload()) : null;
        Headers headers = publish.headers();
        CounterSources sources = oldTotal.sources();
        BigInteger increment;
        if (originTotal == null) {
            increment = new BigInteger(headers.get(INCREMENT_HEADER));
        } else {
            String[] sourceHeaderFields =
                    headers.get(PublishRequest.STREAM_SOURCE_HEADER).split(" ");
            String subject = sourceHeaderFields[sourceHeaderFields.length - 1];
            increment = originTotal.subtract(sources.sum(sourceHeaderFields[0], subject));
            sources = sources.with(sourceHeaderFields[0], subject, originTotal);
            headers = headers.withReplaced(INCREMENT_HEADER, increment.toString());
        }
        if (!sources.sums().isEmpty()) {
            headers = headers.withReplaced(SOURCES_HEADER, sources.toString());
        }
        Total newTotal = new Total(oldTotal.value().add(increment), sources, oldTotal.inflight() + 1);
        inflight.put(publish.subject(), newTotal);
        Payload payload = Payload.of("{\"val\":\"" + newTotal.value() + "\"}");
        return publish.withContent(headers, payload);
    }

    /** Decrements the subject's count of in-flight messages after one was stored or rejected. */
    void onApplied(String subject) {
        inflight.computeIfPresent(
                subject,
                (key, total) ->
                        total.inflight() == 1 ? null : new Total(total.value(), total.sources(), total.inflight() - 1));
    }

    void clearInflight() {
        inflight.clear();
    }

    /**
     * Returns the total to report in the message's acknowledgment, or an empty string if this is not a counter stream.
     */
    static String formatTotal(StreamConfig config, StreamOp.Message op) {
        BigInteger value = config.allowMsgCounter() ? parseValue(op.payload()) : null;
        return value == null ? "" : value.toString();
    }

    private static boolean isSourced(PublishRequest publish) {
        return !publish.headers().get(PublishRequest.STREAM_SOURCE_HEADER).isEmpty();
    }

    private static @Nullable BigInteger parseValue(Payload payload) {
        Matcher matcher = VALUE.matcher(payload.text());
        return matcher.matches() ? new BigInteger(matcher.group(1)) : null;
    }

    /** Returns the subject's latest total, or null if its last message is not a valid counter message. */
    private @Nullable Total currentTotal(String subject) {
        Total inflightTotal = inflight.get(subject);
        StoredMessage lastMessage = inflightTotal == null ? store.get(store.lastSeqOf(subject)) : null;
        if (lastMessage == null) {
            return inflightTotal == null ? Total.ZERO : inflightTotal;
        }
        BigInteger value = parseValue(lastMessage.payload());
        CounterSources sources = CounterSources.parse(lastMessage.headers().get(SOURCES_HEADER));
        return value == null || sources == null ? null : new Total(value, sources, 0);
    }
}
