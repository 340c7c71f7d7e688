package wavetank.core.server.handler;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.Page;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.Retention;
import wavetank.core.meta.ApiResult;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.replica.HostedConsumer;

/** Handler for requests that create, delete, list and query consumers, and for pull and step-down requests. */
final class ConsumerApi {
    private static final int NAMES_PAGE_SIZE = 1_024;
    private static final int LIST_PAGE_SIZE = 256;

    private final ApiContext api;
    private final ConsumerPlanner planner;
    private final InfoGatherer gatherer;
    private final StreamApi streams;

    ConsumerApi(ApiContext api, InfoGatherer gatherer, StreamApi streams) {
        this.api = api;
        this.planner = new ConsumerPlanner(api.clusterView);
        this.gatherer = gatherer;
        this.streams = streams;
    }

    void create(ApiCall call, ConsumerCreateSubject createSubject) {
        String type = "consumer_create_response";
        ApiError malformed = api.malformedError(call);
        if (malformed != null && api.meta.isLeader()) {
            api.fail(call, type, malformed);
            return;
        }
        if (!api.checkMetaLeader(call, type, null)) {
            return;
        }
        if (!(call.request() instanceof ApiRequest.ConsumerCreate request)) {
            api.fail(call, type, ApiErrors.BAD_REQUEST);
            return;
        }
        ApiResult<ApiRequest.ConsumerCreate> validated = createSubject.validate(request);
        if (validated instanceof ApiResult.Failed<ApiRequest.ConsumerCreate> failed) {
            api.fail(call, type, failed.error());
        } else if (validated instanceof ApiResult.Ok<ApiRequest.ConsumerCreate> ok) {
            create(call, ok.value());
        }
    }

    /**
     * Creates or updates the durable consumer that a mirror or source needs on an interest or work-queue stream. Does
     * nothing unless this server is the meta leader.
     */
    void createSourcingConsumer(String account, String stream, ConsumerConfig durable) {
        StreamAssignment upstream = api.meta.isLeader() ? api.meta.inflight().stream(account, stream) : null;
        if (upstream == null || upstream.config().retention() == Retention.LIMITS) {
            return;
        }
        ConsumerAssignment existing = api.meta.inflight().consumer(account, stream, durable.name());
        ConsumerConfig config = existing == null ? durable : withStartPositionOf(existing.config(), durable);
        ApiResult<List<MetaEntry>> decision = planner.create(
                new ClientInfo(account, "", upstream.group().cluster(), List.of()),
                new ApiRequest.ConsumerCreate(stream, config, "", false),
                api.server.limits(account),
                RaftView.NO_PEER,
                Inbox.NONE);
        if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
            api.meta.propose(ok.value());
        }
    }

    /**
     * Returns {@code requested} with the start position of {@code existing}. A newly elected leader of the mirror may
     * request a different position, but a real NATS server keeps the consumer's original one.
     */
    private static ConsumerConfig withStartPositionOf(ConsumerConfig existing, ConsumerConfig requested) {
        return requested.toBuilder()
                .deliverPolicy(existing.deliverPolicy())
                .optStartSeq(existing.optStartSeq())
                .optStartTime(existing.optStartTime())
                .build();
    }

    private void create(ApiCall call, ApiRequest.ConsumerCreate request) {
        String account = call.client().account();
        if (!isOffline(account, request) && planner.changesReplicaCount(account, request)) {
            String name = request.config().effectiveName();
            gatherer.gather(
                    account,
                    request.stream(),
                    List.of(name),
                    StreamApi.LEADER_LOOKUP_TIMEOUT,
                    gathered -> proposeCreate(
                            call, request, leaderIndex(gathered.consumers().get(name))));
        } else {
            proposeCreate(call, request, RaftView.NO_PEER);
        }
    }

    private int leaderIndex(@Nullable ConsumerInfo info) {
        return info == null || info.cluster() == null
                ? RaftView.NO_PEER
                : api.directory.indexOfName(info.cluster().leader());
    }

    private void proposeCreate(ApiCall call, ApiRequest.ConsumerCreate request, int leader) {
        String type = "consumer_create_response";
        ApiResult<List<MetaEntry>> decision = planner.create(
                call.client(),
                request,
                api.server.limits(call.client().account()),
                leader,
                call.reply().withoutAuditBody());
        if (decision instanceof ApiResult.Failed<List<MetaEntry>> failed) {
            api.fail(call, type, failed.error());
        } else if (isOffline(call.client().account(), request)) {
            api.failLater(call, type, ApiErrors.CONSUMER_OFFLINE, null, null);
        } else if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
            api.meta.propose(ok.value());
        }
    }

    /** Returns whether the consumer exists and all its servers are offline. */
    private boolean isOffline(String account, ApiRequest.ConsumerCreate request) {
        String name = request.config().effectiveName();
        ConsumerAssignment existing = api.meta.inflight().consumer(account, request.stream(), name);
        return existing != null && api.nodes.areAllOffline(existing.group().peerSet());
    }

    void delete(ApiCall call, String stream, String consumer) {
        String type = "consumer_delete_response";
        if (!api.checkMetaLeader(call, type, null)) {
            return;
        }
        ApiError bodyError = api.emptyBodyError(call);
        if (bodyError != null) {
            api.fail(call, type, bodyError);
            return;
        }
        ApiResult<List<MetaEntry>> decision =
                planner.delete(call.client(), stream, consumer, call.reply().withoutAuditBody());
        if (decision instanceof ApiResult.Failed<List<MetaEntry>> failed) {
            api.fail(call, type, failed.error());
        } else if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
            api.meta.propose(ok.value());
        }
    }

    void names(ApiCall call, String stream) {
        String type = "consumer_names_response";
        if (!api.checkMetaLeader(call, type, Page.NONE)) {
            return;
        }
        String account = call.client().account();
        if (api.meta.state().stream(account, stream) == null) {
            api.fail(call, type, ApiErrors.STREAM_NOT_FOUND, Page.NONE);
            return;
        }
        List<String> names = new ArrayList<>();
        for (ConsumerAssignment consumer : api.meta.state().consumers(account, stream)) {
            names.add(consumer.name());
        }
        Page page = Page.at(offset(call), names.size(), NAMES_PAGE_SIZE);
        api.respond(call, new ApiResponse.ConsumerNames(page, page.slice(names)));
    }

    private static int offset(ApiCall call) {
        return call.request() instanceof ApiRequest.ConsumerPage page ? page.offset() : 0;
    }

    void list(ApiCall call, String stream) {
        String type = "consumer_list_response";
        if (!api.checkMetaLeader(call, type, Page.NONE)) {
            return;
        }
        String account = call.client().account();
        if (!api.spec.isClustered() && api.meta.state().stream(account, stream) == null) {
            api.fail(call, type, ApiErrors.STREAM_NOT_FOUND, Page.NONE);
            return;
        }
        List<String> onlineNames = new ArrayList<>();
        List<String> missingNames = new ArrayList<>();
        List<ConsumerInfo> infos = new ArrayList<>();
        List<ConsumerAssignment> assignments = new ArrayList<>(api.meta.state().consumers(account, stream));
        Page page = Page.at(offset(call), assignments.size(), LIST_PAGE_SIZE);
        for (ConsumerAssignment consumer : page.slice(assignments)) {
            if (api.nodes.areAllOffline(consumer.group().peerSet())) {
                missingNames.add(consumer.name());
                infos.add(api.assetInfoFactory.offlineConsumerInfo(consumer));
            } else {
                onlineNames.add(consumer.name());
            }
        }
        gatherer.gather(account, stream, onlineNames, gathered -> {
            missingNames.addAll(gathered.missing());
            infos.addAll(gathered.consumers().values());
            api.respond(
                    call,
                    new ApiResponse.ConsumerList(
                            api.listResponsePage(page),
                            List.copyOf(infos),
                            List.copyOf(missingNames),
                            new TreeMap<>()));
        });
    }

    /**
     * Handles {@code CONSUMER.INFO}. The consumer leader responds; other servers report only that the consumer is
     * unknown, offline or leaderless.
     */
    void info(ApiCall call, String stream, String consumer) {
        String type = "consumer_info_response";
        String account = call.client().account();
        ApiError requestError = api.emptyBodyError(call);
        requestError = requestError == null ? api.apiLevelError(call) : requestError;
        StreamAssignment parent = api.meta.state().stream(account, stream);
        ConsumerAssignment assignment = api.meta.state().consumer(account, stream, consumer);
        if (assignment == null) {
            respondForUnknownConsumer(call, type, parent);
            return;
        }
        if (api.meta.isLeader() && api.nodes.areAllOffline(assignment.group().peerSet())) {
            api.failLater(call, type, ApiErrors.CONSUMER_OFFLINE, null, null);
            return;
        }
        HostedConsumer hosted = api.replicas.consumer(account, stream, consumer);
        if (hosted == null && assignment.creationError() != null) {
            respondForFailedConsumer(call, type, assignment);
            return;
        }
        RaftMember member = hosted == null ? null : hosted.node().memberOrNull();
        if (api.isGroupLeaderless(member)) {
            api.fail(call, type, ApiErrors.NOT_AVAILABLE);
        } else if (hosted != null && hosted.node().isLeader()) {
            if (requestError == null) {
                hosted.node().removeStalePullRequests();
                api.respond(call, new ApiResponse.Consumer(type, api.assetInfoFactory.consumer(hosted, true)));
            } else {
                api.fail(call, type, requestError);
            }
        } else if (api.meta.isLeaderless()) {
            api.failLater(call, type, ApiErrors.NOT_AVAILABLE, null, member);
        } else if (hosted != null && api.isPreferredLeaderOfNewGroup(assignment.group(), member)) {
            api.respond(call, new ApiResponse.Consumer(type, api.assetInfoFactory.consumer(hosted, true)));
        }
    }

    /**
     * Responds to an info request for a consumer that no server could create. For a replicated consumer, the preferred
     * leader responds as if the consumer had just been created. For an unreplicated one, its server responds that the
     * consumer was not found.
     */
    private void respondForFailedConsumer(ApiCall call, String type, ConsumerAssignment assignment) {
        if (assignment.group().isSoleMember(api.spec.index())) {
            api.fail(call, type, ApiErrors.CONSUMER_NOT_FOUND);
        } else if (assignment.group().preferred() == api.spec.index()) {
            api.respond(call, new ApiResponse.Consumer(type, api.assetInfoFactory.failedConsumerInfo(assignment)));
        }
    }

    private void respondForUnknownConsumer(ApiCall call, String type, @Nullable StreamAssignment parent) {
        if (api.meta.isLeader()) {
            ApiError requestError = api.emptyBodyError(call);
            requestError = requestError == null && !api.spec.isClustered() ? api.apiLevelError(call) : requestError;
            if (requestError != null) {
                api.fail(call, type, requestError);
            } else if (!api.isJetStreamEnabled(call.client().account())) {
                api.fail(call, type, ApiErrors.NOT_ENABLED_FOR_ACCOUNT);
            } else {
                api.fail(call, type, parent == null ? ApiErrors.STREAM_NOT_FOUND : ApiErrors.CONSUMER_NOT_FOUND);
            }
        } else if (api.meta.isLeaderless()) {
            api.failLater(call, type, ApiErrors.NOT_AVAILABLE, null, api.meta.memberOrNull());
        }
    }

    /** Handles {@code CONSUMER.LEADER.STEPDOWN}. */
    void stepDown(ApiCall call, String stream, String consumer) {
        String type = "consumer_leader_stepdown_response";
        if (api.meta.isLeaderless()) {
            api.fail(call, type, ApiErrors.NOT_AVAILABLE);
            return;
        }
        String account = call.client().account();
        StreamAssignment parent = api.meta.state().stream(account, stream);
        if (parent == null) {
            if (api.meta.isLeader()) {
                boolean enabled = api.isJetStreamEnabled(account);
                api.fail(call, type, enabled ? ApiErrors.STREAM_NOT_FOUND : ApiErrors.NOT_ENABLED_FOR_ACCOUNT);
            }
            return;
        }
        ApiError levelError = api.apiLevelError(call);
        ConsumerAssignment assignment = api.meta.state().consumer(account, stream, consumer);
        if (levelError != null || assignment == null) {
            api.fail(call, type, levelError == null ? ApiErrors.CONSUMER_NOT_FOUND : levelError);
            return;
        }
        HostedConsumer hosted = api.replicas.consumer(account, stream, consumer);
        if (hosted == null) {
            if (assignment.creationError() != null && assignment.group().isSoleMember(api.spec.index())) {
                api.fail(call, type, ApiErrors.CONSUMER_NOT_FOUND);
            }
            return;
        }
        RaftMember member = hosted.node().memberOrNull();
        if (!hosted.node().isLeader()) {
            if (api.isGroupLeaderless(member)) {
                api.fail(call, type, ApiErrors.NOT_AVAILABLE);
            }
        } else if (member == null) {
            api.respond(call, new ApiResponse.Success(type));
        } else {
            streams.stepDown(call, type, member);
        }
    }

    /** Handles a pull request. Only the consumer leader subscribes to pull requests. */
    void pullMessages(ApiCall call, String stream, String consumer) {
        HostedConsumer hosted = api.replicas.consumer(call.client().account(), stream, consumer);
        if (hosted == null || !hosted.node().isLeader()) {
            return;
        }
        if (api.apiLevelError(call) != null) {
            hosted.node().rejectPull(call.reply(), 412, "Required Api Level");
        } else if (call.request() instanceof ApiRequest.Malformed malformed) {
            hosted.node().rejectPull(call.reply(), 400, "Bad Request - " + malformed.error());
        } else {
            hosted.node()
                    .onPullRequest(
                            call.request() instanceof ApiRequest.Next next ? next : ApiRequest.Next.ONE, call.reply());
        }
    }
}
