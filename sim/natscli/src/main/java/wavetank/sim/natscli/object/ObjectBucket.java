package wavetank.sim.natscli.object;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.natscli.ObjectInfo;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;
import wavetank.sim.natscli.client.OrderedPushConsumer;
import wavetank.sim.natscli.kv.KvBucket;

/**
 * Client of an object store bucket (nats.go {@code ObjectStore}). Each object has one subject for its chunks and one
 * for its metadata.
 */
final class ObjectBucket {
    static final String OBJECT_NOT_FOUND = "nats: object not found";

    private static final String STREAM_PREFIX = "OBJ_";
    private static final Pattern VALID_NAME = Pattern.compile("[\\w-]+");
    private static final int ID_LENGTH = 22;

    /** An object's metadata and its modification time. */
    record Entry(ObjectInfo object, Instant modified) {}

    private final CliSession session;
    private final NatsGoClient natsGo;
    private final String name;
    private final String stream;

    private ObjectBucket(CliSession session, NatsGoClient natsGo, String name) {
        this.session = session;
        this.natsGo = natsGo;
        this.name = name;
        this.stream = streamName(name);
    }

    static ObjectBucket open(CliSession session, String name) throws CommandException {
        session.connection();
        checkName(name);
        NatsGoClient natsGo = new NatsGoClient(session, new JsmClient(session));
        if (natsGo.findStreamInfo(streamName(name)).isEmpty()) {
            throw CommandException.of(KvBucket.BUCKET_NOT_FOUND);
        }
        return new ObjectBucket(session, natsGo, name);
    }

    static void checkName(String store) throws CommandException {
        if (!VALID_NAME.matcher(store).matches()) {
            throw CommandException.of("nats: invalid object-store name");
        }
    }

    static String streamName(String store) {
        return STREAM_PREFIX + store;
    }

    /** Returns whether the stream name is that of an object store. */
    static boolean isBucket(String stream) {
        return stream.startsWith(STREAM_PREFIX);
    }

    static String bucketNameOf(String stream) {
        return stream.substring(STREAM_PREFIX.length());
    }

    static List<String> subjects(String store) {
        return List.of(chunkSubject(store, ">"), "$O." + store + ".M.>");
    }

    private static String chunkSubject(String store, String id) {
        return "$O." + store + ".C." + id;
    }

    private String metadataSubject(String object) {
        byte[] bytes = Payload.of(object).toBytes();
        return "$O." + name + ".M." + Base64.getUrlEncoder().encodeToString(bytes);
    }

    String name() {
        return name;
    }

    NatsGoClient natsGo() {
        return natsGo;
    }

    /** Requests the current information of the backing stream. */
    StreamInfo streamInfo() throws CommandException {
        return natsGo.streamInfo(stream);
    }

    // ---- reading

    /** Returns an object's metadata, even if the object is deleted; empty if it never existed. */
    Optional<Entry> find(String object) throws CommandException {
        Optional<ApiResponse.StoredMessage> message = natsGo.findMessageDirect(stream, 0, metadataSubject(object));
        return message.isEmpty()
                ? Optional.empty()
                : Optional.of(parseEntry(message.get().data(), message.get().time()));
    }

    /** Like {@link #find}, but fails if the object never existed. */
    ObjectInfo getIncludingDeleted(String object) throws CommandException {
        return find(object)
                .orElseThrow(() -> CommandException.of(OBJECT_NOT_FOUND))
                .object();
    }

    /** Returns an object's metadata. Fails if the object is missing or deleted. */
    Entry get(String object) throws CommandException {
        return find(object)
                .filter(entry -> !entry.object().deleted())
                .orElseThrow(() -> CommandException.of(OBJECT_NOT_FOUND));
    }

    private static Entry parseEntry(Payload data, Instant time) throws CommandException {
        try {
            return new Entry(ObjectInfo.read(data), time);
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /** Starts reading an object's chunks. */
    OrderedPushConsumer startReadingChunks(ObjectInfo object, Consumer<byte[]> onChunk) throws CommandException {
        OrderedPushConsumer.WatchOptions options =
                new OrderedPushConsumer.WatchOptions(stream, chunkSubject(name, object.id()), DeliverPolicy.ALL);
        return OrderedPushConsumer.start(
                session,
                natsGo,
                options,
                (message, delivery) -> onChunk.accept(message.payload().toBytes()));
    }

    /** Watches for object changes, starting with the stored metadata that {@code deliverPolicy} selects. */
    OrderedPushConsumer watch(DeliverPolicy deliverPolicy, Consumer<Entry> listener) throws CommandException {
        String metadataSubjects = "$O." + name + ".M.>";
        natsGo.findMessageDirect(stream, 0, metadataSubjects);
        return OrderedPushConsumer.start(
                session,
                natsGo,
                new OrderedPushConsumer.WatchOptions(stream, metadataSubjects, deliverPolicy),
                (message, delivery) -> {
                    try {
                        listener.accept(parseEntry(message.payload(), delivery.time()));
                    } catch (CommandException ignored) {
                        // nats.go skips metadata that it cannot parse.
                    }
                });
    }

    List<Entry> listAll() throws CommandException {
        List<Entry> entries = new ArrayList<>();
        watch(DeliverPolicy.LAST_PER_SUBJECT, entries::add).drainAndDelete();
        return entries;
    }

    // ---- writing

    /**
     * Stores an object, replacing any with the same name.
     *
     * @param template supplies the name, description, headers and chunk size
     */
    ObjectInfo put(ObjectInfo template, byte[] content) throws CommandException {
        Optional<Entry> existing = find(template.name());
        String id = session.uniqueId(ID_LENGTH);
        List<Payload> chunks = splitIntoChunks(content, (int) template.chunkSize());
        Optional<ApiError> error = Optional.empty();
        for (Payload chunk : chunks) {
            error = firstError(error, natsGo.publish(chunkSubject(name, id), Headers.NONE, chunk));
        }
        ObjectInfo stored = new ObjectInfo(
                name,
                template.name(),
                template.description(),
                template.headers(),
                template.chunkSize(),
                id,
                content.length,
                chunks.size(),
                "SHA-256=" + Base64.getUrlEncoder().encodeToString(sha256(content)),
                false);
        error = firstError(error, publishMetadata(stored));
        if (error.isPresent()) {
            natsGo.sendWithoutWaiting(
                    "STREAM.PURGE." + stream,
                    RequestWriter.write(new ApiRequest.StreamPurge(0, chunkSubject(name, id), 0)));
            throw CommandException.fromClientLibrary(error.get());
        }
        if (existing.isPresent() && !existing.get().object().deleted()) {
            natsGo.purge(stream, chunkSubject(name, existing.get().object().id()), 0);
        }
        return stored;
    }

    private static Optional<ApiError> firstError(Optional<ApiError> earlier, Optional<ApiError> next) {
        return earlier.isPresent() ? earlier : next;
    }

    private Optional<ApiError> publishMetadata(ObjectInfo object) throws CommandException {
        return natsGo.publish(metadataSubject(object.name()), Headers.of("Nats-Rollup", "sub"), object.write());
    }

    private static List<Payload> splitIntoChunks(byte[] content, int size) {
        List<Payload> chunks = new ArrayList<>();
        for (int from = 0; from < content.length; from += size) {
            chunks.add(Payload.of(Arrays.copyOfRange(content, from, Math.min(content.length, from + size))));
        }
        return chunks;
    }

    private static byte[] sha256(byte[] content) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(content);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JVM provides SHA-256", e);
        }
    }

    void delete(String object) throws CommandException {
        ObjectInfo stored = getIncludingDeleted(object);
        Optional<ApiError> error = publishMetadata(stored.asDeleted());
        if (error.isPresent()) {
            throw CommandException.fromClientLibrary(error.get());
        }
        natsGo.purge(stream, chunkSubject(name, stored.id()), 0);
    }
}
