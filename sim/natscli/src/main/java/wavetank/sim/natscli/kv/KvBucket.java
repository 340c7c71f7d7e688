package wavetank.sim.natscli.kv;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;
import wavetank.sim.natscli.client.OrderedPushConsumer;
import wavetank.sim.natscli.kv.KvEntry.Operation;

/** Client of a key-value bucket (nats.go {@code KeyValue}): a stream with one subject per key. */
public final class KvBucket {
    public static final String BUCKET_NOT_FOUND = "nats: bucket not found";
    public static final String KEY_NOT_FOUND = "nats: key not found";

    private static final String STREAM_PREFIX = "KV_";
    private static final Pattern VALID_NAME = Pattern.compile("[\\w-]+");
    private static final Pattern VALID_KEY = Pattern.compile("(?!\\.)[-/=.\\w]+(?<!\\.)");
    private static final Pattern VALID_KEY_PATTERN = Pattern.compile("(?!\\.)(?=.)[-/=.*\\w]*>?(?<!\\.)");

    private static final int WRONG_LAST_SEQUENCE = 10071;

    private static final String EXPECTED_SEQUENCE_HEADER = "Nats-Expected-Last-Subject-Sequence";
    private static final String TTL_HEADER = "Nats-TTL";
    private static final String OPERATION_HEADER = "KV-Operation";
    private static final String ROLLUP_HEADER = "Nats-Rollup";

    private static final Map<String, Operation> OPERATIONS =
            Map.of("DEL", Operation.DELETE, "PURGE", Operation.PURGE, "", Operation.PUT);

    /**
     * The operation that a server-written delete marker stands for, by the value of its {@code Nats-Marker-Reason}
     * header.
     */
    private static final Map<String, Operation> MARKER_OPERATIONS =
            Map.of("MaxAge", Operation.PURGE, "Purge", Operation.PURGE, "Remove", Operation.DELETE);

    private final CliSession session;
    private final NatsGoClient natsGo;
    private final String name;
    private final StreamInfo stream;
    private final String readPrefix;
    private final String writePrefix;

    private KvBucket(CliSession session, NatsGoClient natsGo, String name, StreamInfo stream) {
        this.session = session;
        this.natsGo = natsGo;
        this.name = name;
        this.stream = stream;
        StreamSource origin = Objects.requireNonNullElse(stream.config().mirror(), StreamSource.of(streamName(name)));
        String originPrefix = "$KV." + bucketNameOf(origin.name()) + ".";
        ExternalStream external = origin.external();
        // nats.go reads the keys of a mirror under the mirror's own name, unless the origin is in another domain.
        this.readPrefix = external == null ? "$KV." + name + "." : originPrefix;
        this.writePrefix = external == null ? originPrefix : external.api() + "." + originPrefix;
    }

    public static KvBucket open(CliSession session, String name) throws CommandException {
        session.connection();
        checkName(name);
        NatsGoClient natsGo = new NatsGoClient(session, new JsmClient(session));
        StreamInfo stream =
                natsGo.findStreamInfo(streamName(name)).orElseThrow(() -> CommandException.of(BUCKET_NOT_FOUND));
        if (stream.config().maxMsgsPerSubject() < 1) {
            throw CommandException.of("nats: bucket not valid key-value store");
        }
        return new KvBucket(session, natsGo, name, stream);
    }

    static void checkName(String bucket) throws CommandException {
        if (!VALID_NAME.matcher(bucket).matches()) {
            throw CommandException.of("nats: invalid bucket name");
        }
    }

    public static String streamName(String bucket) {
        return STREAM_PREFIX + bucket;
    }

    /** Returns whether the stream name is that of a key-value bucket. */
    static boolean isBucket(String stream) {
        return stream.startsWith(STREAM_PREFIX);
    }

    static String bucketNameOf(String stream) {
        return isBucket(stream) ? stream.substring(STREAM_PREFIX.length()) : stream;
    }

    String name() {
        return name;
    }

    StreamInfo stream() {
        return stream;
    }

    public NatsGoClient natsGo() {
        return natsGo;
    }

    // ---- reading

    /** Returns the entry of a key at a revision (0 for the latest). Fails if it is missing or a delete marker. */
    public KvEntry get(String key, long revision) throws CommandException {
        return findEntry(key, revision).filter(KvEntry::hasValue).orElseThrow(() -> CommandException.of(KEY_NOT_FOUND));
    }

    private Optional<KvEntry> findEntry(String key, long revision) throws CommandException {
        checkKey(key);
        StreamConfig config = stream.config();
        Optional<ApiResponse.StoredMessage> message = config.allowDirect()
                ? natsGo.findMessageDirect(config.name(), revision, readPrefix + key)
                : natsGo.findMessage(config.name(), revision, readPrefix + key);
        return message.filter(found -> found.subject().equals(readPrefix + key))
                .map(found -> toEntry(found.subject(), found.seq(), found.headers(), found.data(), found.time()));
    }

    private KvEntry toEntry(String subject, long revision, Headers headers, Payload value, Instant created) {
        String markerReason = headers.get("Nats-Marker-Reason");
        Operation operation = markerReason.isEmpty()
                ? OPERATIONS.getOrDefault(headers.get(OPERATION_HEADER), Operation.PUT)
                : MARKER_OPERATIONS.getOrDefault(markerReason, Operation.PUT);
        return new KvEntry(name, subject.substring(readPrefix.length()), revision, created, operation, value);
    }

    /** Returns options for watching the keys that match a pattern. */
    OrderedPushConsumer.WatchOptions watchOptions(String keyPattern, DeliverPolicy deliverPolicy)
            throws CommandException {
        return new OrderedPushConsumer.WatchOptions(stream.config().name(), subjectFilter(keyPattern), deliverPolicy);
    }

    /** Returns the subject filter for a key pattern. */
    String subjectFilter(String keyPattern) throws CommandException {
        if (!VALID_KEY_PATTERN.matcher(keyPattern).matches()) {
            throw CommandException.of("nats: invalid key: key cannot be empty and must be a valid NATS subject");
        }
        return readPrefix + keyPattern;
    }

    OrderedPushConsumer watch(OrderedPushConsumer.WatchOptions options, Consumer<KvEntry> listener)
            throws CommandException {
        return OrderedPushConsumer.start(
                session,
                natsGo,
                options,
                (message, delivery) -> listener.accept(toEntry(
                        message.subject(),
                        delivery.streamSeq(),
                        message.headers(),
                        message.payload(),
                        delivery.time())));
    }

    /** Returns all entries that currently match the options. */
    List<KvEntry> readAll(OrderedPushConsumer.WatchOptions options) throws CommandException {
        List<KvEntry> entries = new ArrayList<>();
        watch(options, entries::add).drainAndDelete();
        return entries;
    }

    // ---- writing

    void put(String key, Payload value) throws CommandException {
        publish(key, Headers.NONE, value);
    }

    /** Writes a value if the key's latest revision is {@code revision}; 0 requires that the key has no revision yet. */
    void update(String key, Payload value, long revision) throws CommandException {
        publish(key, expectedRevisionHeader(revision), value);
    }

    /**
     * Writes a value if the key does not exist or is deleted.
     *
     * @param ttl Go duration string, or empty for no TTL
     */
    void create(String key, Payload value, String ttl) throws CommandException {
        checkKey(key);
        Optional<ApiError> error = natsGo.publish(writePrefix + key, withTtl(expectedRevisionHeader(0), ttl), value);
        if (error.isEmpty()) {
            return;
        }
        Optional<KvEntry> lastEntry = findEntry(key, 0);
        if (lastEntry.isEmpty() || lastEntry.get().hasValue()) {
            boolean exists = error.get().errCode() == WRONG_LAST_SEQUENCE;
            throw publishError(error.get(), exists ? ": key exists" : "");
        }
        publish(key, withTtl(expectedRevisionHeader(lastEntry.get().revision()), ttl), value);
    }

    void delete(String key) throws CommandException {
        publish(key, Headers.of(OPERATION_HEADER, "DEL"), Payload.EMPTY);
    }

    void purge(String key, String ttl) throws CommandException {
        publish(key, withTtl(Headers.of(OPERATION_HEADER, "PURGE").with(ROLLUP_HEADER, "sub"), ttl), Payload.EMPTY);
    }

    private static Headers expectedRevisionHeader(long revision) {
        return Headers.of(EXPECTED_SEQUENCE_HEADER, Long.toString(revision));
    }

    private static Headers withTtl(Headers headers, String ttl) {
        return ttl.isEmpty() ? headers : headers.with(TTL_HEADER, ttl);
    }

    private static void checkKey(String key) throws CommandException {
        if (!VALID_KEY.matcher(key).matches()) {
            throw CommandException.of("nats: invalid key");
        }
    }

    private void publish(String key, Headers headers, Payload value) throws CommandException {
        checkKey(key);
        Optional<ApiError> error = natsGo.publish(writePrefix + key, headers, value);
        if (error.isPresent()) {
            throw publishError(error.get(), "");
        }
    }

    private static CommandException publishError(ApiError error, String suffix) {
        return CommandException.of(
                "nats: " + CommandException.fromClientLibrary(error).message() + suffix);
    }
}
