package wavetank.sim.natscli.client;

import java.util.function.Consumer;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.kernel.Micros;
import wavetank.sim.json.RequestWriter;

/**
 * Reader of all messages of a stream in order, using ephemeral pull consumers. If a consumer is lost, a new one resumes
 * after the last message received.
 */
public final class OrderedPullConsumer {
    private static final long INACTIVE_THRESHOLD_NANOS = 5 * Micros.MINUTE * Micros.NANOS_PER_MICRO;
    private static final long RETRY_DELAY_MICROS = 5 * Micros.SECOND;
    private static final int NAME_LENGTH = 22;

    private final CliSession session;
    private final JsmClient api;
    private final String stream;
    private final Consumer<CliConnection.Message> listener;
    private final String namePrefix;
    private int generation = 1;
    private long lastStreamSeq;
    private boolean caughtUp;
    private PullSubscription subscription;
    private Runnable unsubscribeCreateResponse = () -> {};
    private Runnable cancelRetry = () -> {};

    public OrderedPullConsumer(
            CliSession session, JsmClient api, String stream, Consumer<CliConnection.Message> listener) {
        this.session = session;
        this.api = api;
        this.stream = stream;
        this.listener = listener;
        this.namePrefix = session.uniqueId(NAME_LENGTH);
        this.subscription = newSubscription();
    }

    public void start() throws CommandException {
        caughtUp = new NatsGoClient(session, api)
                        .createConsumer(stream, consumerName(), config(), "")
                        .numPending()
                == 0;
        subscription.start();
    }

    /** Returns whether all messages that existed at the start have been received. */
    public boolean isCaughtUp() {
        return caughtUp;
    }

    private String consumerName() {
        return namePrefix + "_" + generation;
    }

    private PullSubscription newSubscription() {
        return new PullSubscription(session, api, stream, consumerName(), this::onMessage)
                .onHeartbeatsMissed(this::restart);
    }

    private ConsumerConfig config() {
        ConsumerConfigBuilder config = ConsumerConfig.builder()
                .name(consumerName())
                .inactiveThresholdNanos(INACTIVE_THRESHOLD_NANOS)
                .numReplicas(1)
                .memStorage(true);
        if (lastStreamSeq > 0) {
            config.deliverPolicy(DeliverPolicy.BY_START_SEQUENCE);
            config.optStartSeq(lastStreamSeq + 1);
        }
        return config.build();
    }

    private void onMessage(CliConnection.Message message) {
        DeliveryMetadata delivery = DeliveryMetadata.parse(message.reply());
        listener.accept(message);
        if (delivery != null) {
            lastStreamSeq = delivery.streamSeq();
            caughtUp |= delivery.pending() == 0;
        }
    }

    /**
     * Replaces the consumer. This method runs in a callback and must not block, so it schedules a retry in case the
     * create request gets no response.
     */
    public void restart() {
        PullSubscription previous = subscription;
        Runnable unsubscribePrevious = unsubscribeCreateResponse;
        cancelRetry.run();
        generation++;
        PullSubscription next = newSubscription();
        subscription = next;
        String inbox = session.newInbox();
        cancelRetry = session.requireConnection().schedule(RETRY_DELAY_MICROS, this::restart);
        unsubscribeCreateResponse = session.requireConnection().subscribe(inbox, "", response -> {
            next.start();
            cancelRetry.run();
            unsubscribeCreateResponse.run();
        });
        previous.stop();
        unsubscribePrevious.run();
        String subject = api.apiSubject("CONSUMER.CREATE." + stream + "." + consumerName());
        session.requireConnection()
                .publish(subject, inbox, Headers.NONE, RequestWriter.natsGoConsumerCreate(stream, config(), ""));
    }
}
