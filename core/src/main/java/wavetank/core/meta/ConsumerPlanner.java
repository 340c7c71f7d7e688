package wavetank.core.meta;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.StateSnapshot;

/** Computes the meta log entries that create, update or delete a consumer (NATS {@code jsClusteredConsumerRequest}). */
public final class ConsumerPlanner {
    private final ClusterView clusterView;
    private final GroupFactory groupFactory;

    public ConsumerPlanner(ClusterView clusterView) {
        this.clusterView = clusterView;
        this.groupFactory = new GroupFactory(clusterView);
    }

    /**
     * Returns a consumer's replica count (NATS {@code replicas}). By default it is 1 for an ephemeral consumer of a
     * stream with limits retention, and otherwise the stream's count.
     */
    public static int replicas(ConsumerConfig consumer, StreamConfig stream) {
        int configured = consumer.numReplicas();
        if (configured != 0 && configured <= stream.numReplicas()) {
            return configured;
        }
        boolean defaultsToOneReplica =
                !consumer.isDurable() && stream.retention() == Retention.LIMITS && configured == 0;
        return defaultsToOneReplica ? 1 : stream.numReplicas();
    }

    /** Returns whether the request changes the replica count, so that planning needs to know the consumer's leader. */
    public boolean changesReplicaCount(String account, ApiRequest.ConsumerCreate request) {
        StreamAssignment stream = clusterView.inflight().stream(account, request.stream());
        String name = request.config().effectiveName();
        ConsumerAssignment existing = clusterView.inflight().consumer(account, request.stream(), name);
        return stream != null
                && existing != null
                && replicas(existing.config(), stream.config()) != replicas(request.config(), stream.config());
    }

    /**
     * Plans the creation or update of a consumer.
     *
     * @param leader the consumer's current leader, or {@link RaftView#NO_PEER} if there is none or it is unknown
     */
    public ApiResult<List<MetaEntry>> create(
            ClientInfo client, ApiRequest.ConsumerCreate request, AccountLimits limits, int leader, Inbox reply) {
        if (clusterView.isStandalone() && request.config().numReplicas() > 1) {
            return ApiResult.failed(ApiErrors.STREAM_REPLICAS_NOT_SUPPORTED);
        }
        StreamAssignment stream = clusterView.inflight().stream(client.account(), request.stream());
        if (stream == null) {
            return ApiResult.failed(ApiErrors.STREAM_NOT_FOUND);
        }
        String name = request.config().effectiveName();
        ConsumerAssignment existing =
                name.isEmpty() ? null : clusterView.inflight().consumer(client.account(), request.stream(), name);
        boolean isDurable = (existing == null ? request.config() : existing.config()).isDurable();
        ConsumerConfig config =
                ConsumerDefaults.apply(request.config(), isDurable, request.pedantic(), stream.config(), limits);
        ApiError error = request.pedantic() ? PedanticValidator.consumerError(request.config(), stream.config()) : null;
        if (error == null) {
            error = ConsumerConfigValidator.validate(config, stream.config(), limits);
        }
        if (error != null) {
            return ApiResult.failed(error);
        }
        boolean isWorkQueue =
                stream.config().retention() == Retention.WORK_QUEUE && !config.direct() && !config.sourcing();
        Collection<ConsumerAssignment> streamConsumers = clusterView
                .inflight()
                .consumers(client.account(), request.stream())
                .values();
        boolean hasFilterOverlap =
                isWorkQueue && ConsumerConfigValidator.overlapsOtherConsumer(config, name, streamConsumers);
        if (existing != null) {
            ApiError rejection = updateError(existing, config, request.action(), hasFilterOverlap);
            return rejection == null
                    ? update(
                            existing.withConfig(withExistingPause(existing.config(), config))
                                    .withRequest(client, reply)
                                    .withFilterOverlap(existing.hasFilterOverlap() && hasFilterOverlap),
                            existing.config(),
                            stream,
                            leader)
                    : ApiResult.failed(rejection);
        }
        if (request.action().equals("update")) {
            return ApiResult.failed(ApiErrors.CONSUMER_DOES_NOT_EXIST);
        }
        int max = maxConsumers(stream.config(), limits);
        if (max > 0 && streamConsumers.size() >= max) {
            return ApiResult.failed(ApiErrors.MAXIMUM_CONSUMERS_LIMIT);
        }
        Storage storage = config.memStorage() ? Storage.MEMORY : stream.config().storage();
        ApiResult<GroupAssignment> group = groupFactory.forConsumer(
                stream.group(), clusterView.isStandalone() ? 1 : replicas(config, stream.config()), storage);
        if (group instanceof ApiResult.Failed<GroupAssignment> failed) {
            return ApiResult.failed(failed.error());
        }
        ApiError workQueueError = isWorkQueue ? ConsumerConfigValidator.workQueueError(config, streamConsumers) : null;
        if (workQueueError != null) {
            return ApiResult.failed(workQueueError);
        }
        String assignedName = name.isEmpty() ? clusterView.randomId() : name;
        ConsumerAssignment assignment = new ConsumerAssignment(
                client,
                clusterView.wallTime(),
                assignedName,
                request.stream(),
                config,
                ((ApiResult.Ok<GroupAssignment>) group).value(),
                reply,
                hasFilterOverlap);
        ApiError creationError = clusterView.isStandalone() ? assignment.creationError() : null;
        return creationError == null
                ? singleEntry(new MetaEntry.AssignConsumer(assignment))
                : ApiResult.failed(creationError);
    }

    /**
     * Returns an error if the update is not allowed, otherwise null. Only a standalone server rejects a work-queue
     * filter overlap at this point.
     */
    private @Nullable ApiError updateError(
            ConsumerAssignment existing, ConsumerConfig next, String action, boolean hasFilterOverlap) {
        ConsumerConfig old = existing.config();
        if (action.equals("create") && !old.equals(next)) {
            return ApiErrors.CONSUMER_ALREADY_EXISTS;
        }
        if (hasFilterOverlap && clusterView.isStandalone()) {
            return ApiErrors.CONSUMER_WQ_NOT_UNIQUE;
        }
        String target = old.deliverSubject();
        boolean isBound = !target.isEmpty() && clusterView.hasInterest(existing.account(), target);
        return ConsumerConfigValidator.updateError(old, next, isBound);
    }

    /**
     * Keeps the existing pause deadline, which only a pause request changes. As in NATS, only a standalone server then
     * recomputes the required API level to account for the pause.
     */
    private ConsumerConfig withExistingPause(ConsumerConfig old, ConsumerConfig next) {
        ConsumerConfigBuilder builder = next.toBuilder().pauseUntil(old.pauseUntil());
        return clusterView.isStandalone() ? ConsumerDefaults.withRequiredApiLevel(builder.build()) : builder.build();
    }

    /** Returns the lower of the stream's and the account's consumer limits; 0 or less means no limit. */
    private static int maxConsumers(StreamConfig stream, AccountLimits limits) {
        int configured = stream.maxConsumers();
        boolean accountLimitIsLower = limits.maxConsumers() > 0 && limits.maxConsumers() < configured;
        return configured <= 0 || accountLimitIsLower ? limits.maxConsumers() : configured;
    }

    private ApiResult<List<MetaEntry>> update(
            ConsumerAssignment next, ConsumerConfig old, StreamAssignment stream, int leader) {
        int oldReplicas = replicas(old, stream.config());
        int newReplicas = replicas(next.config(), stream.config());
        if (newReplicas > oldReplicas && stream.group().peers().size() < newReplicas) {
            return ApiResult.failed(ApiErrors.CONSUMER_REPLICAS_EXCEED_STREAM);
        }
        GroupAssignment group = next.group();
        if (newReplicas > oldReplicas) {
            group = scaledUp(group, stream.group().peers(), newReplicas, leader);
        } else if (newReplicas < oldReplicas) {
            group = scaledDown(group, newReplicas, leader);
        }
        return singleEntry(new MetaEntry.AssignConsumer(next.withGroup(group)));
    }

    /** Returns the group enlarged to {@code replicas} peers by appending randomly chosen peers of the stream. */
    private GroupAssignment scaledUp(GroupAssignment group, List<Integer> streamPeers, int replicas, int leader) {
        List<Integer> candidates = new ArrayList<>(streamPeers);
        groupFactory.shuffle(candidates.subList(0, replicas));
        Set<Integer> peers = new LinkedHashSet<>(group.peers());
        for (int peer : candidates) {
            if (peers.size() < replicas) {
                peers.add(peer);
            }
        }
        GroupAssignment scaled =
                group.withPeers(List.copyOf(peers)).withPreferred(leader).withScaleUp(true);
        return group.isReplicated()
                ? scaled
                : scaled.withName(groupFactory.newName("C", peers.size(), group.storage()))
                        .withPreferred(group.peers().get(0));
    }

    private GroupAssignment scaledDown(GroupAssignment group, int replicas, int leader) {
        GroupAssignment scaled = groupFactory.shrink(group, leader, replicas);
        return scaled.isReplicated() ? scaled : scaled.withName(groupFactory.newName("C", 1, group.storage()));
    }

    /**
     * Plans the assignment of a consumer restored from a backup with the given state (NATS
     * {@code createGroupForConsumer}).
     */
    public ApiResult<List<MetaEntry>> restore(
            StreamAssignment stream, String name, ConsumerConfig config, Instant created, StateSnapshot state) {
        Storage storage = config.memStorage() ? Storage.MEMORY : stream.config().storage();
        int replicas = clusterView.isStandalone() ? 1 : replicas(config, stream.config());
        ApiResult<GroupAssignment> group = groupFactory.forConsumer(stream.group(), replicas, storage);
        return group instanceof ApiResult.Ok<GroupAssignment> ok
                ? singleEntry(new MetaEntry.AssignConsumer(new ConsumerAssignment(
                        stream.client(), created, name, stream.name(), config, ok.value(), Inbox.NONE, false, state)))
                : ApiResult.failed(((ApiResult.Failed<GroupAssignment>) group).error());
    }

    /** Plans the deletion of a consumer. */
    public ApiResult<List<MetaEntry>> delete(ClientInfo client, String stream, String consumer, Inbox reply) {
        if (clusterView.applied().stream(client.account(), stream) == null) {
            return ApiResult.failed(ApiErrors.STREAM_NOT_FOUND);
        }
        ConsumerAssignment assignment = clusterView.applied().consumer(client.account(), stream, consumer);
        if (assignment == null) {
            return ApiResult.failed(ApiErrors.CONSUMER_NOT_FOUND);
        }
        return singleEntry(new MetaEntry.RemoveConsumer(
                client, stream, consumer, assignment.group().name(), reply));
    }

    private static ApiResult<List<MetaEntry>> singleEntry(MetaEntry entry) {
        return new ApiResult.Ok<>(List.of(entry));
    }

    /**
     * Returns the configuration with the given pause deadline. Go's zero time removes the deadline, which resumes the
     * consumer.
     */
    public static ConsumerConfig withPauseUntil(ConsumerConfig config, Instant until) {
        ConsumerConfigBuilder builder = config.toBuilder().pauseUntil(ApiTime.isZero(until) ? null : until);
        return ConsumerDefaults.withRequiredApiLevel(builder.build());
    }
}
