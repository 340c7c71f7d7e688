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

/** What all request handlers of a server share. */
public final class ApiContext {
    public static final String SYSTEM_ACCOUNT = "$SYS";

    /** How long a server that knows less waits for one that knows more. */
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

    /** Answers in half a second, unless the node that made it leaderless stops before. */
    void failLater(ApiCall call, String type, ApiError error, @Nullable Page page, @Nullable RaftMember unlessStopped) {
        env.scheduler().schedule(DELAYED_RESPONSE_WAIT, () -> {
            if (unlessStopped == null || unlessStopped.view().role() != Role.CLOSED) {
                fail(call, type, error, page);
            }
        });
    }

    /** Checks that every handler makes first of a body that must be empty. Returns the error or null. */
    @Nullable
    ApiError emptyBodyError(ApiCall call) {
        return call.request() instanceof ApiRequest.Empty ? null : ApiErrors.NOT_EMPTY_REQUEST;
    }

    /** The error of a body that could not be read, or null. */
    public @Nullable ApiError malformedError(ApiCall call) {
        return call.request() instanceof ApiRequest.Malformed malformed
                ? ApiErrors.invalidJson(malformed.error())
                : null;
    }

    /** The error of a client that needs a newer server, or null (NATS {@code errorOnRequiredApiLevel}). */
    public @Nullable ApiError levelError(ApiCall call) {
        String required = call.requiredLevel();
        if (required.isEmpty()) {
            return null;
        }
        boolean supported =
                required.matches("[+-]?[0-9]{1,9}") && Integer.parseInt(required) <= spec.release().apiLevel;
        return supported ? null : ApiErrors.REQUIRED_API_LEVEL;
    }

    /** What is wrong with a request whoever it is for, or null. */
    @Nullable
    ApiError requestError(ApiCall call) {
        ApiError level = levelError(call);
        return level == null ? malformedError(call) : level;
    }

    /** Whether the meta leader's handlers go on here; a leaderless server says so instead. {@code page}: what a refusal says of the list that is asked for. */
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

    /** Where a list with details stands. In a cluster it says of an empty page that there is nothing at all. */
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

    /** NATS {@code isGroupLeaderless}: a member of a group that knows no leader and has had time to find one. */
    public boolean isLeaderless(RaftView group) {
        if (group.leader() != RaftView.NO_PEER) {
            return false;
        }
        long grace = 10_000 * MILLISECOND;
        long now = env.now();
        boolean old = now - group.startedAt() > grace;
        return old || (group.hadLeader() && now - startedAt > grace);
    }

    /** Whether this server shall lead a group that has not had a leader yet: it may speak for that already. */
    boolean isPreferredLeaderOfNewGroup(GroupAssignment group, @Nullable RaftMember member) {
        return member != null
                && !member.view().hadLeader()
                && group.preferred() == spec.index()
                && env.now() - member.view().startedAt() < 10 * SECOND;
    }

    /** When JetStream started here, virtual µs. */
    public long startedAt;

    /** Shutting down or in lame-duck mode: it takes no more clients. */
    public boolean stopping;
}
