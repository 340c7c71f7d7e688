package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.consumer.AckKind;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.consumer.ConsumerListener;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.source.DirectConsumerManager;
import wavetank.core.source.SourceChannel;
import wavetank.core.source.SourceMessage;
import wavetank.core.source.SourceOutbox;
import wavetank.core.source.SourceReplicator;

/**
 * Manages mirroring and sourcing on one server: the receiving side for downstream streams (those that copy messages),
 * the sending side for upstream streams (those that are copied), and the messages between the two.
 */
public final class SourceManager {
    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;
    private final Supplier<ConsumerListener> consumerListener;

    /** Creates the manager. The listener for direct consumers is supplied lazily because it depends on this manager. */
    SourceManager(
            ServerServices server,
            ReplicaRegistry replicas,
            MetaProposer meta,
            Supplier<ConsumerListener> consumerListener) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
        this.consumerListener = consumerListener;
    }

    // ---- downstream side: local streams that mirror or source others

    /**
     * Starts and stops replicators after a change of leader or configuration. Only the stream leader runs replicators,
     * one per configured upstream.
     */
    void reconcile(HostedStream hosted) {
        List<StreamSource> configured = hosted.node.isLeader() ? upstreams(hosted.node.config()) : List.of();
        for (SourceReplicator replicator : List.copyOf(hosted.replicators)) {
            if (!configured.contains(replicator.source())) {
                replicator.stop();
                hosted.replicators.remove(replicator);
                if (hosted.node.isLeader()) {
                    removeSourcingConsumers(hosted.assignment, replicator.source());
                }
            }
        }
        for (StreamSource source : configured) {
            if (hosted.replicators.stream()
                    .noneMatch(replicator -> replicator.source().equals(source))) {
                SourceReplicator replicator = new SourceReplicator(
                        server.env(), hosted.node, source, channel(hosted.assignment.account(), source.name()));
                hosted.replicators.add(replicator);
                replicator.start();
            }
        }
    }

    private static List<StreamSource> upstreams(StreamConfig config) {
        List<StreamSource> upstreams = new ArrayList<>(config.sources());
        StreamSource mirror = config.mirror();
        if (mirror != null) {
            upstreams.add(mirror);
        }
        return upstreams;
    }

    /** Removes the durable consumers through which a deleted stream read from its upstream streams. */
    void removeSourcingConsumers(StreamAssignment downstream) {
        upstreams(downstream.config()).forEach(source -> removeSourcingConsumers(downstream, source));
    }

    private void removeSourcingConsumers(StreamAssignment downstream, StreamSource source) {

        for (ConsumerAssignment consumer : List.copyOf(meta.state().consumers(downstream.account(), source.name()))) {
            if (consumer.config().sourcing() && downstream.name().equals(downstreamName(consumer))) {
                meta.forward(new MetaEntry.RemoveConsumer(
                        consumer.client(),
                        consumer.stream(),
                        consumer.name(),
                        consumer.group().name(),
                        Inbox.NONE));
            }
        }
    }

    // ---- upstream side: durable sourcing consumers

    private static String downstreamName(ConsumerAssignment consumer) {
        SortedMap<String, String> metadata = consumer.config().metadata();
        return metadata.getOrDefault("_nats.mirror.stream", metadata.getOrDefault("_nats.src.stream", ""));
    }

    /** Returns the outbox through which a sourcing consumer delivers to its downstream stream. */
    SourceOutbox newOutbox(ConsumerAssignment consumer) {
        return new SourceOutbox(channel(consumer.account(), downstreamName(consumer)));
    }

    /** Notifies the downstream stream that its sourcing consumer has a new leader or deliver subject. */
    void notifyDownstream(HostedConsumer consumer) {
        HostedStream upstream = replicas.stream(consumer.assignment.account(), consumer.assignment.stream());
        if (consumer.sourceOutbox != null && upstream != null) {
            channel(consumer.assignment.account(), downstreamName(consumer.assignment))
                    .sendToAll(new SourceMessage.ConsumerCreated(
                            consumer.assignment.config().deliverSubject(),
                            consumer.assignment.name(),
                            upstream.node.store().firstSeq() - 1));
        }
    }

    private static void onSubscribe(int from, HostedStream hosted, SourceMessage.Subscribe subscribe) {
        HostedConsumer consumer = hosted.consumers.get(subscribe.consumer());
        if (consumer != null && consumer.sourceOutbox != null && consumer.node.isLeader()) {
            consumer.sourceOutbox.awaitReset(from, subscribe.deliverSubject());
            consumer.node.reset(startSequence(consumer.node.state(), subscribe.nextSeq()), Inbox.NONE);
        }
    }

    /**
     * Returns the sequence to resume from. Unacknowledged messages are redelivered, because they would otherwise stay
     * in the upstream stream (NATS {@code resetStartingSeq}).
     */
    private static long startSequence(ConsumerState consumer, long requestedSeq) {
        return consumer.deliveredStreamSeq() == 0
                ? requestedSeq
                : Math.min(requestedSeq, consumer.ackFloorStreamSeq() + 1);
    }

    private void onFlowControlResponse(HostedStream hosted, SourceMessage.FlowControlResponse response) {
        HostedConsumer consumer = hosted.consumers.get(response.consumer());
        if (consumer == null) {
            directConsumers(hosted).onFlowControlResponse(response);
            return;
        }
        consumer.node.onFlowControl(response.subject(), Headers.NONE);
        if (response.streamSeq() > 0) {
            consumer.node.onAck(
                    Acknowledgment.of(AckKind.ACK, response.streamSeq(), response.consumerSeq(), 1), Inbox.NONE);
        }
    }

    private void onRelease(int from, HostedStream hosted, String name) {
        HostedConsumer consumer = hosted.consumers.get(name);
        if (consumer == null) {
            directConsumers(hosted).onRelease(name);
        } else if (consumer.sourceOutbox != null) {
            consumer.sourceOutbox.close(from);
        }
    }

    // ---- upstream side: direct (unreplicated, ephemeral) consumers

    private void onConsumerRequest(int from, HostedStream hosted, SourceMessage.CreateConsumer request) {
        if (hosted.node.isLeader() && hosted.node.config().retention() == Retention.LIMITS) {
            directConsumers(hosted)
                    .create(from, request.consumer(), channel(hosted.assignment.account(), request.targetStream()));
        }
    }

    private DirectConsumerManager directConsumers(HostedStream hosted) {
        DirectConsumerManager direct = hosted.directConsumers;
        if (direct == null) {
            direct = new DirectConsumerManager(server.env(), hosted.node, consumerListener.get());
            hosted.directConsumers = direct;
        }
        return direct;
    }

    /** Applies an action to each direct consumer of a stream. */
    void notifyDirectConsumers(HostedStream hosted, Consumer<ConsumerNode> action) {
        DirectConsumerManager direct = hosted.directConsumers;
        if (direct != null) {
            direct.forEach(action);
        }
    }

    /** Stops the replicators and direct consumers of a replica that is stopping. */
    void stop(HostedStream hosted) {
        hosted.replicators.forEach(SourceReplicator::stop);
        hosted.replicators.clear();
        DirectConsumerManager direct = hosted.directConsumers;
        if (direct != null) {
            direct.stop();
        }
    }

    /** Stops deliveries to a server that has become unreachable. */
    public void onPeerDisconnected(int peer) {
        for (HostedStream hosted : replicas.streams()) {
            DirectConsumerManager direct = hosted.directConsumers;
            if (direct != null) {
                direct.onServerLost(peer);
            }
            for (HostedConsumer consumer : hosted.consumers.values()) {
                if (consumer.sourceOutbox != null) {
                    consumer.sourceOutbox.close(peer);
                }
            }
        }
    }

    // ---- messages between the two sides

    public void onMessage(int from, SystemMessage.Source envelope) {
        HostedStream hosted = replicas.stream(envelope.account(), envelope.stream());
        if (hosted == null) {
            return;
        }
        SourceMessage message = envelope.message();
        if (message instanceof SourceMessage.Deliver deliver) {
            withReplicator(hosted, deliver.deliverSubject(), replicator -> replicator.onDelivery(deliver.delivery()));
        } else if (message instanceof SourceMessage.ConsumerCreated created) {
            withReplicator(hosted, created.deliverSubject(), replicator -> replicator.onConsumerCreated(from, created));
        } else if (message instanceof SourceMessage.CreateConsumer request) {
            onConsumerRequest(from, hosted, request);
        } else if (message instanceof SourceMessage.FlowControlResponse response) {
            onFlowControlResponse(hosted, response);
        } else if (message instanceof SourceMessage.ReleaseConsumer release) {
            onRelease(from, hosted, release.consumer());
        } else if (message instanceof SourceMessage.Subscribe subscribe) {
            onSubscribe(from, hosted, subscribe);
        } else {
            throw new AssertionError(message);
        }
    }

    private static void withReplicator(HostedStream hosted, String deliverSubject, Consumer<SourceReplicator> action) {
        for (SourceReplicator replicator : hosted.replicators) {
            if (replicator.hasDeliverSubject(deliverSubject)) {
                action.accept(replicator);
                return;
            }
        }
    }

    /**
     * Returns the consumer configuration as a real server requests it, before it is known whether the consumer will be
     * durable.
     */
    private static ConsumerConfig requestedConsumerConfig(SourceMessage.CreateConsumer request) {
        return request.consumer().toBuilder()
                .name(request.durable().name())
                .sourcing(true)
                .build();
    }

    /** Returns a channel to the named stream on any server. */
    private SourceChannel channel(String account, String stream) {
        ServerRuntime runtime = server.runtime();
        return new SourceChannel() {
            @Override
            public void send(int peer, SourceMessage message) {
                runtime.send(peer, new SystemMessage.Source(account, stream, message));
                if (message instanceof SourceMessage.Deliver deliver) {
                    runtime.onSourceDelivery(account, deliver.deliverSubject(), deliver.delivery());
                }
            }

            @Override
            public void sendToAll(SourceMessage message) {
                runtime.broadcast(new SystemMessage.Source(account, stream, message));
                send(server.self(), message);
                if (message instanceof SourceMessage.CreateConsumer request) {
                    runtime.onSourceConsumerRequested(
                            account,
                            new ApiRequest.ConsumerCreate(stream, requestedConsumerConfig(request), "", false));
                }
            }

            @Override
            public boolean isStreamMissing(String name) {
                return !server.spec().isClustered() && replicas.stream(account, name) == null;
            }
        };
    }
}
