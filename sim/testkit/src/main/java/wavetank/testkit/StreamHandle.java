package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;

/**
 * A live reference to a stream, from {@link Cluster#addStream} or {@link Cluster#stream}. To add messages, use
 * {@link Cluster#publish}.
 *
 * <p>{@link #info()}, {@link #messages()} and the other views read the servers' state directly: they take no virtual time
 * and work during a partition. Each method that changes the stream sends one API request, waits up to 5 s of virtual
 * time for the response, and throws a {@link JetStreamException} if it fails.
 */
public final class StreamHandle extends GroupHandle {
    private final String account;
    private final String name;

    /** The name by which actions refer to the stream. */
    private final String reference;

    StreamHandle(ClusterDriver driver, String account, String name) {
        super(driver, new GroupRef.Stream(driver.inspector().reference(account, name)));
        this.account = account;
        this.name = name;
        this.reference = group().text();
    }

    /** {@return the name of the stream} */
    public String name() {
        return name;
    }

    /** {@return the account that owns the stream} */
    public String account() {
        return account;
    }

    /** {@return whether the stream exists} It does not after a deletion. */
    public boolean exists() {
        return driver().catalog().streams(account).contains(name);
    }

    /**
     * Returns what {@code STREAM.INFO} reports: {@code config()}, {@code state()} with {@code messages()},
     * {@code bytes()}, {@code firstSeq()} and {@code lastSeq()}, and {@code cluster()}. Without a leader, it comes from
     * a running replica, which may be behind.
     *
     * @return the info
     * @throws ApiErrorException with error code 10059 if the stream does not exist, or 10118 if no replica is running
     */
    public StreamInfo info() {
        return inspectReplica(server -> server.streamInfo(account, name)).orElseThrow(this::unavailable);
    }

    /**
     * {@return the current configuration, with the server's defaults applied}
     *
     * @throws ApiErrorException if the stream does not exist or no server is running
     */
    public StreamConfig config() {
        return driver().inspector().stream(reference)
                .orElseThrow(this::unavailable)
                .config();
    }

    /**
     * Returns the stored messages in sequence order. They come from the leader or, without one, from a running replica,
     * which may be behind.
     *
     * @return an immutable copy
     * @throws ApiErrorException as {@link #info()} does
     */
    public List<StreamMessage> messages() {
        return copyMessages(store());
    }

    /**
     * Returns the messages that one replica stores, in sequence order.
     *
     * @param server one of the {@link #peers()}
     * @return an immutable copy
     * @throws IllegalArgumentException if the server is not a peer
     * @throws IllegalStateException if the server is stopped or paused, or has not created its replica yet
     */
    public List<StreamMessage> messagesOn(String server) {
        ServerInspector inspector =
                driver().catalog().server(requirePeer(server)).inspectorOrNull();
        StreamNode replica = inspector == null ? null : inspector.stream(account, name);
        if (replica == null) {
            throw new IllegalStateException(server + " runs no replica of " + this + " " + driver().position());
        }
        return copyMessages(replica.store());
    }

    /**
     * Returns one of the {@link #messages()}.
     *
     * @param sequence the stream sequence, as in {@link PublishAck#sequence()}
     * @return the message, or empty if none is stored at this sequence
     * @throws ApiErrorException as {@link #info()} does
     */
    public Optional<StreamMessage> message(long sequence) {
        Arguments.requireAtLeast(sequence, 1, "sequence");
        return Optional.ofNullable(store().get(sequence)).map(StreamHandle::copy);
    }

    private StreamStore store() {
        return inspectReplica(server -> server.stream(account, name))
                .orElseThrow(this::unavailable)
                .store();
    }

    private static List<StreamMessage> copyMessages(StreamStore store) {
        List<StreamMessage> messages = new ArrayList<>();
        for (StoredMessage message = store.next(store.firstSeq(), List.of());
                message != null;
                message = store.next(message.seq() + 1, List.of())) {
            messages.add(copy(message));
        }
        return List.copyOf(messages);
    }

    private static StreamMessage copy(StoredMessage message) {
        return new StreamMessage(message.seq(), message.subject(), message.headers(), message.payload());
    }

    private ApiErrorException unavailable() {
        return unavailable(exists(), ApiErrors.STREAM_OFFLINE, ApiErrors.STREAM_NOT_FOUND);
    }

    /**
     * Replaces the configuration. Start from the current one:
     *
     * <pre>{@code
     * orders.update(orders.config().toBuilder().maxMsgs(1_000).build());
     * }</pre>
     *
     * @param config the whole new configuration, with the stream's name
     * @throws IllegalArgumentException if the name differs, or as {@link Cluster#addStream(StreamConfig)} does
     */
    public void update(StreamConfig config) {
        driver().catalog().requireValid(config);
        if (!config.name().equals(name)) {
            throw new IllegalArgumentException(
                    "config must have the stream's name '" + name + "', but has '" + config.name() + "'");
        }
        driver().perform(new ClientAction.UpdateStream(account, config));
    }

    /**
     * Changes the replica count. It returns when the change is accepted, so that a test can inject faults while new
     * replicas catch up. To wait for them, run until {@code status().isCurrent()}.
     *
     * @param replicas from 1 to 5, and at most the size of the cluster
     * @throws IllegalArgumentException if the count is impossible
     */
    public void scale(int replicas) {
        Optional<StreamAssignment> stream = driver().inspector().stream(reference);
        driver().catalog()
                .requireReplicas(
                        replicas, stream.map(s -> s.config().placement()).orElse(null));
        if (stream.isEmpty()) {
            throw unavailable();
        }
        driver().perform(new ClientAction.ScaleStream(reference, replicas));
    }

    /**
     * Starts to move the stream and its consumers by changing the placement in its configuration, as
     * {@code nats stream edit --cluster --tag} does. To wait for the end of the move, run until {@link #isMoving()} is
     * false.
     *
     * @param cluster the name of the destination cluster, or an empty string for any cluster
     * @param tags tags that every new server must have; a tag that starts with {@code !} must be absent
     * @throws IllegalArgumentException if the cluster or a tag is unknown, or the cluster is too small
     */
    public void moveTo(String cluster, String... tags) {
        Placement placement = new Placement(requireNonNull(cluster, "cluster"), Arguments.listOf(tags, "tags"), "");
        update(config().toBuilder().placement(placement).build());
    }

    /**
     * Starts to move one replica to a server that the meta leader chooses ({@code $JS.API.ACCOUNT.STREAM.MOVE}). Unlike
     * with {@link #removePeer}, the old replica stays until the new one has caught up.
     *
     * @param server one of the {@link #peers()}
     * @throws IllegalArgumentException if the server is not a peer
     * @throws IllegalStateException if the only server is standalone
     */
    public void moveFrom(String server) {
        requirePeer(server);
        driver().catalog().requireClustered("move " + this);
        driver().perform(new ClientAction.MoveStream(reference, Optional.of(server), Optional.empty(), List.of()));
    }

    /** {@return whether a move is in progress, so that the stream has more {@link #peers()} than replicas} */
    public boolean isMoving() {
        return driver().inspector().isMoving(reference);
    }

    /**
     * Removes a server from the stream's peers, as {@code nats stream cluster peer-remove} does. It returns when the meta
     * leader has assigned a replacement, which then catches up. To remove a server from the whole cluster, use
     * {@link Cluster#removeServer}.
     *
     * @param server one of the {@link #peers()}
     * @throws IllegalArgumentException if the server is not a peer
     * @throws ApiErrorException with error code 10075 if no server can replace it; as in NATS, the peer may be removed
     *     nevertheless
     */
    public void removePeer(String server) {
        driver().perform(new ClientAction.RemovePeer(reference, new ServerSelector.Server(requirePeer(server))));
    }

    /** Removes all messages. They do not count as lost. */
    public void purge() {
        driver().perform(new ClientAction.PurgeStream(reference, "", 0));
    }

    /**
     * Removes the messages on some subjects. They do not count as lost.
     *
     * @param filter a subject, which may contain wildcards; {@code >} matches all
     * @param keep the number of most recent matching messages to keep
     */
    public void purge(String filter, long keep) {
        Arguments.requireAtLeast(keep, 0, "keep");
        driver().perform(new ClientAction.PurgeStream(reference, Arguments.requireWord(filter, "filter"), keep));
    }

    /**
     * Removes one message. It does not count as lost.
     *
     * @param sequence its stream sequence
     */
    public void deleteMessage(long sequence) {
        Arguments.requireAtLeast(sequence, 1, "sequence");
        driver().perform(new ClientAction.DeleteMessage(reference, sequence));
    }

    /** Deletes the stream with its messages and consumers. */
    public void delete() {
        driver().perform(new ClientAction.DeleteStream(reference));
        driver().catalog().onStreamDeleted(account, name);
    }

    /**
     * Creates a durable pull consumer that delivers all messages, needs an acknowledgment for each, and has as many
     * replicas as the stream.
     *
     * @param name the name of the consumer
     * @return the consumer, which has a leader
     */
    public ConsumerHandle addConsumer(String name) {
        return addConsumer(ConsumerConfig.builder(requireNonNull(name, "name")).build());
    }

    /**
     * Creates a consumer and waits up to 30 s of virtual time for its leader.
     *
     * <pre>{@code
     * ConsumerHandle worker = orders.addConsumer(ConsumerConfig.builder("WORKER")  // durable, explicit acks
     *         .filterSubject("orders.new")
     *         .ackWaitNanos(Duration.ofSeconds(10).toNanos())
     *         .maxDeliver(5)
     *         .maxAckPending(100)
     *         .build());
     * }</pre>
     *
     * @param config the configuration, which must have a name; the server applies its defaults to values left at 0
     * @return the consumer, which has a leader
     * @throws IllegalArgumentException if the name is invalid, or the consumer has more replicas than the stream
     */
    public ConsumerHandle addConsumer(ConsumerConfig config) {
        requireValid(config);
        driver().perform(new ClientAction.AddConsumer(reference, config));
        driver().catalog().onConsumerAdded(account, name, config.effectiveName());
        return new ConsumerHandle(this, config.effectiveName());
    }

    void requireValid(ConsumerConfig config) {
        ClusterCatalog.requireAssetName(requireNonNull(config, "config").effectiveName(), "consumer");
        int max = driver().inspector().stream(reference)
                .map(stream -> stream.config().numReplicas())
                .orElse(ClusterTopology.MAX_REPLICAS);
        if (config.numReplicas() < 0 || config.numReplicas() > max) {
            throw new IllegalArgumentException("replicas of a consumer of " + this + " must be between 1 and " + max
                    + ", or 0 for as many as the stream has, but is " + config.numReplicas());
        }
    }

    /**
     * Returns an existing consumer.
     *
     * @param name the name of the consumer
     * @return the consumer
     * @throws IllegalArgumentException if the stream has no such consumer
     */
    public ConsumerHandle consumer(String name) {
        return new ConsumerHandle(this, Arguments.requireKnown(name, consumerNames(), "consumer"));
    }

    /** {@return the stream's consumers, ordered by name} */
    public List<ConsumerHandle> consumers() {
        return consumerNames().stream()
                .map(consumer -> new ConsumerHandle(this, consumer))
                .toList();
    }

    List<String> consumerNames() {
        return driver().catalog().consumers(account, name);
    }
}
