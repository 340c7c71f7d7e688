package wavetank.core.source;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.consumer.ConsumerListener;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.stream.StreamNode;

/**
 * The consumers that feed copies of one stream (NATS direct consumers). They live in no group but on the server that led the stream when they were asked
 * for, and stay there when another leads, since every replica has the messages.
 */
public final class DirectConsumerManager {
    /** A consumer that its copy has left stays that long [measured]. */
    private static final long INACTIVE_THRESHOLD = 10 * SECOND;

    private record DirectConsumer(int targetServer, ConsumerNode consumer) {}

    private final ServerContext env;
    private final StreamNode stream;
    private final ConsumerListener listener;
    private final SortedMap<String, DirectConsumer> consumers = new TreeMap<>();

    /** When copies left their consumers. */
    private final Deque<Long> releaseTimes = new ArrayDeque<>();

    public DirectConsumerManager(ServerContext env, StreamNode stream, ConsumerListener listener) {
        this.env = env;
        this.stream = stream;
        this.listener = listener;
    }

    /** Makes a consumer for a copy that is led at {@code targetServer}; {@code channel}: the way to that copy. */
    public void create(int targetServer, ConsumerConfig config, SourceChannel channel) {
        SourceOutbox outbox = new SourceOutbox(targetServer, config.deliverSubject(), channel);
        ConsumerNode consumer = new ConsumerNode(
                new ServerContext(env.server(), env.scheduler(), env.clock(), env.random(), outbox),
                stream.account(),
                stream.name(),
                config.name(),
                config,
                env.clock().at(env.now()),
                stream.store(),
                new ConsumerState(),
                listener);
        consumers.put(config.name(), new DirectConsumer(targetServer, consumer));
        consumer.leadUnreplicated();
        long startAfterSeq = consumer.info(null, config).delivered().streamSeq();
        channel.send(
                targetServer, new SourceMessage.ConsumerCreated(config.deliverSubject(), config.name(), startAfterSeq));
        outbox.open();
    }

    public void onFlowControlResponse(SourceMessage.FlowControlResponse response) {
        @Nullable DirectConsumer direct = consumers.get(response.consumer());
        if (direct != null) {
            direct.consumer.onFlowControl(response.subject(), Headers.NONE);
        }
    }

    public void onRelease(String consumer) {
        @Nullable DirectConsumer direct = consumers.remove(consumer);
        if (direct != null) {
            direct.consumer.stop("");
            releaseTimes.add(env.now());
            expireReleased();
        }
    }

    private void expireReleased() {
        while (!releaseTimes.isEmpty() && env.now() - releaseTimes.getFirst() >= INACTIVE_THRESHOLD) {
            releaseTimes.removeFirst();
        }
    }

    /** How many there are, with those that nobody uses any more. */
    public int count() {
        expireReleased();
        return consumers.size() + releaseTimes.size();
    }

    /** That server cannot be reached any more. */
    public void onServerLost(int targetServer) {
        for (Map.Entry<String, DirectConsumer> entry : new TreeMap<>(consumers).entrySet()) {
            if (entry.getValue().targetServer == targetServer) {
                onRelease(entry.getKey());
            }
        }
    }

    public void stop() {
        consumers.values().forEach(direct -> direct.consumer.stop(""));
        consumers.clear();
    }

    /** Something has happened to the stream that its consumers want to know. */
    public void forEach(Consumer<ConsumerNode> action) {
        consumers.values().forEach(direct -> action.accept(direct.consumer));
    }
}
