package wavetank.core.server.handler;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Page;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.ApiCounters;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.meta.LeaderClusterView;
import wavetank.core.server.meta.MetaController;
import wavetank.core.server.replica.AssetInfoFactory;
import wavetank.core.server.replica.StreamManager;

/** Dependencies and common checks shared by the request handlers of a server. */
public final class ApiContext {
    public static final String SYSTEM_ACCOUNT = "$SYS";

    /** Delay of an error response that a better informed server may pre-empt, in virtual µs. */
    static final long DELAYED_RESPONSE_WAIT = 500 * MILLISECOND;

    public final ServerSpec spec;
    public final ServerContext env;
    public final ServerRuntime runtime;
    public final NodeRegistry nodes;
    public final ServerDirectory directory;
    public final SortedMap<String, AccountConfig> accounts;
    public final StreamManager streamManager;
    public final MetaController meta;
    public final LeaderClusterView clusterView;
    public final AssetInfoFactory infos;
    public final ApiCounters counters;

    public ApiContext(
            ServerSpec spec,
            ServerContext env,
            ServerRuntime runtime,
            NodeRegistry nodes,
            ServerDirectory directory,
            SortedMap<String, AccountConfig> accounts,
            StreamManager streamManager,
            MetaController meta,
            LeaderClusterView clusterView,
            AssetInfoFactory infos,
            ApiCounters counters) {
        this.spec = spec;
        this.env = env;
        this.runtime = runtime;
        this.nodes = nodes;
        this.directory = directory;
        this.accounts = accounts;
        this.streamManager = streamManager;
        this.meta = meta;
        this.clusterView = clusterView;
        this.infos = infos;
        this.counters = counters;
    }

    void respond(ApiCall call, ApiResponse response) {
        respond(call.client().account(), call.reply(), response);
    }

    public void respond(String account, Inbox to, ApiResponse response) {
        counters.record(account, response instanceof ApiResponse.Failed);
        env.outbox().reply(to, response);
    }

    public void fail(ApiCall call, String type, ApiError error) {
        respond(call, new ApiResponse.Failed(type, error, null));
    }

    void fail(ApiCall call, String type, ApiError error, @Nullable Page page) {
        respond(call, new ApiResponse.Failed(type, error, page));
    }

    /**
     * Sends an error response after {@link #DELAYED_RESPONSE_WAIT}, unless the Raft node {@code unlessStopped} has been closed
     * by then.
     */
    void failLater(ApiCall call, String type, ApiError error, @Nullable Page page, @Nullable RaftMember unlessStopped) {
        env.scheduler().schedule(DELAYED_RESPONSE_WAIT, () -> {
            if (unlessStopped == null || unlessStopped.view().role() != Role.CLOSED) {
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
    public @Nullable ApiError malformedError(ApiCall call) {
        return call.request() instanceof ApiRequest.Malformed malformed
                ? ApiErrors.invalidJson(malformed.error())
                : null;
    }

    /**
     * Returns an error if the request requires a higher API level, otherwise null (NATS
     * {@code errorOnRequiredApiLevel}).
     */
    public @Nullable ApiError levelError(ApiCall call) {
        String required = call.requiredLevel();
        if (required.isEmpty()) {
            return null;
        }
        boolean supported =
                required.matches("[+-]?[0-9]{1,9}") && Integer.parseInt(required) <= spec.release().apiLevel;
        return supported ? null : ApiErrors.REQUIRED_API_LEVEL;
    }

    /** Returns the API level error or parse error of a request, or null if it has neither. */
    @Nullable
    ApiError requestError(ApiCall call) {
        ApiError level = levelError(call);
        return level == null ? malformedError(call) : level;
    }

    /**
     * Returns whether this server is the meta leader and the request passes the common checks. Sends the error response
     * if a check fails or the meta group is leaderless; other followers stay silent.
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
        ApiError error = levelError(call);
        if (error == null && !isEnabled(call.client().account())) {
            error = ApiErrors.NOT_ENABLED_FOR_ACCOUNT;
        }
        error = error == null ? malformedError(call) : error;
        if (error != null) {
            fail(call, type, error, page);
        }
        return error == null;
    }

    /** Returns the paging fields of a list response. A clustered server reports all zeros for an empty page. */
    Page detailsPage(Page page) {
        return spec.isClustered() ? page.withZeroTotalIfEmpty() : page;
    }

    public AccountLimits limits(String account) {
        AccountConfig found = accounts.get(account);
        return found == null ? AccountLimits.UNLIMITED : found.limits();
    }

    public boolean isEnabled(String account) {
        AccountConfig spec = accounts.get(account);
        return spec != null && spec.jetStream();
    }

    boolean isGroupLeaderless(@Nullable RaftMember group) {
        return group != null && isLeaderless(group.view());
    }

    /**
     * Returns whether a Raft node knows no leader although it has had time to find one (NATS
     * {@code isGroupLeaderless}).
     */
    public boolean isLeaderless(RaftView group) {
        if (group.leader() != RaftView.NO_PEER) {
            return false;
        }
        long grace = 10_000 * MILLISECOND;
        long now = env.now();
        boolean old = now - group.startedAt() > grace;
        return old || (group.hadLeader() && now - startedAt > grace);
    }

    /**
     * Returns whether this server is the preferred leader of a new group that has not elected one yet. It may then
     * respond for the group.
     */
    boolean isPreferredLeaderOfNewGroup(GroupAssignment group, @Nullable RaftMember member) {
        return member != null
                && !member.view().hadLeader()
                && group.preferred() == spec.index()
                && env.now() - member.view().startedAt() < 10 * SECOND;
    }

    /** Virtual time (µs) at which JetStream started on this server. */
    public long startedAt;

    /** Whether the server is shutting down or in lame-duck mode, and so accepts no more clients. */
    public boolean stopping;
}
