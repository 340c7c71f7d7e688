package wavetank.sim.harness.invariant;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.subject.SubjectMapping;
import wavetank.core.api.subject.Subjects;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.model.GroupRef;

/**
 * Checks the progress invariant (L3) at the end of a run: every stream acknowledges a new message, and every consumer
 * delivers that message or an older one.
 *
 * <p>The check skips streams and consumers whose configuration prevents this, those on a server that is out of storage,
 * and those without a leader, which the "leader exists" invariant (L1) covers.
 */
public final class ProgressCheck {
    /** Time in µs within which every probe must succeed. */
    private static final long PROGRESS_TIMEOUT = 10 * SECOND;

    private static final long ACK_TIMEOUT = 5 * SECOND;
    private static final long RETRY_DELAY = 250 * MILLISECOND;
    private static final int UNAVAILABLE = 503;

    /**
     * NATS {@code JSStreamStoreFailedF}. A full stream that discards new messages returns it with status 503, the same
     * status as an unavailable stream.
     */
    private static final int STREAM_STORE_FAILED = 10077;

    /** A request that must succeed within the timeout. */
    private abstract static class Probe {
        final SimClient client;
        final String group;
        final String expected;
        boolean done;

        Probe(SimClient client, String group, String expected) {
            this.client = client;
            this.group = group;
            this.expected = expected;
        }

        abstract void start();

        /**
         * Retries halfway through the time limit, as a client would. The first published message may have been
         * delivered to a client in another cluster that had just disconnected, or may have been held by a leader that
         * then stepped down. In both cases it would be redelivered only after the consumer's ack wait has expired.
         */
        abstract void retry();
    }

    private final RunContext context;
    private final ViolationPolicy violationPolicy;

    /** Probe clients by account. */
    private final SortedMap<String, SimClient> clients = new TreeMap<>();

    public ProgressCheck(RunContext context, ViolationPolicy violationPolicy) {
        this.context = context;
        this.violationPolicy = violationPolicy;
    }

    public void check() {
        violationPolicy.beginProgressCheck();
        SimServer server = context.inspector()
                .leader(new GroupRef.Meta())
                .or(() -> context.cluster().firstReachable())
                .orElse(null);
        MetaState meta = context.inspector().assignments().orElse(null);
        if (server == null || meta == null) {
            return;
        }
        List<Probe> probes = new ArrayList<>();
        for (StreamAssignment stream : meta.streams()) {
            SimClient client = clients.computeIfAbsent(
                    stream.account(), account -> context.cluster().connect(server, account, "probe"));
            for (Probe probe : createProbes(meta, stream, client)) {
                probes.add(probe);
                probe.start();
            }
        }
        BooleanSupplier done = () -> probes.stream().allMatch(probe -> probe.done);
        if (!context.awaitChange(done, PROGRESS_TIMEOUT / 2)) {
            probes.forEach(Probe::retry);
            context.awaitChange(done, PROGRESS_TIMEOUT / 2);
        }
        for (Probe probe : probes) {
            if (!probe.done) {
                violationPolicy.jetStreamChecker().waiveHaltedReplicas();
                violationPolicy.report(Invariant.L3, probe.group, probe.expected + " within 10 s", "none");
            }
        }
    }

    /**
     * Creates the probes for a stream. Consumer probes come first, so that their pulls are waiting when the message is
     * published.
     */
    private List<Probe> createProbes(MetaState meta, StreamAssignment stream, SimClient client) {
        StreamNode leader = leader(stream);
        if (leader == null || leader.config().sealed() || leader.config().mirror() != null) {
            return List.of();
        }
        Map<String, List<Probe>> probesBySubject = new LinkedHashMap<>();
        firstMatchingSubject(stream.config(), stream.config().subjects())
                .ifPresent(subject -> probesBySubject.put(subject, new ArrayList<>()));
        List<Probe> probes = new ArrayList<>();
        for (ConsumerAssignment consumer : meta.consumers(stream.account(), stream.name())) {
            ConsumerNode node = leader(consumer);
            String subject = node == null ? null : subjectFor(node, stream.config());
            if (node != null
                    && subject != null
                    && canDeliver(node, leader.store().lastSeq())) {
                Probe deliveryProbe = new DeliveryProbe(client, consumer);
                probesBySubject.computeIfAbsent(subject, s -> new ArrayList<>()).add(deliveryProbe);
                probes.add(deliveryProbe);
            }
        }
        probesBySubject.forEach(
                (subject, deliveryProbes) -> probes.add(new PublishProbe(client, stream, subject, deliveryProbes)));
        return probes;
    }

    // ---- selecting streams and consumers

    /** Returns the stream's leader replica, or null if there is none or its server is out of storage. */
    private @Nullable StreamNode leader(StreamAssignment stream) {
        for (SimServer server : context.cluster().servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            StreamNode node = inspector == null ? null : inspector.stream(stream.account(), stream.name());
            if (inspector != null && node != null && node.isLeader()) {
                return inspector.isFull(node.config().storage()) ? null : node;
            }
        }
        return null;
    }

    private @Nullable ConsumerNode leader(ConsumerAssignment consumer) {
        for (SimServer server : context.cluster().servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            ConsumerNode node = inspector == null
                    ? null
                    : inspector.consumer(consumer.account(), consumer.stream(), consumer.name());
            if (node != null && node.isLeader()) {
                return node;
            }
        }
        return null;
    }

    /**
     * Returns whether the consumer's configuration and state let a single pull receive the message after
     * {@code lastSeq}.
     */
    private boolean canDeliver(ConsumerNode node, long lastSeq) {
        ConsumerConfig config = node.config();
        Instant now = context.cluster().spec().wallClockAt(context.cluster().now());
        Instant pauseUntil = config.pauseUntil();
        Instant start = config.optStartTime();
        boolean atMaxAckPending = config.ackPolicy() != AckPolicy.NONE
                && config.maxAckPending() > 0
                && node.state().pending().size() >= config.maxAckPending();
        boolean pausedOrNotStarted =
                pauseUntil != null && pauseUntil.isAfter(now) || start != null && start.isAfter(now);
        return config.isPull()
                && !atMaxAckPending
                && !pausedOrNotStarted
                && node.state().deliveredStreamSeq() <= lastSeq
                && config.priorityGroups().isEmpty()
                && config.replayPolicy() == ReplayPolicy.INSTANT;
    }

    /** Returns a subject that the stream accepts and the consumer's filter matches, or null if none is found. */
    private static @Nullable String subjectFor(ConsumerNode consumer, StreamConfig stream) {
        List<String> filters = new ArrayList<>(consumer.config().filterSubjects());
        filters.add(consumer.config().filterSubject());
        filters.addAll(stream.subjects());
        SubjectMapping mapping = SubjectMapping.of(stream.subjectTransform());
        return firstMatchingSubject(stream, filters)
                .filter(subject -> consumer.matchesFilter(mapping.map(subject)))
                .orElse(null);
    }

    /** Replaces the wildcards in each pattern and returns the first resulting subject that the stream accepts. */
    private static Optional<String> firstMatchingSubject(StreamConfig stream, List<String> patterns) {
        return patterns.stream()
                .filter(pattern -> !pattern.isEmpty())
                .map(pattern -> pattern.replace(">", "new").replace("*", "new"))
                .filter(subject -> Subjects.matchesAny(stream.subjects(), subject))
                .findFirst();
    }

    // ---- probes

    /**
     * Publishes a message. Succeeds on a PubAck or on a rejection caused by the stream's configuration; a rejection
     * also completes the delivery probes. Succeeds immediately for a stream with {@code no_ack}.
     */
    private final class PublishProbe extends Probe {
        private final String subject;
        private final List<Probe> deliveryProbes;
        private final boolean noAck;
        private String id;

        /**
         * Creates a probe.
         *
         * @param deliveryProbes the probes of the consumers that should deliver the message
         */
        PublishProbe(SimClient client, StreamAssignment stream, String subject, List<Probe> deliveryProbes) {
            super(client, stream.group().name(), "an acknowledgment of a new message on " + subject);
            this.subject = subject;
            this.deliveryProbes = deliveryProbes;
            this.noAck = stream.config().noAck();
            this.id = "fresh " + subject;
        }

        @Override
        void start() {
            done = noAck;
            send();
        }

        @Override
        void retry() {
            if (done && client.isConnected()) {
                id = "again " + subject;
                send();
            }
        }

        private void send() {
            Headers headers = Headers.of("Nats-Msg-Id", id);
            client.request(subject, headers, Payload.of("fresh"), new ResponseListener() {
                @Override
                public void onResponse(Headers responseHeaders, Payload payload) {
                    if (!(ResponseReader.read(payload) instanceof ApiResponse.PubFailed failed)) {
                        done = true;
                    } else if (failed.error().code() != UNAVAILABLE
                            || failed.error().errCode() == STREAM_STORE_FAILED) {
                        done = true;
                        deliveryProbes.forEach(probe -> probe.done = true);
                    }
                }

                @Override
                public void onNoResponders() {
                    scheduleRetry(RETRY_DELAY);
                }
            });
            scheduleRetry(ACK_TIMEOUT);
        }

        private void scheduleRetry(long delayMicros) {
            context.cluster().loop().at(context.cluster().now() + delayMicros, () -> {
                if (!done && client.isConnected()) {
                    send();
                }
            });
        }
    }

    /** Pulls one message from a consumer, and pulls again after a status message. */
    private final class DeliveryProbe extends Probe {
        private final ConsumerAssignment consumer;

        DeliveryProbe(SimClient client, ConsumerAssignment consumer) {
            super(client, consumer.group().name(), "a delivery from consumer " + consumer.name());
            this.consumer = consumer;
        }

        @Override
        void start() {
            client.request(
                    "$JS.API.CONSUMER.MSG.NEXT." + consumer.stream() + "." + consumer.name(),
                    Headers.NONE,
                    RequestWriter.write(new ApiRequest.Next(1, 0, false, 0, 0)),
                    new ResponseListener() {
                        @Override
                        public void onResponse(Headers headers, Payload payload) {}

                        @Override
                        public void onNoResponders() {
                            scheduleRetry();
                        }

                        @Override
                        public void onDelivery(Delivery message) {
                            if (message.isStatus()) {
                                scheduleRetry();
                            } else {
                                done = true;
                            }
                        }
                    });
        }

        @Override
        void retry() {
            if (!done && client.isConnected()) {
                start();
            }
        }

        private void scheduleRetry() {
            context.cluster().loop().at(context.cluster().now() + RETRY_DELAY, this::retry);
        }
    }
}
