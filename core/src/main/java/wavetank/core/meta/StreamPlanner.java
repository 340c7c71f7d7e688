package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.placement.PlacementResult;
import wavetank.core.raft.RaftView;

/** Computes the meta log entries that create, update or delete a stream (NATS {@code jsClusteredStreamRequest}). */
public final class StreamPlanner {

    private final ClusterView clusterView;
    private final ReassignmentPolicy policy;
    private final GroupFactory groupFactory;

    public StreamPlanner(ClusterView clusterView, ReassignmentPolicy policy) {
        this.clusterView = clusterView;
        this.policy = policy;
        this.groupFactory = new GroupFactory(clusterView);
    }

    /** Plans the creation of a stream. If an identical stream exists, its assignment is proposed again. */
    public ApiResult<List<MetaEntry>> create(
            ClientInfo client, ApiRequest.StreamCreate request, AccountLimits limits, Inbox reply) {
        ApiResult<StreamConfig> validated =
                validateAndApplyDefaults(request.config(), request.pedantic(), client.account(), limits);
        if (validated instanceof ApiResult.Failed<StreamConfig> failed) {
            return ApiResult.failed(failed.error());
        }
        StreamConfig config = ((ApiResult.Ok<StreamConfig>) validated).value();
        if (clusterView.isStandalone() && config.numReplicas() > 1) {
            return ApiResult.failed(ApiErrors.STREAM_REPLICAS_NOT_SUPPORTED);
        }
        StreamAssignment existing = clusterView.inflight().stream(client.account(), config.name());
        if (existing != null) {
            return existing.config().equals(config)
                    ? singleEntry(new MetaEntry.AssignStream(existing.withRequest(client, reply)))
                    : ApiResult.failed(ApiErrors.STREAM_NAME_EXISTS);
        }
        if (clusterView.inflight().subjectsOverlapOtherStream(client.account(), config)) {
            return ApiResult.failed(ApiErrors.STREAM_SUBJECT_OVERLAP);
        }
        return place(client, config, limits, reply, false);
    }

    /**
     * Plans the assignment of a stream to be restored from a backup. Clustered servers do not check for subject overlap
     * here.
     */
    public ApiResult<List<MetaEntry>> restore(
            ClientInfo client, StreamConfig requested, AccountLimits limits, Inbox reply) {
        ApiResult<StreamConfig> validated = validateAndApplyDefaults(requested, false, client.account(), limits);
        if (validated instanceof ApiResult.Failed<StreamConfig> failed) {
            return ApiResult.failed(failed.error());
        }
        StreamConfig config = ((ApiResult.Ok<StreamConfig>) validated).value();
        ApiError error = ApiResult.firstError(
                () -> clusterView.isStandalone() && config.numReplicas() > 1
                        ? ApiErrors.STREAM_REPLICAS_NOT_SUPPORTED
                        : null,
                () -> clusterView.inflight().stream(client.account(), config.name()) == null
                        ? null
                        : ApiErrors.STREAM_NAME_EXISTS_RESTORE_FAILED,
                () -> clusterView.isStandalone()
                                && clusterView.inflight().subjectsOverlapOtherStream(client.account(), config)
                        ? ApiErrors.STREAM_SUBJECT_OVERLAP
                        : null);
        return error == null ? place(client, config, limits, reply, true) : ApiResult.failed(error);
    }

    private ApiResult<List<MetaEntry>> place(
            ClientInfo client, StreamConfig config, AccountLimits limits, Inbox reply, boolean awaitsRestore) {
        ApiError capacityError = AccountLimitValidator.capacityError(
                config,
                limits,
                () -> clusterView.inflight().streams(client.account()).values());
        if (capacityError != null) {
            return ApiResult.failed(capacityError);
        }
        ApiResult<GroupAssignment> group =
                groupFactory.forStream(clusterView.isStandalone() ? withoutPlacement(config) : config, client);
        if (group instanceof ApiResult.Failed<GroupAssignment> failed) {
            return ApiResult.failed(failed.error());
        }
        ApiError creationError = ApiResult.firstError(
                () -> clusterView.isStandalone() ? null : StreamConfigValidator.counterError(config),
                () -> SourceConfigValidator.filtersError(config));
        if (creationError != null) {
            return ApiResult.failed(creationError);
        }
        GroupAssignment placed = ((ApiResult.Ok<GroupAssignment>) group).value();
        String syncSubject = "$JSC.SYNC." + clusterView.randomId();
        return singleEntry(new MetaEntry.AssignStream(new StreamAssignment(
                client, clusterView.wallTime(), config, placed, syncSubject, reply, awaitsRestore)));
    }

    private static StreamConfig withoutPlacement(StreamConfig config) {
        return config.toBuilder().placement(null).build();
    }

    /** Validates a requested configuration and adds the defaults and the server's metadata. */
    private ApiResult<StreamConfig> validateAndApplyDefaults(
            StreamConfig requested, boolean pedantic, String account, AccountLimits limits) {
        ApiResult<StreamConfig> validated =
                StreamConfigValidator.validate(requested, pedantic, name -> findConfig(account, name), limits);
        return validated instanceof ApiResult.Ok<StreamConfig> ok
                ? new ApiResult.Ok<>(withRequiredApiLevel(withMirrorSettings(ok.value(), account)))
                : validated;
    }

    private @Nullable StreamConfig findConfig(String account, String name) {
        StreamAssignment stream = clusterView.inflight().stream(account, name);
        return stream == null ? null : stream.config();
    }

    /**
     * Adjusts a mirror's configuration. {@code mirror_direct} follows the upstream's {@code allow_direct} regardless of
     * the request, and a clustered mirror has no duplicate window (NATS {@code fixCfgMirrorWithDedupWindow}).
     */
    private StreamConfig withMirrorSettings(StreamConfig config, String account) {
        StreamSource mirror = config.mirror();
        if (mirror == null) {
            return config;
        }
        StreamConfigBuilder builder =
                config.toBuilder().duplicateWindowNanos(clusterView.isStandalone() ? config.duplicateWindowNanos() : 0);
        StreamConfig upstream = mirror.external() == null ? findConfig(account, mirror.name()) : null;
        builder.mirrorDirect(upstream == null ? config.mirrorDirect() : upstream.allowDirect());
        return builder.build();
    }

    /** Records the required API level in the metadata. */
    private static StreamConfig withRequiredApiLevel(StreamConfig config) {
        StreamConfigBuilder builder = config.toBuilder();
        SortedMap<String, String> metadata = new TreeMap<>(config.metadata());
        metadata.put(StreamConfigValidator.REQUIRED_API_LEVEL_KEY, Integer.toString(requiredApiLevel(config)));
        metadata.remove("_nats.ver");
        metadata.remove("_nats.level");
        builder.metadata(metadata);
        return builder.build();
    }

    private static int requiredApiLevel(StreamConfig config) {
        if (config.allowBatched()) {
            return 4;
        }
        if (config.allowAtomic()
                || config.allowMsgCounter()
                || config.allowMsgSchedules()
                || config.persistMode().equals(StreamConfigValidator.ASYNC)) {
            return 2;
        }
        return config.allowMsgTtl() || config.subjectDeleteMarkerTtlNanos() > 0 ? 1 : 0;
    }

    /** Plans the deletion of a stream. */
    public ApiResult<List<MetaEntry>> delete(ClientInfo client, String stream, Inbox reply) {
        return clusterView.inflight().stream(client.account(), stream) == null
                ? ApiResult.failed(ApiErrors.STREAM_NOT_FOUND)
                : singleEntry(new MetaEntry.RemoveStream(client, stream, reply));
    }

    /** Returns whether the update reduces the replica count, so that planning needs to know the stream's leader. */
    public boolean reducesReplicaCount(String account, StreamConfig next) {
        StreamAssignment current = clusterView.inflight().stream(account, next.name());
        return current != null && next.numReplicas() < current.config().numReplicas();
    }

    /**
     * Validates the configuration in an update request and applies defaults, without comparing it with the existing
     * stream.
     */
    public ApiResult<StreamConfig> validateUpdate(
            String account, ApiRequest.StreamUpdate request, AccountLimits limits) {
        return validateAndApplyDefaults(request.config(), request.pedantic(), account, limits);
    }

    /**
     * Plans an update to a configuration returned by {@link #validateUpdate}.
     *
     * @param leader the stream's current leader, or {@link RaftView#NO_PEER} if it is unknown
     */
    public ApiResult<List<MetaEntry>> update(
            ClientInfo client, StreamConfig config, AccountLimits limits, int leader, Inbox reply) {
        StreamAssignment current = clusterView.inflight().stream(client.account(), config.name());
        if (current == null) {
            return ApiResult.failed(ApiErrors.STREAM_NOT_FOUND);
        }
        ApiError error = ApiResult.firstError(
                () -> StreamConfigValidator.counterError(config),
                () -> StreamConfigValidator.updateError(current.config(), config),
                () -> AccountLimitValidator.capacityError(
                        config,
                        limits,
                        () -> clusterView.inflight().streams(client.account()).values()),
                () -> AccountLimitValidator.growthError(
                        current.config(), config, clusterView.reservableBytes(config.storage())),
                () -> clusterView.inflight().subjectsOverlapOtherStream(client.account(), config)
                        ? ApiErrors.STREAM_SUBJECT_OVERLAP
                        : null,
                () -> consumerLimitsError(current.config().consumerLimits(), config, client.account()));
        if (error != null) {
            return ApiResult.failed(error);
        }
        boolean changesReplicas =
                !clusterView.isStandalone() && current.config().numReplicas() != config.numReplicas();
        boolean changesPlacement =
                !clusterView.isStandalone() && isMove(current.config().placement(), config.placement());
        int surplusPeers = current.group().peers().size() - current.config().numReplicas();
        if (changesPlacement && surplusPeers != 0
                || changesReplicas && surplusPeers > 0 && !policy.allowsScalingDuringMove()) {
            return ApiResult.failed(ApiErrors.moveInProgress(
                    "total peers: " + current.group().peers().size()));
        }
        if (changesPlacement && changesReplicas) {
            return ApiResult.failed(ApiErrors.STREAM_MOVE_AND_SCALE);
        }
        StreamAssignment next = current.withConfig(config.sealed() ? StreamConfigValidator.sealed(config) : config)
                .withRequest(client, reply);
        if (changesPlacement) {
            return move(next, client);
        }
        if (changesReplicas) {
            return config.numReplicas() > current.config().numReplicas() ? scaleUp(next) : scaleDown(next, leader);
        }
        return singleEntry(new MetaEntry.UpdateStream(
                next.withGroup(next.group().withPreferred(RaftView.NO_PEER).withScaleUp(false))));
    }

    /** Returns an error if existing consumers violate the stream's new consumer limits, otherwise null. */
    private @Nullable ApiError consumerLimitsError(ConsumerLimits oldLimits, StreamConfig config, String account) {
        if (config.consumerLimits().equals(oldLimits)) {
            return null;
        }
        List<String> violating = new ArrayList<>();
        for (ConsumerAssignment consumer :
                clusterView.inflight().consumers(account, config.name()).values()) {
            if (ConsumerConfigValidator.limitError(consumer.config(), config, AccountLimits.UNLIMITED) != null) {
                violating.add(consumer.name());
            }
        }
        return violating.isEmpty()
                ? null
                : ApiErrors.streamUpdate("change to limits violates consumers: " + String.join(", ", violating));
    }

    private static boolean isMove(@Nullable Placement old, @Nullable Placement next) {
        return next != null && !Objects.equals(old, next);
    }

    private ApiResult<List<MetaEntry>> scaleUp(StreamAssignment next) {
        GroupAssignment group = next.group();
        PlacementResult result = groupFactory.select(
                next.config(), group.cluster(), next.config().numReplicas(), group.peers(), 0, List.of());
        if (result instanceof PlacementResult.Rejected failed) {
            return ApiResult.failed(ApiErrors.noPeers(failed.error().description()));
        }
        List<Integer> peers = ((PlacementResult.Placed) result).peers();
        GroupAssignment scaled = group.withPeers(peers).withScaleUp(true).withPreferred(RaftView.NO_PEER);
        if (!group.isReplicated()) {
            scaled = scaled.withName(groupFactory.newName("S", peers.size(), group.storage()))
                    .withPreferred(group.peers().get(0));
        }
        return planUpdateWithConsumers(next.withGroup(scaled), group);
    }

    private ApiResult<List<MetaEntry>> scaleDown(StreamAssignment next, int leader) {
        GroupAssignment group = next.group();
        int replicas = next.config().numReplicas();
        GroupAssignment scaled = groupFactory.shrink(group, leader, replicas);
        if (replicas == 1) {
            scaled = scaled.withName(groupFactory.newName("S", 1, group.storage()))
                    .withPreferred(scaled.peers().get(0));
        }
        return planUpdateWithConsumers(next.withGroup(scaled), group);
    }

    /** Plans a move to a new placement by appending the target peers. The stream leader later drops the old peers. */
    private ApiResult<List<MetaEntry>> move(StreamAssignment next, ClientInfo client) {
        ApiResult<GroupAssignment> target = groupFactory.forStream(next.config(), client);
        if (target instanceof ApiResult.Failed<GroupAssignment> failed) {
            return ApiResult.failed(failed.error());
        }
        List<Integer> targetPeers =
                ((ApiResult.Ok<GroupAssignment>) target).value().peers();
        List<Integer> peers = new ArrayList<>();
        for (int peer : next.group().peers()) {
            if (!targetPeers.contains(peer)) {
                peers.add(peer);
            }
        }
        peers.addAll(targetPeers);
        return planMove(next, peers);
    }

    /**
     * Plans the assignment of a stream and its consumers to {@code peers}. The last entries of that list, one per
     * replica, are the destination of the move. If the list contains only those, the assignment is final and no peers
     * remain to be removed.
     */
    ApiResult<List<MetaEntry>> planMove(StreamAssignment next, List<Integer> peers) {
        int replicas = next.config().numReplicas();
        List<Integer> targetPeers = peers.subList(peers.size() - replicas, peers.size());
        GroupAssignment group = next.group();
        GroupAssignment moving = group.withPeers(peers)
                .withScaleUp(false)
                .withPreferred(
                        group.isReplicated() ? RaftView.NO_PEER : group.peers().get(0));
        List<MetaEntry> entries = new ArrayList<>();
        entries.add(new MetaEntry.UpdateStream(next.withGroup(moving)));
        for (ConsumerAssignment consumer :
                clusterView.inflight().consumers(next.account(), next.name()).values()) {
            entries.add(new MetaEntry.AssignConsumer(
                    planMove(consumer, next.config(), targetPeers, peers.size() > replicas)));
        }
        return new ApiResult.Ok<>(List.copyOf(entries));
    }

    /**
     * Returns a consumer's assignment for a stream move. It lists the consumer's current peers that are not target
     * peers, followed by one target peer per replica, preferring those that the consumer already uses. For a cancelled
     * move, it lists only the target peers.
     */
    private ConsumerAssignment planMove(
            ConsumerAssignment consumer, StreamConfig stream, List<Integer> targetPeers, boolean isMoving) {
        GroupAssignment group = consumer.group();
        List<Integer> target = new ArrayList<>(targetPeers);
        groupFactory.shuffle(target);
        List<Integer> peers = new ArrayList<>();
        for (int peer : group.peers()) {
            if (target.remove((Integer) peer)) {
                target.add(peer);
            } else if (isMoving) {
                peers.add(peer);
            }
        }
        int replicas = ConsumerPlanner.replicas(consumer.config(), stream);
        peers.addAll(target.subList(target.size() - replicas, target.size()));
        int preferred = group.isReplicated() ? group.preferred() : group.peers().get(0);
        GroupAssignment moving =
                group.withPeers(peers).withPreferred(peers.contains(preferred) ? preferred : RaftView.NO_PEER);
        return consumer.withGroup(moving.withScaleUp(false)).withRequest(consumer.client(), Inbox.NONE);
    }

    /** Returns the stream's update entry, followed by entries for the consumers whose peers change with it. */
    private ApiResult<List<MetaEntry>> planUpdateWithConsumers(StreamAssignment next, GroupAssignment before) {
        List<MetaEntry> entries = new ArrayList<>();
        entries.add(new MetaEntry.UpdateStream(next));
        for (ConsumerAssignment consumer :
                clusterView.inflight().consumers(next.account(), next.name()).values()) {
            GroupAssignment group = consumerGroup(consumer, next, before);
            if (group != null) {
                entries.add(new MetaEntry.AssignConsumer(
                        consumer.withConfig(configForGroupSize(consumer, group)).withGroup(group)));
            }
        }
        return new ApiResult.Ok<>(List.copyOf(entries));
    }

    private @Nullable GroupAssignment consumerGroup(
            ConsumerAssignment consumer, StreamAssignment next, GroupAssignment before) {
        List<Integer> streamPeers = next.group().peers();
        GroupAssignment current = consumer.group();
        boolean inheritsReplicaCount = consumer.config().numReplicas() == 0
                && (consumer.config().isDurable() || !consumer.config().name().isEmpty());
        boolean usesStreamPeers = inheritsReplicaCount
                || current.peers().size() > streamPeers.size()
                || next.config().retention() != Retention.LIMITS;
        if (usesStreamPeers) {
            boolean grows = streamPeers.size() > before.peers().size();
            GroupAssignment group = current.withPeers(streamPeers)
                    .withPreferred(
                            !current.isReplicated() && grows ? current.peers().get(0) : RaftView.NO_PEER)
                    .withScaleUp(!current.isReplicated() && grows);
            return renameIfNeeded(group, current);
        }
        if (streamPeers.containsAll(current.peers())) {
            return null;
        }
        List<Integer> candidates = new ArrayList<>(streamPeers);
        groupFactory.shuffle(candidates);
        List<Integer> peers = candidates.subList(0, Math.min(current.peers().size(), candidates.size()));
        return renameIfNeeded(current.withPeers(peers).withPreferred(RaftView.NO_PEER), current);
    }

    /** Gives the group a new name if it grows from one peer to several, or shrinks from several to one. */
    private GroupAssignment renameIfNeeded(GroupAssignment group, GroupAssignment before) {
        boolean eitherIsUnreplicated = !group.isReplicated() || !before.isReplicated();
        return eitherIsUnreplicated && group.isReplicated() != before.isReplicated()
                ? group.withName(groupFactory.newName("C", group.peers().size(), group.storage()))
                : group;
    }

    private static ConsumerConfig configForGroupSize(ConsumerAssignment consumer, GroupAssignment group) {
        if (consumer.config().numReplicas() == 0) {
            return consumer.config();
        }
        return consumer.config().toBuilder().numReplicas(group.peers().size()).build();
    }

    private static ApiResult<List<MetaEntry>> singleEntry(MetaEntry entry) {
        return new ApiResult.Ok<>(List.of(entry));
    }
}
