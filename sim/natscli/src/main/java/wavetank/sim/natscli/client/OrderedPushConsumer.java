package wavetank.sim.natscli.client;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.kernel.Micros;
import wavetank.sim.json.RequestWriter;

/**
 * An ordered push consumer as in nats.go, used to read key-value buckets and object stores. It recreates the
 * server-side consumer after a sequence gap or missed heartbeats.
 */
public final class OrderedPushConsumer {
    private static final int NAME_LENGTH = 8;
    private static final long HEARTBEAT_MICROS = 5 * Micros.SECOND;
    private static final long IDLE_TIMEOUT_MICROS = 2 * HEARTBEAT_MICROS;
    private static final long ACK_WAIT_MICROS = 22 * 60 * Micros.MINUTE;

    /**
     * The messages to read.
     *
     * @param subject subject filter
     * @param sequence start sequence for {@link DeliverPolicy#BY_START_SEQUENCE}
     */
    public record WatchOptions(
            String stream, String subject, DeliverPolicy deliverPolicy, long sequence, boolean headersOnly) {
        public WatchOptions(String stream, String subject, DeliverPolicy deliverPolicy) {
            this(stream, subject, deliverPolicy, 0, false);
        }

        public WatchOptions startingAt(long firstSequence) {
            return new WatchOptions(stream, subject, DeliverPolicy.BY_START_SEQUENCE, firstSequence, headersOnly);
        }

        public WatchOptions withoutBodies() {
            return new WatchOptions(stream, subject, deliverPolicy, sequence, true);
        }
    }

    /** Callback for each message, in stream order. */
    @FunctionalInterface
    public interface Listener {
        void onMessage(CliConnection.Message message, DeliveryMetadata delivery);
    }

    private final CliSession session;
    private final NatsGoClient natsGo;
    private final WatchOptions options;
    private final Listener listener;
    private String consumerName;
    private String inbox;
    private long lastStreamSeq;
    private long lastConsumerSeq;
    private boolean sawActivity;
    private boolean caughtUp;
    private Runnable unsubscribe = () -> {};
    private Runnable cancelWatchdog = () -> {};

    private OrderedPushConsumer(CliSession session, NatsGoClient natsGo, WatchOptions options, Listener listener) {
        this.session = session;
        this.natsGo = natsGo;
        this.options = options;
        this.listener = listener;
        this.consumerName = session.uniqueId(NAME_LENGTH);
        this.inbox = session.newInbox();
    }

    public static OrderedPushConsumer start(
            CliSession session, NatsGoClient natsGo, WatchOptions options, Listener listener) throws CommandException {
        OrderedPushConsumer ordered = new OrderedPushConsumer(session, natsGo, options, listener);
        ordered.start();
        return ordered;
    }

    private void start() throws CommandException {
        unsubscribe = session.requireConnection().subscribe(inbox, "", this::onMessage);
        ConsumerInfo created = natsGo.createPushConsumer(options.stream(), consumerName, config(options));
        caughtUp |= created.numPending() == 0;
        scheduleWatchdog();
    }

    /** Delivers the existing messages, then keeps watching until the user interrupts the command. */
    public void runUntilInterrupted() {
        catchUp();
        session.runUntilInterrupted(this::restart);
    }

    /** Delivers the existing messages, then deletes the consumer. */
    public void drainAndDelete() throws CommandException {
        drain();
        natsGo.deleteConsumer(options.stream(), consumerName);
    }

    /** Like {@link #drainAndDelete}, but does not wait for the response to the delete request. */
    public void drainAndDeleteAsync() throws CommandException {
        drain();
        natsGo.sendWithoutWaiting("CONSUMER.DELETE." + options.stream() + "." + consumerName, Payload.EMPTY);
    }

    /**
     * Delivers the existing messages and unsubscribes. Fails if messages stop arriving before all have been delivered.
     */
    private void drain() throws CommandException {
        catchUp();
        unsubscribe.run();
        cancelWatchdog.run();
        if (!caughtUp) {
            throw CommandException.deadlineExceeded();
        }
    }

    private void catchUp() {
        long streamSeqBeforeWait;
        do {
            streamSeqBeforeWait = lastStreamSeq;
            session.requireConnection()
                    .await(() -> caughtUp, Math.max(session.timeoutMicros(), 2 * IDLE_TIMEOUT_MICROS));
        } while (!caughtUp && lastStreamSeq > streamSeqBeforeWait);
    }

    private ConsumerConfig config(WatchOptions watchOptions) {
        return ConsumerConfig.builder()
                .deliverPolicy(watchOptions.deliverPolicy())
                .optStartSeq(watchOptions.sequence())
                .ackPolicy(AckPolicy.NONE)
                .ackWaitNanos(ACK_WAIT_MICROS * Micros.NANOS_PER_MICRO)
                .maxDeliver(1)
                .filterSubject(watchOptions.subject())
                .flowControl(true)
                .idleHeartbeatNanos(HEARTBEAT_MICROS * Micros.NANOS_PER_MICRO)
                .headersOnly(watchOptions.headersOnly())
                .deliverSubject(inbox)
                .numReplicas(1)
                .memStorage(true)
                .build();
    }

    private void onMessage(CliConnection.Message message) {
        sawActivity = true;
        DeliveryMetadata delivery = DeliveryMetadata.parse(message.reply());
        if (delivery == null) {
            onControlMessage(message);
        } else if (delivery.consumerSeq() != lastConsumerSeq + 1) {
            restart();
        } else {
            lastConsumerSeq++;
            lastStreamSeq = delivery.streamSeq();
            listener.onMessage(message, delivery);
            caughtUp |= delivery.pending() == 0;
        }
    }

    /**
     * Responds to flow control requests. A heartbeat carries the last consumer sequence, which shows either that the
     * reader has caught up or that it missed a message.
     */
    private void onControlMessage(CliConnection.Message message) {
        if (!message.reply().isEmpty()) {
            session.requireConnection().publish(message.reply(), Headers.NONE, Payload.EMPTY);
        }
        String lastSent = message.headers().get("Nats-Last-Consumer");
        if (lastSent.equals(Long.toString(lastConsumerSeq))) {
            caughtUp = true;
        } else if (!lastSent.isEmpty()) {
            restart();
        }
    }

    private void scheduleWatchdog() {
        sawActivity = false;
        cancelWatchdog = session.requireConnection().schedule(IDLE_TIMEOUT_MICROS, () -> {
            if (sawActivity) {
                scheduleWatchdog();
            } else {
                restart();
            }
        });
    }

    /**
     * Replaces the consumer. This method runs in a callback and must not block; if the create request fails, the
     * watchdog triggers another restart.
     */
    private void restart() {
        cancelWatchdog.run();
        Runnable unsubscribePrevious = unsubscribe;
        String previousConsumerName = consumerName;
        consumerName = session.uniqueId(NAME_LENGTH);
        inbox = session.newInbox();
        lastConsumerSeq = 0;
        unsubscribe = session.requireConnection().subscribe(inbox, "", this::onMessage);
        // Unsubscribe only now, because the connection closes with its last subscription.
        unsubscribePrevious.run();
        String createEndpoint = "CONSUMER.CREATE." + options.stream() + "." + consumerName + "." + options.subject();
        WatchOptions resumeOptions = lastStreamSeq == 0 ? options : options.startingAt(lastStreamSeq + 1);
        natsGo.sendWithoutWaiting(
                createEndpoint, RequestWriter.natsGoLegacyConsumerCreate(options.stream(), config(resumeOptions)));
        natsGo.sendWithoutWaiting("CONSUMER.DELETE." + options.stream() + "." + previousConsumerName, Payload.EMPTY);
        scheduleWatchdog();
    }
}
