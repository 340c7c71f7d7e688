package wavetank.sim.natscli.pubsub;

import java.util.List;
import java.util.Optional;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.DeliveryMetadata;
import wavetank.sim.natscli.client.DirectGetReader;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;
import wavetank.sim.natscli.client.PullSubscription;
import wavetank.sim.natscli.common.QueryFlags;
import wavetank.sim.natscli.format.Humanize;

/**
 * The JetStream mode of {@code subscribe}: reads a stream through an ephemeral consumer, a durable consumer or direct
 * gets.
 */
final class StreamSubscriber {
    private static final int CONSUMER_NAME_LENGTH = 8;

    private final CliSession session;
    private final ParsedArgs args;
    private final JsmClient api;
    private final NatsGoClient natsGo;
    private final SubscribeAction.SubscribeOptions options;
    private final StreamInfo stream;
    private final String streamName;
    private final CliSubscription subscription;
    private Runnable onReconnect = () -> {};
    private boolean caughtUp;
    private long receivedCount;

    StreamSubscriber(CliSession session, SubscribeAction.SubscribeOptions options, CliSubscription subscription) {
        this.session = session;
        this.args = session.args();
        this.api = new JsmClient(session);
        this.natsGo = new NatsGoClient(session, api);
        this.options = options;
        this.stream = options.stream().orElseThrow();
        this.streamName = stream.config().name();
        this.subscription = subscription;
    }

    void start() throws CommandException {
        if (options.direct()) {
            readDirect();
        } else {
            readWithConsumer();
        }
    }

    /** Waits until the existing messages have been received, or until no message arrives within the timeout. */
    void catchUp() throws CommandException {
        long receivedBeforeWait;
        do {
            receivedBeforeWait = receivedCount;
            session.connection().await(() -> caughtUp || subscription.isFinished(), session.timeoutMicros());
        } while (!caughtUp && !subscription.isFinished() && receivedCount > receivedBeforeWait);
    }

    /** Resumes reading after a reconnect. */
    void onReconnect() {
        onReconnect.run();
    }

    // ---- consumers

    private void readWithConsumer() throws CommandException {
        ConsumerConfig config = consumerConfig();
        String durable = args.string("durable");
        if (durable.isEmpty()) {
            try {
                startConsuming(
                        natsGo.createConsumer(streamName, session.uniqueId(CONSUMER_NAME_LENGTH), config, "create"));
            } catch (CommandException e) {
                throw CommandException.of("failed to create consumer: " + e.message());
            }
            return;
        }
        ConsumerInfo info = findOrCreateDurable(durable, config);
        if (info.config().filterSubjects().size() > 1) {
            throw CommandException.of("cannot subscribe to multi filter consumers");
        }
        startConsuming(info);
    }

    private ConsumerInfo findOrCreateDurable(String durable, ConsumerConfig config) throws CommandException {
        Optional<ConsumerInfo> existing = natsGo.findConsumer(streamName, durable);
        if (existing.isEmpty()) {
            ConsumerConfigBuilder builder = config.toBuilder().name(durable);
            try {
                natsGo.createConsumer(streamName, durable, builder.build(), "create");
            } catch (CommandException e) {
                throw CommandException.of(
                        "failed to create durable consumer " + GoText.quote(durable) + ": " + e.message());
            }
            return requireConsumer(durable);
        }
        String suffix = " consumer " + GoText.quote(durable);
        String logPrefix = "Subscribing to JetStream Stream " + GoText.quote(streamName) + " using existing ";
        ConsumerInfo info = requireConsumer(durable);
        if (info.config().deliverSubject().isEmpty()) {
            session.log(logPrefix + "pull" + suffix);
            return info;
        }
        info = requireConsumer(durable);
        session.log(logPrefix + "push" + suffix);
        session.log("Detected push" + suffix + " on stream " + GoText.quote(streamName)
                + " — push consumers are deprecated and will be removed in a future release."
                + " Please update to use a pull-based consumer.");
        return info;
    }

    private ConsumerInfo requireConsumer(String durable) throws CommandException {
        return natsGo.findConsumer(streamName, durable)
                .orElseThrow(() -> CommandException.of("error fetching consumer info: nats: consumer not found"));
    }

    private void startConsuming(ConsumerInfo consumer) {
        boolean acknowledge = consumer.config().ackPolicy() != AckPolicy.NONE;
        String deliverSubject = consumer.config().deliverSubject();
        caughtUp = consumer.numPending() == 0;
        if (!deliverSubject.isEmpty()) {
            subscription.addCleanup(session.requireConnection()
                    .subscribe(
                            deliverSubject,
                            consumer.config().deliverGroup(),
                            message -> onPushMessage(message, acknowledge)));
            return;
        }
        PullSubscription pullSubscription = new PullSubscription(
                session, api, streamName, consumer.name(), message -> onDelivery(message, acknowledge));
        onReconnect = pullSubscription::restartPull;
        subscription.addCleanup(pullSubscription::stop);
        pullSubscription.start();
    }

    /** Handles a push delivery. Responds to flow control requests and ignores heartbeats. */
    private void onPushMessage(CliConnection.Message message, boolean acknowledge) {
        if (message.headers().get("Status").isEmpty()) {
            onDelivery(message, acknowledge);
        } else if (!message.reply().isEmpty()) {
            session.requireConnection().publish(message.reply(), Headers.NONE, Payload.EMPTY);
        }
    }

    private void onDelivery(CliConnection.Message message, boolean acknowledge) {
        DeliveryMetadata delivery = DeliveryMetadata.parse(message.reply());
        if (delivery != null) {
            receivedCount++;
            caughtUp |= delivery.pending() == 0;
            subscription.onConsumerMessage(message, delivery, acknowledge);
        }
    }

    // ---- start position

    private ConsumerConfig consumerConfig() throws CommandException {
        ConsumerConfigBuilder config = ConsumerConfig.builder()
                .filterSubject(options.filter().isEmpty() ? ">" : options.filter())
                .headersOnly(args.isTrue("headers-only") || args.isTrue("subjects-only"));
        String prefix = "Subscribing to subject " + config.filterSubject() + " ";
        if (args.number("start-sequence") > 0) {
            config.optStartSeq(args.number("start-sequence"));
            config.deliverPolicy(DeliverPolicy.BY_START_SEQUENCE);
            logStart(prefix + "starting at sequence " + config.optStartSeq());
        } else if (args.isTrue("last")) {
            config.deliverPolicy(DeliverPolicy.LAST);
            logStart(prefix + "from last received message");
        } else if (args.isTrue("all")) {
            logStart(prefix + "from first received message");
        } else if (args.isTrue("new")) {
            config.deliverPolicy(DeliverPolicy.NEW);
            logStart(prefix + "for new messages");
        } else if (!args.string("since").isEmpty()) {
            long sinceNanos = QueryFlags.parseDuration(args, "since");
            config.optStartTime(session.now().minusNanos(sinceNanos));
            config.deliverPolicy(DeliverPolicy.BY_START_TIME);
            logStart(prefix + "since " + Humanize.duration(session.style(), sinceNanos));
        } else if (args.isTrue("last-per-subject")) {
            config.deliverPolicy(DeliverPolicy.LAST_PER_SUBJECT);
            logStart(prefix + "for last message per subject");
        }
        return config.build();
    }

    private void logStart(String message) throws CommandException {
        session.log(message + " " + subscription.ignoredSubjectsNote());
    }

    // ---- direct gets

    private void readDirect() throws CommandException {
        String subjects =
                options.subjects().isEmpty() ? String.join(", ", stream.config().subjects()) : options.filter();
        String prefix = "Subscribing to JetStream Stream (direct) holding messages with subject " + subjects + " ";
        DirectGetReader reader = new DirectGetReader(
                session,
                api,
                streamName,
                startPosition(prefix, natsGo.streamInfo(streamName)),
                message -> {
                    receivedCount++;
                    subscription.onDirectMessage(message);
                },
                () -> caughtUp = true);
        onReconnect = reader::requestNext;
        subscription.addCleanup(reader::stop);
        reader.start();
    }

    private DirectGetReader.StartPosition startPosition(String prefix, StreamInfo info) throws CommandException {
        long lastSeq = info.state().lastSeq();
        if (args.number("start-sequence") > 0) {
            logStart(prefix + "starting with sequence " + args.number("start-sequence"));
            return atSequence(args.number("start-sequence"));
        } else if (args.isTrue("last")) {
            logStart(prefix + "starting with the last message received");
            return atSequence(lastSeq);
        } else if (args.isTrue("all")) {
            logStart(prefix + "starting with the first message received");
        } else if (args.isTrue("new")) {
            logStart(prefix + "delivering any new messages received");
            return atSequence(lastSeq + 1);
        } else if (!args.string("since").isEmpty()) {
            long sinceNanos = QueryFlags.parseDuration(args, "since");
            logStart(prefix + "starting with messages since " + Humanize.duration(session.style(), sinceNanos));
            return new DirectGetReader.StartPosition(lastSeq + 1, session.now().minusNanos(sinceNanos), List.of());
        } else if (args.isTrue("last-per-subject")) {
            logStart(prefix + "for the last messages for each subject in the Stream");
            if (options.subjects().isEmpty()) {
                throw CommandException.of("at least one subject is required");
            }
            return new DirectGetReader.StartPosition(lastSeq, null, options.subjects());
        }
        return atSequence(info.state().firstSeq());
    }

    private static DirectGetReader.StartPosition atSequence(long sequence) {
        return new DirectGetReader.StartPosition(sequence, null, List.of());
    }
}
