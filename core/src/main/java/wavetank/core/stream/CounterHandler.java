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
 * Streams that count ({@code allow_msg_counter}; new in NATS 2.12): each message says by how much, and its leader stores it with the sum of its subject. Nobody can store a
 * sum of his own, so that any number of clients may count at once.
 */
final class CounterHandler {
    private static final String INCREMENT = "Nats-Incr";
    private static final String SOURCES = "Nats-Counter-Sources";

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]+");
    private static final Pattern VALUE = Pattern.compile("\\{\"val\":\"(-?[0-9]+)\"}");

    /** What speaks of the messages before this one, whose number nobody knows who counts at the same time as others. */
    private static final List<String> INCOMPATIBLE_HEADERS = List.of(
            PublishValidator.ROLLUP,
            PublishValidator.EXPECTED_STREAM,
            PublishValidator.EXPECTED_LAST_MSG_ID,
            PublishValidator.EXPECTED_LAST_SEQUENCE,
            PublishValidator.EXPECTED_LAST_SUBJECT_SEQUENCE,
            PublishValidator.EXPECTED_LAST_SUBJECT_SEQUENCE_SUBJECT);

    /** What a subject has come to, with so many messages that are not stored yet. */
    private record Total(BigInteger value, CounterSources sources, int inflight) {
        static final Total ZERO = new Total(BigInteger.ZERO, CounterSources.NONE, 0);
    }

    private final StreamStore store;

    /** By subject, where something is under way. */
    private final Map<String, Total> inflight = new HashMap<>();

    CounterHandler(StreamStore store) {
        this.store = store;
    }

    /** What is wrong with a client's message as such, or null. */
    static @Nullable ApiError validateHeaders(StreamConfig config, PublishRequest publish) {
        String increment = publish.headers().get(INCREMENT);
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

    /** Why a message cannot be added to what its subject has come to, or null. */
    @Nullable
    ApiError validateTotal(StreamConfig config, PublishRequest publish) {
        if (!config.allowMsgCounter()) {
            return null;
        }
        if (publish.headers().get(INCREMENT).isEmpty()) {
            return ApiErrors.COUNTER_INCREMENT_MISSING;
        }
        boolean isValid = currentTotal(publish.subject()) != null
                && (!isSourced(publish) || parseValue(publish.payload()) != null);
        return isValid ? null : ApiErrors.COUNTER_BROKEN;
    }

    /** The message as it is stored: with the sum, which is remembered until {@link #onApplied}. Only for one that is not refused. */
    PublishRequest applyIncrement(StreamConfig config, PublishRequest publish) {
        Total before = config.allowMsgCounter() ? currentTotal(publish.subject()) : null;
        if (before == null) {
            return publish;
        }
        BigInteger originTotal = isSourced(publish) ? parseValue(publish.payload()) : null;
        Headers headers = publish.headers();
        CounterSources sources = before.sources();
        BigInteger increment;
        if (originTotal == null) {
            increment = new BigInteger(headers.get(INCREMENT));
        } else {
            String[] origin = headers.get(PublishRequest.STREAM_SOURCE_HEADER).split(" ");
            String subject = origin[origin.length - 1];
            increment = originTotal.subtract(sources.sum(origin[0], subject));
            sources = sources.with(origin[0], subject, originTotal);
            headers = headers.withReplaced(INCREMENT, increment.toString());
        }
        if (!sources.sums().isEmpty()) {
            headers = headers.withReplaced(SOURCES, sources.toString());
        }
        Total after = new Total(before.value().add(increment), sources, before.inflight() + 1);
        inflight.put(publish.subject(), after);
        Payload payload = Payload.of("{\"val\":\"" + after.value() + "\"}");
        return publish.withContent(headers, payload);
    }

    /** A message on that subject is stored now, or never will be. */
    void onApplied(String subject) {
        inflight.computeIfPresent(
                subject,
                (key, total) ->
                        total.inflight() == 1 ? null : new Total(total.value(), total.sources(), total.inflight() - 1));
    }

    void clearInflight() {
        inflight.clear();
    }

    /** What a counter has come to with that message, for its acknowledgment; empty if the stream does not count. */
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

    /** Null: the last message of the subject is no sum. */
    private @Nullable Total currentTotal(String subject) {
        Total newest = inflight.get(subject);
        StoredMessage last = newest == null ? store.get(store.lastSeqOf(subject)) : null;
        if (last == null) {
            return newest == null ? Total.ZERO : newest;
        }
        BigInteger value = parseValue(last.payload());
        CounterSources sources = CounterSources.parse(last.headers().get(SOURCES));
        return value == null || sources == null ? null : new Total(value, sources, 0);
    }
}
