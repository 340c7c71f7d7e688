package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.consumer.AckKind;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.meta.MetaController;
import wavetank.core.source.DirectConsumerManager;
import wavetank.core.source.SourceChannel;
import wavetank.core.source.SourceMessage;
import wavetank.core.source.SourceOutbox;
import wavetank.core.source.SourceReplicator;

/** Mirrors and sources of the streams of one server: who copies, who is copied, and the way between them. */
public final class SourceManager {
    private final StreamManager.ReplicaHost server;
    private final StreamManager streamManager;
    private @Nullable MetaController meta;

    SourceManager(StreamManager.ReplicaHost server, StreamManager streamManager) {
        this.server = server;
        this.streamManager = streamManager;
    }

    /** Where durable consumers are asked for. */
    void connect(MetaController layer) {
        meta = layer;
    }

    // ---- streams here that copy others

    /** The stream has another leader or another configuration: only here, and only as it says now, it copies. */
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

    /** How its mirror is doing, or null where it does not copy as one. */
    public static @Nullable StreamSourceInfo mirrorInfo(HostedStream hosted) {
        return hosted.node.config().mirror() == null || hosted.replicators.isEmpty()
                ? null
                : hosted.replicators.get(0).info();
    }

    /** How its sources are doing, in the order of its configuration. */
    public static List<StreamSourceInfo> sourceInfos(HostedStream hosted) {
        List<StreamSourceInfo> infos = new ArrayList<>();
        for (StreamSource source : hosted.node.config().sources()) {
            for (SourceReplicator replicator : hosted.replicators) {
                if (replicator.source().equals(source)) {
                    infos.add(replicator.info());
                }
            }
        }
        return List.copyOf(infos);
    }

    /** The stream is no more: its origins keep nothing for it. */
    void removeSourcingConsumers(StreamAssignment downstream) {
        upstreams(downstream.config()).forEach(source -> removeSourcingConsumers(downstream, source));
    }

    private void removeSourcingConsumers(StreamAssignment downstream, StreamSource source) {
        MetaController layer = meta;
        if (layer == null) {
            return;
        }
        for (ConsumerAssignment consumer : List.copyOf(layer.state().consumers(downstream.account(), source.name()))) {
            if (consumer.config().sourcing() && downstream.name().equals(downstreamName(consumer))) {
                layer.forward(new MetaEntry.RemoveConsumer(
                        consumer.client(),
                        consumer.stream(),
                        consumer.name(),
                        consumer.group().name(),
                        Inbox.NONE));
            }
        }
    }

    // ---- durable consumers that feed copies

    private static String downstreamName(ConsumerAssignment consumer) {
        SortedMap<String, String> metadata = consumer.config().metadata();
        return metadata.getOrDefault("_nats.mirror.stream", metadata.getOrDefault("_nats.src.stream", ""));
    }

    /** The way from a consumer to the copy that it is for. */
    SourceOutbox newOutbox(ConsumerAssignment consumer) {
        return new SourceOutbox(channel(consumer.account(), downstreamName(consumer)));
    }

    /** A consumer is led here, or shall deliver elsewhere: its copy is told. */
    void announce(HostedConsumer consumer) {
        HostedStream upstream = streamManager.stream(consumer.assignment.account(), consumer.assignment.stream());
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

    /** What the copy has and has not acknowledged it gets once more (NATS {@code resetStartingSeq}): else it would stay in the origin. */
    private static long startSequence(ConsumerState consumer, long requestedSeq) {
        return consumer.deliveredStream() == 0 ? requestedSeq : Math.min(requestedSeq, consumer.floorStream() + 1);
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

    // ---- streams here that are copied

    private void onConsumerRequest(int from, HostedStream hosted, SourceMessage.CreateConsumer request) {
        if (hosted.node.isLeader() && hosted.node.config().retention() == Retention.LIMITS) {
            directConsumers(hosted)
                    .create(from, request.consumer(), channel(hosted.assignment.account(), request.targetStream()));
        }
    }

    private DirectConsumerManager directConsumers(HostedStream hosted) {
        DirectConsumerManager direct = hosted.directConsumers;
        if (direct == null) {
            direct = new DirectConsumerManager(server.env(), hosted.node, streamManager.consumers());
            hosted.directConsumers = direct;
        }
        return direct;
    }

    /** How many consumers of that stream live on this server only, and feed copies. */
    public int directConsumerCount(String account, String stream) {
        HostedStream hosted = streamManager.stream(account, stream);
        DirectConsumerManager direct = hosted == null ? null : hosted.directConsumers;
        return direct == null ? 0 : direct.count();
    }

    /** Something has happened to a stream that those who read it want to know. */
    void notifyConsumers(HostedStream hosted, Consumer<ConsumerNode> action) {
        DirectConsumerManager direct = hosted.directConsumers;
        if (direct != null) {
            direct.forEach(action);
        }
    }

    /** The stream's replica here ends. */
    void stop(HostedStream hosted) {
        hosted.replicators.forEach(SourceReplicator::stop);
        hosted.replicators.clear();
        DirectConsumerManager direct = hosted.directConsumers;
        if (direct != null) {
            direct.stop();
        }
    }

    /** That server cannot be reached any more. */
    public void onPeerDisconnected(int peer) {
        for (HostedStream hosted : streamManager.streams()) {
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

    // ---- between them

    public void onMessage(int from, SystemMessage.Source envelope) {
        HostedStream hosted = streamManager.stream(envelope.account(), envelope.stream());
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

    /** The consumer as a real server asks for it: whether it will be a durable one is not known yet. */
    private static ConsumerConfig observedConsumerConfig(SourceMessage.CreateConsumer request) {
        ConsumerConfig.Builder builder = request.consumer().toBuilder();
        builder.name = request.durable().name();
        builder.sourcing = true;
        return builder.build();
    }

    /** The way to that stream, wherever it is. */
    private SourceChannel channel(String account, String stream) {
        ServerRuntime runtime = server.world();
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
                send(server.env().server(), message);
                if (message instanceof SourceMessage.CreateConsumer request) {
                    runtime.onSourceConsumerRequested(
                            account, new ApiRequest.ConsumerCreate(stream, observedConsumerConfig(request), "", false));
                }
            }

            @Override
            public boolean isStreamMissing(String name) {
                return !server.isClustered() && streamManager.stream(account, name) == null;
            }
        };
    }
}
