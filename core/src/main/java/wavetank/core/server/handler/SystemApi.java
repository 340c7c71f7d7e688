package wavetank.core.server.handler;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftMember;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.monitor.MonitorService;
import wavetank.core.server.monitor.ServerReporter;

/** Requests of the system account: JSZ and STATSZ of every server, step-down and removal in the meta group (2.8, 11, 12 of the spec). */
public final class SystemApi {
    private static final int BAD_REQUEST = 400;

    private final ApiContext api;
    private final ServerReporter reporter;
    private final MonitorService monitor;

    public SystemApi(ApiContext api, ServerReporter reporter, MonitorService monitor) {
        this.api = api;
        this.reporter = reporter;
        this.monitor = monitor;
    }

    /** {@code $SYS.REQ.SERVER.PING.JSZ} or one server's. */
    void jsz(ApiCall call) {
        if (rejectIfMalformed(call)) {
            return;
        }
        ApiRequest.Jsz request = call.request() instanceof ApiRequest.Jsz jsz
                ? jsz
                : new ApiRequest.Jsz(JszOptions.NONE, EventFilter.ALL);
        if (!matchesFilter(request.filter())) {
            return;
        }
        JetStreamInfo info = reporter.jetStream(request.options());
        if (info != null) {
            api.runtime.reply(call.reply(), new ApiResponse.Jsz(reporter.serverInfo(), info));
        }
    }

    /** {@code $SYS.REQ.SERVER.PING}. */
    void statsz(ApiCall call) {
        if (rejectIfMalformed(call)) {
            return;
        }
        EventFilter filter = call.request() instanceof ApiRequest.Statsz statsz ? statsz.filter() : EventFilter.ALL;
        if (matchesFilter(filter)) {
            api.runtime.reply(call.reply(), new ApiResponse.Statsz(reporter.serverInfo(), reporter.stats()));
        }
    }

    /** Every server answers a body that cannot be read, whomever it asks. */
    private boolean rejectIfMalformed(ApiCall call) {
        if (call.request() instanceof ApiRequest.Malformed malformed) {
            api.runtime.reply(
                    call.reply(),
                    new ApiResponse.SystemError(reporter.serverInfo(), false, BAD_REQUEST, malformed.error()));
            return true;
        }
        return false;
    }

    /** The other services of {@code $SYS.REQ.SERVER}. */
    void monitor(ApiCall call) {
        if (!rejectIfMalformed(call)
                && call.request() instanceof ApiRequest.Monitor request
                && matchesFilter(request.filter())) {
            boolean isKick = request.options() instanceof MonitorOptions.Kick;
            respond(call, monitor.query(request.options()), !isKick);
        }
    }

    /** {@code $SYS.REQ.ACCOUNT.<account>.<service>}; {@code PING} is every account. The body is that of the service. */
    void accountService(ApiCall call, String account) {
        if (rejectIfMalformed(call)) {
            return;
        }
        if (call.request() instanceof ApiRequest.Jsz jsz && matchesFilter(jsz.filter())) {
            respond(call, monitor.accountJsz(account, jsz.options()), true);
        } else if (call.request() instanceof ApiRequest.Monitor request && matchesFilter(request.filter())) {
            accountService(call, account, request.options());
        }
    }

    private void accountService(ApiCall call, String account, MonitorOptions options) {
        if (options instanceof MonitorOptions.AccountInfo) {
            respond(call, monitor.accountInfo(account), true);
        } else if (options instanceof MonitorOptions.Connz connz) {
            respond(call, monitor.query(connz.forAccount(account)), true);
        } else if (options instanceof MonitorOptions.Subsz subsz) {
            respond(call, monitor.query(subsz.forAccount(account)), true);
        } else if (options instanceof MonitorOptions.Leafz) {
            respond(call, monitor.query(options), true);
        } else if (options instanceof MonitorOptions.Accstatz accstatz) {
            statz(call, account.equals("PING") ? accstatz : accstatz.forAccount(account));
        }
    }

    /** Only where the accounts have connections somebody answers. */
    private void statz(ApiCall call, MonitorOptions.Accstatz options) {
        MonitorService.MonitorResult result = monitor.query(options);
        boolean isEmpty = result instanceof MonitorService.MonitorResult.Success success
                && success.data() instanceof MonitorData.AccountStats stats
                && stats.accounts().isEmpty();
        if (!isEmpty) {
            respond(call, result, true);
        }
    }

    private void respond(ApiCall call, MonitorService.MonitorResult result, boolean nullData) {
        if (result instanceof MonitorService.MonitorResult.Success success) {
            api.runtime.reply(call.reply(), new ApiResponse.Monitor(reporter.serverInfo(), success.data()));
        } else if (result instanceof MonitorService.MonitorResult.Failure failure) {
            api.runtime.reply(
                    call.reply(),
                    new ApiResponse.SystemError(
                            reporter.serverInfo(), nullData, failure.code(), failure.description()));
        }
    }

    private boolean matchesFilter(EventFilter filter) {
        ServerSpec spec = api.spec;
        boolean exact = filter.exactMatch();
        return matches(filter.name(), spec.name(), exact)
                && matches(filter.cluster(), spec.cluster(), exact)
                && matches(filter.host(), spec.host(), exact)
                && matches(filter.domain(), spec.domain(), true)
                && spec.tags().containsAll(filter.tags());
    }

    private static boolean matches(String pattern, String value, boolean exact) {
        return pattern.isEmpty() || (exact ? value.equals(pattern) : value.contains(pattern));
    }

    /** {@code $JS.API.INFO}: the meta leader answers. */
    void accountInfo(ApiCall call) {
        String type = "account_info_response";
        if (api.meta.isLeaderless()) {
            api.fail(call, type, ApiErrors.NOT_AVAILABLE);
        } else if (api.meta.isLeader()) {
            ApiError level = api.levelError(call);
            if (level != null) {
                api.fail(call, type, level);
            } else if (api.isEnabled(call.client().account())) {
                api.respond(
                        call,
                        new ApiResponse.Account(
                                reporter.accountInfo(call.client().account())));
            } else {
                api.fail(call, type, ApiErrors.NOT_ENABLED_FOR_ACCOUNT);
            }
        }
    }

    /** {@code $JS.API.META.LEADER.STEPDOWN}. */
    void metaStepDown(ApiCall call) {
        String type = "meta_leader_stepdown_response";
        RaftMember meta = api.meta.memberOrNull();
        if (!call.system() || meta == null || !api.meta.isLeader()) {
            return;
        }
        ApiError level = api.levelError(call);
        ApiError malformed = level == null ? api.malformedError(call) : level;
        if (malformed != null) {
            api.fail(call, type, malformed);
            return;
        }
        StepDownSelector.Successor choice = StepDownSelector.select(api, call.request(), meta.view());
        if (choice instanceof StepDownSelector.Successor.Rejected failure) {
            api.fail(call, type, failure.error());
        } else if (choice instanceof StepDownSelector.Successor.Peer chosen) {
            meta.stepDown(chosen.peer(), api.nodes.online());
            api.respond(call, new ApiResponse.Success(type));
        }
    }

    /** {@code $JS.API.SERVER.REMOVE} (section 11.1). The answer comes when the removal is committed. */
    void removeServer(ApiCall call) {
        String type = "meta_server_remove_response";
        RaftMember meta = api.meta.memberOrNull();
        if (!call.system() || meta == null || !api.meta.isLeader()) {
            return;
        }
        ApiError error = removalError(call);
        if (error != null) {
            api.fail(call, type, error);
            return;
        }
        int peer =
                findPeer((ApiRequest.ServerRemove) call.request(), meta.view().peers());
        if (peer < 0) {
            api.fail(call, type, ApiErrors.SERVER_NOT_MEMBER);
            return;
        }
        MembershipResult result = api.meta.removePeer(peer, call.reply());
        if (result == MembershipResult.IN_PROGRESS) {
            api.fail(call, type, ApiErrors.MEMBER_CHANGE_INFLIGHT);
        } else if (!result.error().isEmpty()) {
            api.fail(call, type, ApiErrors.raft(result.error()));
        }
    }

    private @Nullable ApiError removalError(ApiCall call) {
        ApiError level = api.levelError(call);
        ApiError malformed = level == null ? api.malformedError(call) : level;
        if (malformed != null) {
            return malformed;
        }
        if (!(call.request() instanceof ApiRequest.ServerRemove)) {
            return ApiErrors.BAD_REQUEST;
        }
        return api.meta.isRemovalPending() ? ApiErrors.MEMBER_CHANGE_INFLIGHT : null;
    }

    /** By id if one is given, else by the name of a server that has been heard of. */
    private int findPeer(ApiRequest.ServerRemove request, long members) {
        int peer = request.peerId().isEmpty()
                ? api.directory.indexOfName(request.peer())
                : api.directory.indexOfId(request.peerId());
        boolean known = peer >= 0 && (!request.peerId().isEmpty() || api.nodes.get(peer) != null);
        return known && (members & (1L << peer)) != 0 ? peer : -1;
    }

    /** Another {@code $JS.API} call straight from the system account (section 2.7): answered where the client is connected. */
    void rejectForSystemAccount(ApiCall call) {
        if (call.entryServer() == api.spec.index()) {
            api.fail(call, "system_response", ApiErrors.NOT_ENABLED_FOR_ACCOUNT);
        }
    }
}
