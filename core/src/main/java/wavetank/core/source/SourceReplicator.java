package wavetank.core.source;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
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
 * Copies one origin into a stream as long as this server leads it (NATS {@code setupMirrorConsumer}, {@code setupSourceConsumer}). It goes on behind the
 * last message that the stream has of that origin, so that a new leader takes up where the old one was.
 */
public final class SourceReplicator {
    private static final String EXPECTED_HEADER_PREFIX = "Nats-Expected-";
    private static final String BATCH_HEADER_PREFIX = "Nats-Batch-";

    private static final String LAST_CONSUMER_HEADER = "Nats-Last-Consumer";

    /** Separates several filters in that header. */
    private static final String FILTER_SEPARATOR = "\f";

    /** From taking office to the first request [measured: 170 to 400 ms]. */
    private static final long START_DELAY = 150 * MILLISECOND;

    private static final int START_JITTER_MILLIS = 250;

    /** NATS {@code sourceHealthCheckInterval}: how often it looks, and how long an origin may be silent. */
    private static final long HEALTH_CHECK_INTERVAL = 10 * SECOND;

    private static final long HEARTBEAT_INTERVAL = SECOND;

    /** Nobody answers for a stream that is not there. */
    private static final long RESPONSE_TIMEOUT = 30 * SECOND;

    /** After each request in vain it waits so much longer [measured: asks after 0, 40 and 90 s]. */
    private static final long BACKOFF_STEP = 10 * SECOND;

    /** After a message that the stream did not take [measured]. */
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

    /** The last sequence of the origin that the stream has or passes over. */
    private long lastOriginSeq;

    private String deliverSubject = "";
    private String consumer = "";
    private int consumerServer = NO_SERVER;
    private long consumerSeq;
    private long lag;
    private long lastActivityAt = -1;
    private int failedAttempts;

    /** The question whether it keeps up that it has not answered yet, or empty. */
    private String flowControlReply = "";

    /** Whether the durable consumer waits for an acknowledgment. */
    private boolean ackPending;

    /** Whether it has once had all that its origin had. */
    private boolean caughtUp;

    private boolean stopped;

    /** Of the durable consumer for this copy, whoever leads it [measured: a new leader takes up the old one's]. */
    private final String durableName;

    public SourceReplicator(ServerContext env, StreamNode stream, StreamSource source, SourceChannel channel) {
        this.env = env;
        this.stream = stream;
        this.source = source;
        this.channel = channel;
        this.isMirror = source.equals(stream.config().mirror());
        this.mappings =
                source.subjectTransforms().stream().map(SubjectMapping::new).toList();
        this.durableName = consumerNamePrefix() + NameHash.of(stream.account() + " " + identity());
    }

    // ---- life

    public void start() {
        lastOriginSeq = isMirror ? stream.store().lastSeq() : findLastOriginSeq();
        long jitter = env.random()
                .below(
                        START_JITTER_MILLIS,
                        RandomStream.TICKER,
                        env.server(),
                        identity().hashCode(),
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

    /** A mirror does not tell its filter before it has asked. */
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

    // ---- asking

    private void requestConsumer() {
        if (stopped || isExternal()) {
            return;
        }
        releaseConsumer();
        long bits = env.random().bits(RandomStream.IDS, env.server(), identity().hashCode(), env.now());
        String id = NameHash.random(bits, ID_LENGTH);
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

    /** No other domain and no other account can be reached; nor is one's own by way of a prefix, even an empty one [measured]. */
    private boolean isExternal() {
        return source.external() != null;
    }

    private void retryAfter(long delay) {
        releaseConsumer();
        env.scheduler().schedule(delay, this::requestConsumer);
    }

    private void releaseConsumer() {
        if (consumerServer != NO_SERVER) {
            channel.send(consumerServer, new SourceMessage.ReleaseConsumer(consumer));
        }
        consumerServer = NO_SERVER;
        deliverSubject = "";
        flowControlReply = "";
        ackPending = false;
    }

    private ConsumerConfig directConsumerConfig(String name) {
        ConsumerConfig.Builder builder = ConsumerConfig.builder();
        builder.name = name;
        builder.deliverSubject = deliverSubject;
        builder.maxDeliver = 1;
        builder.ackWaitNanos = ACK_WAIT * NANOS_PER_MICRO;
        builder.flowControl = true;
        builder.idleHeartbeatNanos = HEARTBEAT_INTERVAL * NANOS_PER_MICRO;
        builder.inactiveThresholdNanos = HEALTH_CHECK_INTERVAL * NANOS_PER_MICRO;
        builder.direct = true;
        String metadataPrefix = isMirror ? "_nats.mirror." : "_nats.src.";
        builder.metadata = new TreeMap<>();
        builder.metadata.put(metadataPrefix + "acc", stream.account());
        builder.metadata.put(metadataPrefix + "stream", stream.name());
        List<String> filters =
                source.subjectTransforms().stream().map(SubjectTransform::src).toList();
        builder.filterSubject = filters.size() == 1 ? filters.get(0) : source.filterSubject();
        builder.filterSubjects = filters.size() > 1 ? filters : List.of();
        setStartPosition(builder);
        return builder.build();
    }

    /** Behind what it has copied; before the first message, where its configuration wants it to (NATS {@code trySetupSourceConsumer}). */
    private void setStartPosition(ConsumerConfig.Builder builder) {
        if (lastOriginSeq > 0 || source.startSeq() > 0) {
            builder.deliverPolicy = DeliverPolicy.BY_START_SEQUENCE;
            builder.optStartSeq = lastOriginSeq > 0 ? lastOriginSeq + 1 : source.startSeq();
            return;
        }
        Instant since = startTime();
        if (!since.equals(ApiTime.ZERO)) {
            builder.deliverPolicy = DeliverPolicy.BY_START_TIME;
            builder.optStartTime = since;
        }
    }

    /**
     * A stream that lacks its first message may have let go of what it had of this source. So as not to copy that again it takes nothing older than its
     * own last message, even if it never had any; nor does one that has a start time. {@link ApiTime#ZERO}: takes everything.
     */
    private Instant startTime() {
        Instant configured = source.startTime();
        long last = stream.store().lastTimeMicros();
        boolean startsAtBeginning =
                configured.equals(ApiTime.ZERO) && stream.store().firstSeq() <= 1;
        if (isMirror || startsAtBeginning || last == StreamStore.NO_TIME) {
            return configured;
        }
        Instant since = env.clock().instant(last);
        return configured.isBefore(since) ? since : configured;
    }

    private String consumerNamePrefix() {
        return isMirror ? "JS_MIRROR_" : "JS_SRC_";
    }

    /** Where messages go when they are acknowledged, the copy must have them first [measured]. */
    private ConsumerConfig durableConsumerConfig() {
        ConsumerConfig.Builder builder = directConsumerConfig(durableName).toBuilder();
        builder.durableName = builder.name;
        builder.ackPolicy = AckPolicy.FLOW_CONTROL;
        builder.maxDeliver = -1;
        builder.ackWaitNanos = 0;
        builder.inactiveThresholdNanos = 0;
        builder.direct = false;
        builder.sourcing = true;
        return builder.build();
    }

    private boolean isDurable() {
        return consumer.equals(durableName);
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

    // ---- what comes

    /** Whether that consumer delivers to it. */
    public boolean hasDeliverSubject(String subject) {
        return deliverSubject.equals(subject);
    }

    public void onConsumerCreated(int server, SourceMessage.ConsumerCreated created) {
        consumerServer = server;
        consumer = created.consumer();
        consumerSeq = 0;
        lastActivityAt = env.now();
        failedAttempts = 0;
        if (isMirror && stream.store().lastSeq() == 0) {
            stream.skipTo(created.startAfterSeq());
        }
        if (isDurable()) {
            channel.send(
                    consumerServer,
                    new SourceMessage.Subscribe(consumer, deliverSubject, lastOriginSeq > 0 ? lastOriginSeq + 1 : 0));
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
        String stalled = delivery.headers().get("Nats-Consumer-Stalled");
        flowControlReply = delivery.reply().isEmpty() ? stalled : delivery.reply();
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

    /** The stream has stored something: has it kept up? */
    public void onStored() {
        caughtUp |= consumerSeq > 0 && lag == 0 && stream.hasAppliedAllProposals();
        if ((ackPending || !flowControlReply.isEmpty()) && stream.hasAppliedAllProposals()) {
            channel.send(
                    consumerServer,
                    new SourceMessage.FlowControlResponse(
                            consumer, flowControlReply, ackPending ? lastOriginSeq : 0, consumerSeq));
            flowControlReply = "";
            ackPending = false;
        }
    }

    private void onMessage(Delivery delivery) {
        if (delivery.consumerSeq() != consumerSeq + 1) {
            boolean isStale = consumerSeq == 0 && isDurable();
            if (!isStale) {
                requestConsumer();
            }
            return;
        }
        consumerSeq++;
        String[] ackTokens = delivery.reply().split("\\.");
        lag = Math.max(0, Long.parseLong(ackTokens[ackTokens.length - 1]) - 1);
        if (isDurable() && delivery.streamSeq() <= lastOriginSeq) {
            return; // it waits for the acknowledgment only
        }
        if (isMirror ? !storeMirrored(delivery, ackTokens[ackTokens.length - 2]) : !storeSourced(delivery)) {
            retryAfter(RETRY_AFTER_REJECTION);
            return;
        }
        lastOriginSeq = delivery.streamSeq();
    }

    /** {@code time}: when the origin stored it, ns since 1970. */
    private boolean storeMirrored(Delivery delivery, String time) {
        return stream.appendMirrored(new StoredMessage(
                delivery.streamSeq(),
                map(delivery.subject()),
                new Headers(retainedHeaders(delivery)),
                delivery.payload(),
                env.clock().micros(Instant.ofEpochSecond(0, Long.parseLong(time)))));
    }

    private boolean storeSourced(Delivery delivery) {
        ApiError error = stream.appendSourced(
                new PublishRequest(map(delivery.subject()), sourcedHeaders(delivery), delivery.payload(), Inbox.NONE));
        return error == null;
    }

    /** What publishers expected of the origin, and which batch it came in, is left out. */
    private static List<Headers.Header> retainedHeaders(Delivery delivery) {
        return delivery.headers().fields().stream()
                .filter(field -> !field.name().startsWith(EXPECTED_HEADER_PREFIX)
                        && !field.name().startsWith(BATCH_HEADER_PREFIX))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private String map(String subject) {
        for (int i = 0; i < mappings.size(); i++) {
            if (Subjects.matches(source.subjectTransforms().get(i).src(), subject)) {
                return mappings.get(i).map(subject);
            }
        }
        return subject;
    }

    // ---- where a sourced message comes from

    /** Where the origin had the message from is left out, too. */
    private Headers sourcedHeaders(Delivery delivery) {
        List<Headers.Header> retained = retainedHeaders(delivery);
        retained.removeIf(field -> field.name().equals(PublishRequest.STREAM_SOURCE_HEADER));
        String sourceHeader =
                source.name() + " " + delivery.streamSeq() + " " + filterLabel() + " " + delivery.subject();
        return new Headers(retained).with(PublishRequest.STREAM_SOURCE_HEADER, sourceHeader);
    }

    /** No other copier of the account has the same. */
    private String identity() {
        return stream.name() + " " + source.name() + " " + filterLabel();
    }

    /** Tells sources of one origin apart: their filters, and what becomes of these subjects. */
    private String filterLabel() {
        if (source.subjectTransforms().isEmpty()) {
            return (source.filterSubject().isEmpty() ? ">" : source.filterSubject()) + " >";
        }
        List<String> from = new ArrayList<>();
        List<String> to = new ArrayList<>();
        for (SubjectTransform transform : source.subjectTransforms()) {
            from.add(transform.src().isEmpty() ? ">" : transform.src());
            to.add(transform.dest().isEmpty() ? ">" : transform.dest());
        }
        return String.join(FILTER_SEPARATOR, from) + " " + String.join(FILTER_SEPARATOR, to);
    }

    /** The last sequence of this source among the stream's messages, or 0 (NATS {@code startingSequenceForSources}). */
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
