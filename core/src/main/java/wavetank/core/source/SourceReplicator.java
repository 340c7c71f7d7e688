package wavetank.core.source;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.subject.SubjectMapping;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.NameHash;
import wavetank.core.kernel.RandomStream;
import wavetank.core.stream.PublishRequest;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Copies messages from one origin stream into a mirror or sourcing stream while this server is the leader of the latter
 * (NATS {@code setupMirrorConsumer}, {@code setupSourceConsumer}). It starts after the last stored message from the
 * origin, so a new leader resumes where the previous one stopped.
 */
public final class SourceReplicator {
    private static final String EXPECTED_HEADER_PREFIX = "Nats-Expected-";
    private static final String BATCH_HEADER_PREFIX = "Nats-Batch-";

    private static final String LAST_CONSUMER_HEADER = "Nats-Last-Consumer";

    /** Separator between multiple filters in the {@code Nats-Stream-Source} header. */
    private static final String FILTER_SEPARATOR = "\f";

    /**
     * Minimum delay between becoming the leader and first requesting a consumer (measured on nats-server: 170 to 400
     * ms).
     */
    private static final long START_DELAY = 150 * MILLISECOND;

    private static final int START_JITTER_MILLIS = 250;

    /**
     * Interval of the health check, and the longest time allowed without a message or heartbeat from the origin (NATS
     * {@code sourceHealthCheckInterval}).
     */
    private static final long HEALTH_CHECK_INTERVAL = 10 * SECOND;

    private static final long HEARTBEAT_INTERVAL = SECOND;

    /** Timeout of a create request. A request for a missing stream gets no response. */
    private static final long RESPONSE_TIMEOUT = 30 * SECOND;

    /**
     * Increase of the retry delay with each request that times out (measured on nats-server: requests at 0, 40 and 90
     * s).
     */
    private static final long BACKOFF_STEP = 10 * SECOND;

    /** Delay before retrying after the stream rejects a message (measured on nats-server). */
    private static final long RETRY_AFTER_REJECTION = 2 * SECOND;

    private static final long ACK_WAIT = 22 * 3_600 * SECOND;
    private static final int ID_LENGTH = 8;
    private static final int NO_SERVER = -1;

    private final ServerContext env;
    private final StreamNode stream;
    private final StreamSource source;
    private final SourceChannel channel;
    private final boolean isMirror;
    private final List<SubjectMapping> mappings;

    /** The last origin sequence that was stored or skipped. */
    private long lastOriginSeq;

    private String deliverSubject = "";
    private String consumerName = "";
    private int consumerServer = NO_SERVER;
    private long consumerSeq;
    private long lag;
    private long lastActivityAt = -1;
    private int failedAttempts;

    /** Reply subject of the outstanding flow control request, or empty. */
    private String flowControlReply = "";

    /** Whether the durable consumer is waiting for an acknowledgment. */
    private boolean ackPending;

    /** Whether the stream has caught up with the origin at least once. */
    private boolean caughtUp;

    private boolean stopped;

    /**
     * Name of the durable consumer. It is the same on every server, so that a new leader reuses its predecessor's
     * consumer, as in nats-server.
     */
    private final String durableName;

    public SourceReplicator(ServerContext env, StreamNode stream, StreamSource source, SourceChannel channel) {
        this.env = env;
        this.stream = stream;
        this.source = source;
        this.channel = channel;
        this.isMirror = source.equals(stream.config().mirror());
        this.mappings =
                source.subjectTransforms().stream().map(SubjectMapping::new).toList();
        this.durableName = consumerNamePrefix() + NameHash.of(stream.account() + " " + replicatorKey());
    }

    // ---- lifecycle

    public void start() {
        lastOriginSeq = isMirror ? stream.store().lastSeq() : findLastOriginSeq();
        long jitter = env.random()
                .below(
                        START_JITTER_MILLIS,
                        RandomStream.TIMER_JITTER,
                        env.server(),
                        replicatorKey().hashCode(),
                        env.now());
        env.scheduler().schedule(START_DELAY + jitter * MILLISECOND, this::requestConsumer);
        env.scheduler().schedule(HEALTH_CHECK_INTERVAL, this::checkHealth);
    }

    public void stop() {
        stopped = true;
        releaseConsumer();
    }

    public StreamSource source() {
        return source;
    }

    public boolean hasCaughtUp() {
        return caughtUp;
    }

    /** Returns the status for stream info. A mirror reports its filter only after it has requested a consumer. */
    public StreamSourceInfo info() {
        return new StreamSourceInfo(
                source.name(),
                source.external(),
                lag,
                lastActivityAt < 0 ? -1 : (env.now() - lastActivityAt) * NANOS_PER_MICRO,
                deliverSubject.isEmpty() || !channel.isStreamMissing(source.name()) ? null : ApiErrors.STREAM_NOT_FOUND,
                isMirror && deliverSubject.isEmpty() ? "" : source.filterSubject(),
                source.subjectTransforms());
    }

    // ---- consumer setup

    private void requestConsumer() {
        if (stopped || isExternal()) {
            return;
        }
        releaseConsumer();
        long bits = env.random()
                .bits(RandomStream.IDS, env.server(), replicatorKey().hashCode(), env.now());
        String id = NameHash.fromRandomBits(bits, ID_LENGTH);
        String requestedSubject = (isMirror ? "$JS.M." : "$JS.S.") + id;
        deliverSubject = requestedSubject;
        channel.sendToAll(new SourceMessage.CreateConsumer(
                stream.name(), directConsumerConfig(consumerNamePrefix() + id), durableConsumerConfig()));
        env.scheduler().schedule(RESPONSE_TIMEOUT, () -> {
            if (deliverSubject.equals(requestedSubject) && consumerServer == NO_SERVER) {
                retryAfter(++failedAttempts * BACKOFF_STEP);
            }
        });
    }

    /**
     * Returns whether the source has an {@code external} block. Such a source never receives messages: other domains
     * and accounts are not simulated, and on nats-server it does not resolve to the local account even if its API
     * prefix is empty.
     */
    private boolean isExternal() {
        return source.external() != null;
    }

    private void retryAfter(long delay) {
        releaseConsumer();
        env.scheduler().schedule(delay, this::requestConsumer);
    }

    private void releaseConsumer() {
        if (consumerServer != NO_SERVER) {
            channel.send(consumerServer, new SourceMessage.ReleaseConsumer(consumerName));
        }
        consumerServer = NO_SERVER;
        deliverSubject = "";
        flowControlReply = "";
        ackPending = false;
    }

    private ConsumerConfig directConsumerConfig(String name) {
        String metadataPrefix = isMirror ? "_nats.mirror." : "_nats.src.";
        SortedMap<String, String> metadata = new TreeMap<>();
        metadata.put(metadataPrefix + "acc", stream.account());
        metadata.put(metadataPrefix + "stream", stream.name());
        List<String> filters =
                source.subjectTransforms().stream().map(SubjectTransform::src).toList();
        ConsumerConfigBuilder builder = ConsumerConfig.builder()
                .name(name)
                .deliverSubject(deliverSubject)
                .maxDeliver(1)
                .ackWaitNanos(ACK_WAIT * NANOS_PER_MICRO)
                .flowControl(true)
                .idleHeartbeatNanos(HEARTBEAT_INTERVAL * NANOS_PER_MICRO)
                .inactiveThresholdNanos(HEALTH_CHECK_INTERVAL * NANOS_PER_MICRO)
                .direct(true)
                .metadata(metadata)
                .filterSubject(filters.size() == 1 ? filters.get(0) : source.filterSubject())
                .filterSubjects(filters.size() > 1 ? filters : List.of());
        setStartPosition(builder);
        return builder.build();
    }

    /**
     * Starts after the last replicated message or, if there is none, at the configured position (NATS
     * {@code trySetupSourceConsumer}).
     */
    private void setStartPosition(ConsumerConfigBuilder builder) {
        if (lastOriginSeq > 0 || source.startSeq() > 0) {
            builder.deliverPolicy(DeliverPolicy.BY_START_SEQUENCE);
            builder.optStartSeq(lastOriginSeq > 0 ? lastOriginSeq + 1 : source.startSeq());
            return;
        }
        Instant startTime = startTime();
        if (!startTime.equals(ApiTime.ZERO)) {
            builder.deliverPolicy(DeliverPolicy.BY_START_TIME);
            builder.optStartTime(startTime);
        }
    }

    /**
     * Returns the start time, or {@link ApiTime#ZERO} to start at the beginning. If a sourcing stream no longer has its
     * first message, it may have sourced messages from this origin and then deleted them. To avoid sourcing them again,
     * it starts no earlier than the time of its own last message. The same lower bound applies to a source with a
     * configured start time.
     */
    private Instant startTime() {
        Instant configuredStartTime = source.startTime();
        long lastTimeMicros = stream.store().lastTimeMicros();
        boolean startsAtBeginning =
                configuredStartTime.equals(ApiTime.ZERO) && stream.store().firstSeq() <= 1;
        if (isMirror || startsAtBeginning || lastTimeMicros == StreamStore.NO_TIME) {
            return configuredStartTime;
        }
        Instant lastMessageTime = env.clock().instant(lastTimeMicros);
        return configuredStartTime.isBefore(lastMessageTime) ? lastMessageTime : configuredStartTime;
    }

    private String consumerNamePrefix() {
        return isMirror ? "JS_MIRROR_" : "JS_SRC_";
    }

    /**
     * Returns the consumer configuration for an origin with interest or work-queue retention. Messages are acknowledged
     * only after they are stored here, as on nats-server.
     */
    private ConsumerConfig durableConsumerConfig() {
        return directConsumerConfig(durableName).toBuilder()
                .durableName(durableName)
                .ackPolicy(AckPolicy.FLOW_CONTROL)
                .maxDeliver(-1)
                .ackWaitNanos(0)
                .inactiveThresholdNanos(0)
                .direct(false)
                .sourcing(true)
                .build();
    }

    private boolean isDurable() {
        return consumerName.equals(durableName);
    }

    private void checkHealth() {
        if (stopped) {
            return;
        }
        env.scheduler().schedule(HEALTH_CHECK_INTERVAL, this::checkHealth);
        if (consumerServer != NO_SERVER && env.now() - lastActivityAt > HEALTH_CHECK_INTERVAL) {
            requestConsumer();
        }
    }

    // ---- deliveries

    /** Returns whether the subject is the deliver subject of the current consumer. */
    public boolean hasDeliverSubject(String subject) {
        return deliverSubject.equals(subject);
    }

    public void onConsumerCreated(int server, SourceMessage.ConsumerCreated created) {
        consumerServer = server;
        consumerName = created.consumer();
        consumerSeq = 0;
        lastActivityAt = env.now();
        failedAttempts = 0;
        if (isMirror && stream.store().lastSeq() == 0) {
            stream.skipTo(created.startAfterSeq());
        }
        if (isDurable()) {
            channel.send(
                    consumerServer,
                    new SourceMessage.Subscribe(
                            consumerName, deliverSubject, lastOriginSeq > 0 ? lastOriginSeq + 1 : 0));
        } else {
            lastOriginSeq = Math.max(lastOriginSeq, created.startAfterSeq());
        }
    }

    public void onDelivery(Delivery delivery) {
        lastActivityAt = env.now();
        if (!delivery.isStatus()) {
            onMessage(delivery);
            return;
        }
        String stalledReplySubject = delivery.headers().get("Nats-Consumer-Stalled");
        flowControlReply = delivery.reply().isEmpty() ? stalledReplySubject : delivery.reply();
        ackPending = consumerSeq > 0 && isDurable();
        if (ackPending
                && !delivery.headers().get(LAST_CONSUMER_HEADER).isEmpty()
                && !delivery.headers().get(LAST_CONSUMER_HEADER).equals("" + consumerSeq)) {
            requestConsumer();
            return;
        }
        caughtUp |= flowControlReply.isEmpty() && lag == 0 && stream.hasAppliedAllProposals();
        onStored();
    }

    /** Responds to an outstanding flow control request once all proposed messages are stored. */
    public void onStored() {
        caughtUp |= consumerSeq > 0 && lag == 0 && stream.hasAppliedAllProposals();
        if ((ackPending || !flowControlReply.isEmpty()) && stream.hasAppliedAllProposals()) {
            channel.send(
                    consumerServer,
                    new SourceMessage.FlowControlResponse(
                            consumerName, flowControlReply, ackPending ? lastOriginSeq : 0, consumerSeq));
            flowControlReply = "";
            ackPending = false;
        }
    }

    private void onMessage(Delivery delivery) {
        if (delivery.consumerSeq() != consumerSeq + 1) {
            boolean isFromEarlierSubscription = consumerSeq == 0 && isDurable();
            if (!isFromEarlierSubscription) {
                requestConsumer();
            }
            return;
        }
        consumerSeq++;
        String[] ackTokens = delivery.reply().split("\\.");
        lag = Math.max(0, Long.parseLong(ackTokens[ackTokens.length - 1]) - 1);
        if (isDurable() && delivery.streamSeq() <= lastOriginSeq) {
            return; // already stored; only its acknowledgment is outstanding
        }
        if (isMirror ? !storeMirrored(delivery, ackTokens[ackTokens.length - 2]) : !storeSourced(delivery)) {
            retryAfter(RETRY_AFTER_REJECTION);
            return;
        }
        lastOriginSeq = delivery.streamSeq();
    }

    /**
     * Stores a mirrored message, and returns whether the stream accepted it.
     *
     * @param time the origin's timestamp in Unix nanoseconds
     */
    private boolean storeMirrored(Delivery delivery, String time) {
        return stream.appendMirrored(new StoredMessage(
                delivery.streamSeq(),
                transformSubject(delivery.subject()),
                new Headers(retainedHeaders(delivery)),
                delivery.payload(),
                env.clock().micros(Instant.ofEpochSecond(0, Long.parseLong(time)))));
    }

    private boolean storeSourced(Delivery delivery) {
        return stream.appendSourced(new PublishRequest(
                transformSubject(delivery.subject()), sourcedHeaders(delivery), delivery.payload(), Inbox.NONE));
    }

    /**
     * Returns the headers without {@code Nats-Expected-*} and {@code Nats-Batch-*}, which applied only to the origin.
     */
    private static List<Headers.Header> retainedHeaders(Delivery delivery) {
        return delivery.headers().fields().stream()
                .filter(field -> !field.name().startsWith(EXPECTED_HEADER_PREFIX)
                        && !field.name().startsWith(BATCH_HEADER_PREFIX))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private String transformSubject(String subject) {
        for (int i = 0; i < mappings.size(); i++) {
            if (Subjects.matches(source.subjectTransforms().get(i).src(), subject)) {
                return mappings.get(i).map(subject);
            }
        }
        return subject;
    }

    // ---- the Nats-Stream-Source header

    /** Returns the retained headers with a new source header, which replaces any that the origin had. */
    private Headers sourcedHeaders(Delivery delivery) {
        List<Headers.Header> retained = retainedHeaders(delivery);
        retained.removeIf(field -> field.name().equals(PublishRequest.STREAM_SOURCE_HEADER));
        String sourceHeader =
                source.name() + " " + delivery.streamSeq() + " " + filterLabel() + " " + delivery.subject();
        return new Headers(retained).with(PublishRequest.STREAM_SOURCE_HEADER, sourceHeader);
    }

    /** Returns a key that is unique among the account's replicators. */
    private String replicatorKey() {
        return stream.name() + " " + source.name() + " " + filterLabel();
    }

    /** Returns the filters and transforms, which distinguish several sources with the same origin. */
    private String filterLabel() {
        if (source.subjectTransforms().isEmpty()) {
            return (source.filterSubject().isEmpty() ? ">" : source.filterSubject()) + " >";
        }
        List<String> sourceSubjects = new ArrayList<>();
        List<String> destinationSubjects = new ArrayList<>();
        for (SubjectTransform transform : source.subjectTransforms()) {
            sourceSubjects.add(transform.src().isEmpty() ? ">" : transform.src());
            destinationSubjects.add(transform.dest().isEmpty() ? ">" : transform.dest());
        }
        return String.join(FILTER_SEPARATOR, sourceSubjects) + " " + String.join(FILTER_SEPARATOR, destinationSubjects);
    }

    /**
     * Returns the origin sequence of the last stored message from this source, or 0 (NATS
     * {@code startingSequenceForSources}).
     */
    private long findLastOriginSeq() {
        for (long seq = stream.store().lastSeq();
                seq >= Math.max(1, stream.store().firstSeq());
                seq--) {
            @Nullable StoredMessage message = stream.store().get(seq);
            String sourceHeader = message == null ? "" : message.headers().get(PublishRequest.STREAM_SOURCE_HEADER);
            String[] parts = sourceHeader.split(" ");
            if (parts.length == 5
                    && parts[0].equals(source.name())
                    && filterLabel().equals(parts[2] + " " + parts[3])) {
                return Long.parseLong(parts[1]);
            }
        }
        return 0;
    }
}
