package wavetank.core.server.handler;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Page;
import wavetank.core.meta.ClusterView;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.meta.MetaGroup;
import wavetank.core.server.replica.AssetInfoFactory;
import wavetank.core.server.replica.ReplicaRegistry;

/** Dependencies and common checks shared by the request handlers of a server. */
public final class ApiContext {

    /** Delay of an error response, in virtual µs. It lets a server with more recent state respond first. */
    static final long ERROR_RESPONSE_DELAY = 500 * MILLISECOND;

    /** Time that a new Raft node has to find a leader before its group is reported as leaderless. */
    private static final long LEADERLESS_GRACE_PERIOD = 10 * SECOND;

    final ServerServices server;
    final ServerSpec spec;
    final ServerContext env;
    final ServerRuntime runtime;
    final NodeRegistry nodes;
    final ServerDirectory directory;
    final ReplicaRegistry replicas;
    final MetaGroup meta;
    final ClusterView clusterView;
    final AssetInfoFactory assetInfoFactory;

    /** Virtual time (µs) at which the server process started. */
    private final long startedAt;

    public ApiContext(
            ServerServices server,
            ReplicaRegistry replicas,
            MetaGroup meta,
            ClusterView clusterView,
            AssetInfoFactory assetInfoFactory) {
        this.server = server;
        this.spec = server.spec();
        this.env = server.env();
        this.runtime = server.runtime();
        this.nodes = server.nodes();
        this.directory = server.directory();
        this.replicas = replicas;
        this.meta = meta;
        this.clusterView = clusterView;
        this.assetInfoFactory = assetInfoFactory;
        this.startedAt = env.now();
    }

    void respond(ApiCall call, ApiResponse response) {
        server.responder().respond(call.client().account(), call.reply(), response);
    }

    void fail(ApiCall call, String type, ApiError error) {
        respond(call, new ApiResponse.Failed(type, error, null));
    }

    void fail(ApiCall call, String type, ApiError error, @Nullable Page page) {
        respond(call, new ApiResponse.Failed(type, error, page));
    }

    /**
     * Sends an error response after {@link #ERROR_RESPONSE_DELAY}.
     *
     * @param member a Raft member, or null; the response is not sent if the member has been closed by then
     */
    void failLater(ApiCall call, String type, ApiError error, @Nullable Page page, @Nullable RaftMember member) {
        env.scheduler().schedule(ERROR_RESPONSE_DELAY, () -> {
            if (member == null || member.view().role() != Role.CLOSED) {
                fail(call, type, error, page);
            }
        });
    }

    /** Returns an error if the request has a body, otherwise null. */
    @Nullable
    ApiError emptyBodyError(ApiCall call) {
        return call.request() instanceof ApiRequest.Empty ? null : ApiErrors.NOT_EMPTY_REQUEST;
    }

    /** Returns an error if the request body could not be parsed, otherwise null. */
    @Nullable
    ApiError malformedError(ApiCall call) {
        return call.request() instanceof ApiRequest.Malformed malformed
                ? ApiErrors.invalidJson(malformed.error())
                : null;
    }

    /**
     * Returns an error if the request requires a higher API level, otherwise null (NATS
     * {@code errorOnRequiredApiLevel}).
     */
    @Nullable
    ApiError apiLevelError(ApiCall call) {
        String requiredLevel = call.requiredLevel();
        if (requiredLevel.isEmpty()) {
            return null;
        }
        boolean supported =
                requiredLevel.matches("[+-]?[0-9]{1,9}") && Integer.parseInt(requiredLevel) <= spec.release().apiLevel;
        return supported ? null : ApiErrors.REQUIRED_API_LEVEL;
    }

    /** Returns the API level error or parse error of a request, or null if it has neither. */
    @Nullable
    ApiError requestError(ApiCall call) {
        ApiError levelError = apiLevelError(call);
        return levelError == null ? malformedError(call) : levelError;
    }

    /**
     * Returns whether this server is the meta leader and the request passes the common checks. Sends an error response
     * if a check fails or the meta group is leaderless. A follower does not respond while the meta group has a leader.
     *
     * @param page paging fields to include in an error response, or null
     */
    boolean checkMetaLeader(ApiCall call, String type, @Nullable Page page) {
        if (meta.isLeaderless()) {
            fail(call, type, ApiErrors.NOT_AVAILABLE, page);
            return false;
        }
        if (!meta.isLeader()) {
            return false;
        }
        ApiError error = apiLevelError(call);
        if (error == null && !isJetStreamEnabled(call.client().account())) {
            error = ApiErrors.NOT_ENABLED_FOR_ACCOUNT;
        }
        error = error == null ? malformedError(call) : error;
        if (error != null) {
            fail(call, type, error, page);
        }
        return error == null;
    }

    /** Returns the paging fields of a list response. A clustered server reports all zeros for an empty page. */
    Page listResponsePage(Page page) {
        return spec.isClustered() ? page.withZeroTotalIfEmpty() : page;
    }

    /** Returns whether JetStream is enabled for an account. */
    boolean isJetStreamEnabled(String account) {
        AccountConfig config = server.accounts().get(account);
        return config != null && config.jetStream();
    }

    boolean isGroupLeaderless(@Nullable RaftMember group) {
        return group != null && isLeaderless(group.view());
    }

    /**
     * Returns whether a Raft node has no known leader although the grace period for finding one has passed (NATS
     * {@code isGroupLeaderless}).
     */
    public boolean isLeaderless(RaftView group) {
        if (group.leader() != RaftView.NO_PEER) {
            return false;
        }

        long now = env.now();
        boolean gracePeriodOver = now - group.startedAt() > LEADERLESS_GRACE_PERIOD;
        return gracePeriodOver || (group.hadLeader() && now - startedAt > LEADERLESS_GRACE_PERIOD);
    }

    /**
     * Returns whether this server is the preferred leader of a new group that has not elected one yet. It may then
     * respond for the group.
     */
    boolean isPreferredLeaderOfNewGroup(GroupAssignment group, @Nullable RaftMember member) {
        return member != null
                && !member.view().hadLeader()
                && group.preferred() == spec.index()
                && env.now() - member.view().startedAt() < LEADERLESS_GRACE_PERIOD;
    }

    public AssetInfoFactory assetInfoFactory() {
        return assetInfoFactory;
    }
}
