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
 * Manages the consumers from which other streams mirror or source one stream (NATS direct consumers). They have no Raft
 * group. Each stays on the server that led the stream when the consumer was created, which works because every replica
 * has the messages.
 */
public final class DirectConsumerManager {
    /** Time for which a released consumer is still counted (measured on nats-server). */
    private static final long INACTIVE_THRESHOLD = 10 * SECOND;

    private record DirectConsumer(int targetServer, ConsumerNode consumer) {}

    private final ServerContext env;
    private final StreamNode stream;
    private final ConsumerListener listener;
    private final SortedMap<String, DirectConsumer> consumers = new TreeMap<>();

    /** Virtual times (µs) at which consumers were released. */
    private final Deque<Long> releaseTimes = new ArrayDeque<>();

    public DirectConsumerManager(ServerContext env, StreamNode stream, ConsumerListener listener) {
        this.env = env;
        this.stream = stream;
        this.listener = listener;
    }

    /** Creates a consumer that delivers through {@code channel} to the stream leader on server {@code targetServer}. */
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
        consumer.becomeUnreplicatedLeader();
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

    /** Returns the number of consumers, including recently released ones. */
    public int count() {
        expireReleased();
        return consumers.size() + releaseTimes.size();
    }

    /** Releases the consumers that deliver to a server that has become unreachable. */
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

    /** Runs the action on every consumer. */
    public void forEach(Consumer<ConsumerNode> action) {
        consumers.values().forEach(direct -> action.accept(direct.consumer));
    }
}
