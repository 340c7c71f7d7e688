package wavetank.core.server.handler;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Page;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.subject.Subjects;
import wavetank.core.meta.ApiResult;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.meta.StreamPlanner;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.meta.MetaMembership;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.stream.store.MessageSearch;
import wavetank.core.stream.store.StoredMessage;

/** Handler for stream requests. Every server receives each request; the meta leader or the stream leader responds. */
final class StreamApi {
    private static final int NAMES_PAGE_SIZE = 1_024;
    private static final int LIST_PAGE_SIZE = 256;
    private static final int SUBJECTS_PAGE_SIZE = 100_000;
    static final long LEADER_LOOKUP_TIMEOUT = 2 * SECOND;

    private final ApiContext api;
    private final StreamPlanner planner;
    private final MetaMembership membership;
    private final InfoGatherer gatherer;

    StreamApi(ApiContext api, StreamPlanner planner, MetaMembership membership, InfoGatherer gatherer) {
        this.api = api;
        this.planner = planner;
        this.membership = membership;
        this.gatherer = gatherer;
    }

    // ---- handled by the meta leader

    void create(ApiCall call, String name) {
        String type = "stream_create_response";
        if (!api.checkMetaLeader(call, type, null)) {
            return;
        }
        if (!(call.request() instanceof ApiRequest.StreamCreate request)) {
            api.fail(call, type, ApiErrors.BAD_REQUEST);
            return;
        }
        StreamConfig config = request.config();
        ApiError error = validateStreamName(name, config);
        if (error == null && config.sealed()) {
            error = ApiErrors.streamInvalidConfig("stream configuration for create can not be sealed");
        }
        if (error == null && config.mirrorDirect() && config.mirror() == null) {
            error = ApiErrors.streamInvalidConfig("stream has no mirror but does have mirror direct");
        }
        if (error != null) {
            api.fail(call, type, error);
            return;
        }
        propose(
                call,
                type,
                planner.create(
                        call.client(),
                        request,
                        api.server.limits(call.client().account()),
                        call.reply().withoutAuditBody()));
    }

    private static @Nullable ApiError validateStreamName(String name, StreamConfig config) {
        if (!name.equals(config.name())) {
            return ApiErrors.STREAM_MISMATCH;
        }
        return name.contains("\\") || name.contains("/") ? ApiErrors.STREAM_NAME_CONTAINS_PATH_SEPARATORS : null;
    }

    private void propose(ApiCall call, String type, ApiResult<List<MetaEntry>> decision) {
        if (decision instanceof ApiResult.Failed<List<MetaEntry>> failure) {
            api.fail(call, type, failure.error());
        } else if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
            api.meta.propose(ok.value());
        }
    }

    void update(ApiCall call, String name) {
        String type = "stream_update_response";
        if (!api.checkMetaLeader(call, type, null)) {
            return;
        }
        if (!(call.request() instanceof ApiRequest.StreamUpdate request)) {
            api.fail(call, type, ApiErrors.BAD_REQUEST);
            return;
        }
        String account = call.client().account();
        ApiResult<StreamConfig> validated = planner.validateUpdate(account, request, api.server.limits(account));
        if (validated instanceof ApiResult.Failed<StreamConfig> failure) {
            api.fail(call, type, failure.error());
            return;
        }
        StreamConfig newConfig = ((ApiResult.Ok<StreamConfig>) validated).value();
        StreamAssignment current = api.meta.inflight().stream(account, name);
        if (!name.equals(newConfig.name())) {
            api.fail(call, type, ApiErrors.STREAM_MISMATCH);
        } else if (current != null && api.nodes.areAllOffline(current.group().peerSet())) {
            api.failLater(call, type, ApiErrors.STREAM_OFFLINE, null, null);
        } else if (planner.reducesReplicaCount(account, newConfig)) {
            gatherer.gather(account, "", List.of(name), LEADER_LOOKUP_TIMEOUT, gathered -> {
                StreamInfo info = gathered.streams().get(name);
                int leader = info == null || info.cluster() == null
                        ? RaftView.NO_PEER
                        : api.directory.indexOfName(info.cluster().leader());
                update(call, type, newConfig, leader);
            });
        } else {
            update(call, type, newConfig, RaftView.NO_PEER);
        }
    }

    private void update(ApiCall call, String type, StreamConfig newConfig, int leader) {
        AccountLimits limits = api.server.limits(call.client().account());
        propose(
                call,
                type,
                planner.update(
                        call.client(), newConfig, limits, leader, call.reply().withoutAuditBody()));
    }

    void delete(ApiCall call, String name) {
        String type = "stream_delete_response";
        if (!api.checkMetaLeader(call, type, null)) {
            return;
        }
        ApiError bodyError = api.emptyBodyError(call);
        if (bodyError != null) {
            api.fail(call, type, bodyError);
            return;
        }
        propose(call, type, planner.delete(call.client(), name, call.reply().withoutAuditBody()));
    }

    void names(ApiCall call) {
        String type = "stream_names_response";
        ApiRequest.StreamPage page = pageRequest(call);
        if (api.checkMetaLeader(call, type, Page.NONE)) {
            List<String> names = new ArrayList<>();
            for (StreamAssignment stream : matchingStreams(call, page)) {
                names.add(stream.name());
            }
            Page responsePage = Page.at(page.offset(), names.size(), NAMES_PAGE_SIZE);
            api.respond(call, new ApiResponse.StreamNames(responsePage, responsePage.slice(names)));
        }
    }

    private static ApiRequest.StreamPage pageRequest(ApiCall call) {
        return call.request() instanceof ApiRequest.StreamPage page ? page : new ApiRequest.StreamPage(0, "");
    }

    private List<StreamAssignment> matchingStreams(ApiCall call, ApiRequest.StreamPage page) {
        List<StreamAssignment> streams = new ArrayList<>();
        for (StreamAssignment stream : api.meta.state().streams(call.client().account())) {
            if (page.subject().isEmpty() || matchesSubject(stream, page.subject())) {
                streams.add(stream);
            }
        }
        return streams;
    }

    private static boolean matchesSubject(StreamAssignment stream, String subject) {
        for (String streamSubject : stream.config().subjects()) {
            if (Subjects.overlap(streamSubject, subject)) {
                return true;
            }
        }
        return stream.config().subjects().isEmpty() && stream.name().equals(subject);
    }

    void list(ApiCall call) {
        String type = "stream_list_response";
        if (!api.checkMetaLeader(call, type, Page.NONE)) {
            return;
        }
        ApiRequest.StreamPage page = pageRequest(call);
        List<StreamAssignment> assignments = matchingStreams(call, page);
        Page responsePage = Page.at(page.offset(), assignments.size(), LIST_PAGE_SIZE);
        List<String> onlineNames = new ArrayList<>();
        TreeMap<String, StreamInfo> infos = new TreeMap<>();
        List<String> missingNames = new ArrayList<>();
        for (StreamAssignment stream : responsePage.slice(assignments)) {
            if (api.nodes.areAllOffline(stream.group().peerSet())) {
                infos.put(stream.name(), api.assetInfoFactory.offlineStreamInfo(stream));
                missingNames.add(stream.name());
            } else {
                onlineNames.add(stream.name());
            }
        }
        gatherer.gather(call.client().account(), "", onlineNames, gathered -> {
            infos.putAll(gathered.streams());
            missingNames.addAll(gathered.missing());
            api.respond(
                    call,
                    new ApiResponse.StreamList(
                            api.listResponsePage(responsePage),
                            List.copyOf(infos.values()),
                            List.copyOf(missingNames),
                            new TreeMap<>()));
        });
    }

    /** Handles {@code STREAM.PEER.REMOVE}. The response is sent before the new assignment commits. */
    void removePeer(ApiCall call, String name) {
        String type = "stream_remove_peer_response";
        if (!api.checkMetaLeader(call, type, null)) {
            return;
        }
        if (!(call.request() instanceof ApiRequest.PeerRemove request)
                || request.peer().isEmpty()) {
            api.fail(call, type, ApiErrors.BAD_REQUEST);
            return;
        }
        StreamAssignment stream = api.meta.inflight().stream(call.client().account(), name);
        if (stream == null) {
            api.fail(call, type, ApiErrors.STREAM_NOT_FOUND);
            return;
        }
        int peer = api.directory.indexOfName(request.peer());
        if (peer < 0) {
            peer = api.directory.indexOfId(request.peer());
        }
        if (!stream.group().isMember(peer)) {
            api.fail(call, type, ApiErrors.PEER_NOT_MEMBER);
            return;
        }
        boolean replaced = membership.removeFromStream(stream, peer);
        if (replaced) {
            api.respond(call, new ApiResponse.Success(type));
        } else {
            api.fail(call, type, ApiErrors.PEER_REMAP_FAILED);
        }
    }

    // ---- handled by the stream leader

    /** Handles {@code STREAM.INFO}. The stream leader responds, or every member if the group is leaderless. */
    void info(ApiCall call, String name) {
        String type = "stream_info_response";
        String account = call.client().account();
        StreamAssignment assignment = api.meta.state().stream(account, name);
        RaftMember metaMember = api.meta.memberOrNull();
        if (assignment == null) {
            respondForUnknownStream(call, type, Page.NONE, metaMember);
            return;
        }
        if (api.meta.isLeader() && api.nodes.areAllOffline(assignment.group().peerSet())) {
            api.failLater(call, type, ApiErrors.STREAM_OFFLINE, Page.NONE, null);
            return;
        }
        HostedStream hosted = api.replicas.stream(account, name);
        RaftMember member = hosted == null ? null : hosted.node().memberOrNull();
        if (hosted != null && hosted.node().isLeader() || api.isGroupLeaderless(member)) {
            respondWithInfo(call, type, hosted);
        } else if (api.meta.isLeaderless()) {
            api.failLater(call, type, ApiErrors.NOT_AVAILABLE, Page.NONE, member);
        } else if (api.isPreferredLeaderOfNewGroup(assignment.group(), member)) {
            respondWithInfo(call, type, hosted);
        }
    }

    private void respondForUnknownStream(ApiCall call, String type, Page page, @Nullable RaftMember metaMember) {
        if (api.meta.isLeader()) {
            ApiError requestError = api.spec.isClustered() ? null : api.requestError(call);
            ApiError lookupError = api.isJetStreamEnabled(call.client().account())
                    ? ApiErrors.STREAM_NOT_FOUND
                    : ApiErrors.NOT_ENABLED_FOR_ACCOUNT;
            api.fail(call, type, requestError == null ? lookupError : requestError, page);
        } else if (api.meta.isLeaderless()) {
            api.failLater(call, type, ApiErrors.NOT_AVAILABLE, page, metaMember);
        }
    }

    private void respondWithInfo(ApiCall call, String type, @Nullable HostedStream hosted) {
        if (hosted == null) {
            return;
        }
        ApiError requestError = api.requestError(call);
        if (requestError != null) {
            api.fail(call, type, requestError, Page.NONE);
            return;
        }
        ApiRequest.StreamDetails details = call.request() instanceof ApiRequest.StreamDetails requested
                ? requested
                : new ApiRequest.StreamDetails(0, false, "");
        StreamInfo info = api.assetInfoFactory.forInfoRequest(hosted, details, call.client());
        int subjectCount = info.state().subjects().size();
        Page page = subjectCount == 0
                ? Page.NONE
                : new Page(subjectCount, Math.max(0, details.offset()), SUBJECTS_PAGE_SIZE);
        api.respond(call, new ApiResponse.Stream(type, info.withSubjectsPage(page), false, page));
    }

    /** Handles {@code STREAM.LEADER.STEPDOWN}. */
    void stepDown(ApiCall call, String name) {
        String type = "stream_leader_stepdown_response";
        HostedStream hosted = requireMetaAndStreamLeader(call, type, name, api.apiLevelError(call));
        if (hosted == null) {
            return;
        }
        RaftMember member = hosted.node().memberOrNull();
        if (member == null) {
            api.respond(call, new ApiResponse.Success(type));
            return;
        }
        stepDown(call, type, member);
    }

    /**
     * Makes the leader of a replicated stream or consumer step down. The request body is validated only here, so it is
     * ignored for unreplicated streams and consumers.
     */
    void stepDown(ApiCall call, String type, RaftMember member) {
        ApiError malformed = api.malformedError(call);
        if (malformed != null) {
            api.fail(call, type, malformed);
            return;
        }
        StepDownSelector.Successor choice = StepDownSelector.select(api, call.request(), member.view());
        if (choice instanceof StepDownSelector.Successor.Rejected failure) {
            api.fail(call, type, failure.error());
        } else if (choice instanceof StepDownSelector.Successor.Peer successor) {
            boolean steppedDown = member.stepDown(successor.peer(), api.nodes.online());
            if (steppedDown) {
                api.respond(call, new ApiResponse.Success(type));
            } else {
                api.fail(call, type, ApiErrors.raft("raft: not leader"));
            }
        }
    }

    /** Like {@link #requireStreamLeader}, but also fails the request if the meta group is leaderless. */
    private @Nullable HostedStream requireMetaAndStreamLeader(
            ApiCall call, String type, String name, @Nullable ApiError requestError) {
        if (api.meta.isLeaderless()) {
            api.fail(call, type, ApiErrors.NOT_AVAILABLE);
            return null;
        }
        return requireStreamLeader(call, type, name, requestError);
    }

    /**
     * Returns the stream if this server leads it and the request is valid. Otherwise returns null, after sending an
     * error response if this server is responsible for it.
     *
     * @param requestError the request's validation error, or null
     */
    private @Nullable HostedStream requireStreamLeader(
            ApiCall call, String type, String name, @Nullable ApiError requestError) {
        String account = call.client().account();
        if (requestError != null && !api.spec.isClustered() && api.isJetStreamEnabled(account)) {
            api.fail(
                    call,
                    type,
                    requestError); // a standalone server validates the request before it looks up the stream
            return null;
        }
        if (api.meta.isLeader() && api.meta.state().stream(account, name) == null) {
            boolean enabled = api.isJetStreamEnabled(account);
            api.fail(call, type, enabled ? ApiErrors.STREAM_NOT_FOUND : ApiErrors.NOT_ENABLED_FOR_ACCOUNT);
            return null;
        }
        HostedStream hosted = api.replicas.stream(account, name);
        if (hosted == null || !hosted.node().isLeader()) {
            boolean leaderless =
                    hosted != null && api.isGroupLeaderless(hosted.node().memberOrNull());
            if (leaderless || api.meta.isLeaderless()) {
                api.fail(call, type, ApiErrors.NOT_AVAILABLE);
            }
            return null;
        }
        if (requestError != null) {
            api.fail(call, type, requestError);
            return null;
        }
        return hosted;
    }

    /**
     * Returns the request's error, or null.
     *
     * @param isValid whether the parsed request is valid
     */
    private @Nullable ApiError validate(ApiCall call, boolean isValid) {
        ApiError error = api.requestError(call);
        return error == null && !isValid ? ApiErrors.BAD_REQUEST : error;
    }

    /**
     * Handles {@code STREAM.PURGE}. The stream leader purges even without a meta leader, although another server's
     * error response may reach the client first.
     */
    void purge(ApiCall call, String name) {
        String type = "stream_purge_response";
        ApiRequest.StreamPurge request =
                call.request() instanceof ApiRequest.StreamPurge purge ? purge : new ApiRequest.StreamPurge(0, "", 0);
        HostedStream hosted =
                requireStreamLeader(call, type, name, validate(call, request.seq() == 0 || request.keep() == 0));
        if (hosted == null) {
            return;
        }
        StreamConfig config = hosted.assignment().config();
        if (config.sealed()) {
            api.fail(call, type, ApiErrors.STREAM_SEALED);
        } else if (config.denyPurge()) {
            api.fail(call, type, ApiErrors.purgeFailed("stream purge not permitted"));
        } else {
            api.server.responder().countSuccess(call.client().account());
            hosted.node()
                    .purge(
                            request.filter(),
                            request.seq(),
                            request.keep(),
                            call.reply().withoutAuditBody());
        }
    }

    void deleteMessage(ApiCall call, String name) {
        String type = "stream_msg_delete_response";
        ApiRequest.MessageDelete request = call.request() instanceof ApiRequest.MessageDelete delete ? delete : null;
        HostedStream hosted = requireMetaAndStreamLeader(call, type, name, validate(call, request != null));
        if (hosted == null || request == null) {
            return;
        }
        if (hosted.assignment().config().sealed()) {
            api.fail(call, type, ApiErrors.STREAM_SEALED);
        } else if (hosted.assignment().config().denyDelete()) {
            api.fail(call, type, ApiErrors.messageDeleteFailed("message delete not permitted"));
        } else {
            api.server.responder().countSuccess(call.client().account());
            hosted.node()
                    .deleteMessage(
                            request.seq(), request.noErase(), call.reply().withoutAuditBody());
        }
    }

    void getMessage(ApiCall call, String name) {
        String type = "stream_msg_get_response";
        ApiRequest.MessageGet request = call.request() instanceof ApiRequest.MessageGet get ? get : null;
        HostedStream hosted =
                requireMetaAndStreamLeader(call, type, name, validate(call, request != null && !isInvalidGet(request)));
        if (hosted == null || request == null) {
            return;
        }
        hosted.node().read(() -> getMessage(call, type, hosted, request));
    }

    private void getMessage(ApiCall call, String type, HostedStream hosted, ApiRequest.MessageGet request) {
        StoredMessage message = new MessageSearch(hosted.node().store(), api.env.clock()).find(request);
        if (message == null) {
            api.fail(call, type, ApiErrors.NO_MESSAGE_FOUND);
            return;
        }
        Headers headers = request.withoutHeaders() ? Headers.NONE : message.headers();
        Payload payload = message.payload();
        api.respond(
                call,
                new ApiResponse.StoredMessage(
                        message.subject(),
                        message.seq(),
                        headers,
                        payload,
                        api.env.clock().instant(message.timeMicros())));
    }

    /**
     * Returns whether the request's options conflict, select no message or request a batch. Batch requests are
     * supported only by {@link wavetank.core.stream.DirectGetHandler}.
     */
    private static boolean isInvalidGet(ApiRequest.MessageGet get) {
        boolean wantsLast = !get.lastBySubject().isEmpty();
        boolean wantsNext = !get.nextBySubject().isEmpty();
        return get.multi().batch() > 0
                || get.multi().maxBytes() > 0
                || get.seq() > 0 && (wantsLast || get.startTime() != null)
                || wantsLast && (wantsNext || get.startTime() != null)
                || get.seq() == 0 && !wantsLast && !wantsNext && get.startTime() == null;
    }
}
