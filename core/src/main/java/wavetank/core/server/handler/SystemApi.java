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
import wavetank.core.server.meta.MetaMembership;
import wavetank.core.server.monitor.MonitorService;
import wavetank.core.server.monitor.ServerReporter;

/** Handler for monitoring requests, account info, meta leader step-down and server removal. */
final class SystemApi {
    private static final int BAD_REQUEST = 400;

    private final ApiContext api;
    private final MetaMembership membership;
    private final ServerReporter reporter;
    private final MonitorService monitor;

    SystemApi(ApiContext api, MetaMembership membership, ServerReporter reporter, MonitorService monitor) {
        this.api = api;
        this.membership = membership;
        this.reporter = reporter;
        this.monitor = monitor;
    }

    /** Handles {@code $SYS.REQ.SERVER.PING.JSZ} and {@code $SYS.REQ.SERVER.<id>.JSZ}. */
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
            api.runtime.reply(call.reply(), new ApiResponse.Jsz(reporter.nextServerInfo(), info));
        }
    }

    /** Handles {@code $SYS.REQ.SERVER.PING} and the STATSZ subjects. */
    void statsz(ApiCall call) {
        if (rejectIfMalformed(call)) {
            return;
        }
        EventFilter filter = call.request() instanceof ApiRequest.Statsz statsz ? statsz.filter() : EventFilter.ALL;
        if (matchesFilter(filter)) {
            api.runtime.reply(call.reply(), new ApiResponse.Statsz(reporter.nextServerInfo(), reporter.stats()));
        }
    }

    /**
     * Sends an error and returns true if the body cannot be parsed. Every server sends this error, because the filter
     * that selects which servers respond is part of the body.
     */
    private boolean rejectIfMalformed(ApiCall call) {
        if (call.request() instanceof ApiRequest.Malformed malformed) {
            api.runtime.reply(
                    call.reply(),
                    new ApiResponse.SystemError(reporter.nextServerInfo(), false, BAD_REQUEST, malformed.error()));
            return true;
        }
        return false;
    }

    /** Handles the {@code $SYS.REQ.SERVER} endpoints other than JSZ and STATSZ. */
    void monitor(ApiCall call) {
        if (!rejectIfMalformed(call)
                && call.request() instanceof ApiRequest.Monitor request
                && matchesFilter(request.filter())) {
            boolean isKick = request.options() instanceof MonitorOptions.Kick;
            respond(call, monitor.query(request.options()), !isKick);
        }
    }

    /** Handles {@code $SYS.REQ.ACCOUNT.<account>.<service>}. The account {@code PING} selects all accounts. */
    void handleAccountRequest(ApiCall call, String account) {
        if (rejectIfMalformed(call)) {
            return;
        }
        if (call.request() instanceof ApiRequest.Jsz jsz && matchesFilter(jsz.filter())) {
            respond(call, monitor.accountJsz(account, jsz.options()), true);
        } else if (call.request() instanceof ApiRequest.Monitor request && matchesFilter(request.filter())) {
            handleAccountRequest(call, account, request.options());
        }
    }

    private void handleAccountRequest(ApiCall call, String account, MonitorOptions options) {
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

    /** Handles STATZ. A server responds only if it has statistics for a selected account. */
    private void statz(ApiCall call, MonitorOptions.Accstatz options) {
        MonitorService.MonitorResult result = monitor.query(options);
        boolean isEmpty = result instanceof MonitorService.MonitorResult.Success success
                && success.data() instanceof MonitorData.AccountStats stats
                && stats.accounts().isEmpty();
        if (!isEmpty) {
            respond(call, result, true);
        }
    }

    /**
     * Sends the result of a monitoring request.
     *
     * @param includeNullData whether an error response includes {@code "data": null}
     */
    private void respond(ApiCall call, MonitorService.MonitorResult result, boolean includeNullData) {
        if (result instanceof MonitorService.MonitorResult.Success success) {
            api.runtime.reply(call.reply(), new ApiResponse.Monitor(reporter.nextServerInfo(), success.data()));
        } else if (result instanceof MonitorService.MonitorResult.Failure failure) {
            api.runtime.reply(
                    call.reply(),
                    new ApiResponse.SystemError(
                            reporter.nextServerInfo(), includeNullData, failure.code(), failure.description()));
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

    /** Handles {@code $JS.API.INFO} on the meta leader. */
    void accountInfo(ApiCall call) {
        String type = "account_info_response";
        if (api.meta.isLeaderless()) {
            api.fail(call, type, ApiErrors.NOT_AVAILABLE);
        } else if (api.meta.isLeader()) {
            ApiError levelError = api.apiLevelError(call);
            if (levelError != null) {
                api.fail(call, type, levelError);
            } else if (api.isJetStreamEnabled(call.client().account())) {
                api.respond(
                        call,
                        new ApiResponse.Account(
                                reporter.accountInfo(call.client().account())));
            } else {
                api.fail(call, type, ApiErrors.NOT_ENABLED_FOR_ACCOUNT);
            }
        }
    }

    /** Handles {@code $JS.API.META.LEADER.STEPDOWN}. */
    void metaStepDown(ApiCall call) {
        String type = "meta_leader_stepdown_response";
        RaftMember meta = api.meta.memberOrNull();
        if (!call.system() || meta == null || !api.meta.isLeader()) {
            return;
        }
        ApiError levelError = api.apiLevelError(call);
        ApiError requestError = levelError == null ? api.malformedError(call) : levelError;
        if (requestError != null) {
            api.fail(call, type, requestError);
            return;
        }
        StepDownSelector.Successor choice = StepDownSelector.select(api, call.request(), meta.view());
        if (choice instanceof StepDownSelector.Successor.Rejected failure) {
            api.fail(call, type, failure.error());
        } else if (choice instanceof StepDownSelector.Successor.Peer successor) {
            meta.stepDown(successor.peer(), api.nodes.online());
            api.respond(call, new ApiResponse.Success(type));
        }
    }

    /** Handles {@code $JS.API.SERVER.REMOVE}. The success response is sent when the removal commits. */
    void removeServer(ApiCall call) {
        String type = "meta_server_remove_response";
        RaftMember meta = api.meta.memberOrNull();
        if (!call.system() || meta == null || !api.meta.isLeader()) {
            return;
        }
        ApiError error = validateRemovalRequest(call);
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
        MembershipResult result = membership.removeServer(peer, call.reply());
        if (result == MembershipResult.IN_PROGRESS) {
            api.fail(call, type, ApiErrors.MEMBER_CHANGE_INFLIGHT);
        } else if (!result.error().isEmpty()) {
            api.fail(call, type, ApiErrors.raft(result.error()));
        }
    }

    private @Nullable ApiError validateRemovalRequest(ApiCall call) {
        ApiError levelError = api.apiLevelError(call);
        ApiError requestError = levelError == null ? api.malformedError(call) : levelError;
        if (requestError != null) {
            return requestError;
        }
        if (!(call.request() instanceof ApiRequest.ServerRemove)) {
            return ApiErrors.BAD_REQUEST;
        }
        return membership.isRemovalPending() ? ApiErrors.MEMBER_CHANGE_INFLIGHT : null;
    }

    /**
     * Returns the index of the meta group member with the requested peer id. If the request has no id, the member is
     * looked up by name and must be in this server's node registry. Returns -1 if there is no such member.
     */
    private int findPeer(ApiRequest.ServerRemove request, long members) {
        int peer = request.peerId().isEmpty()
                ? api.directory.indexOfName(request.peer())
                : api.directory.indexOfId(request.peerId());
        boolean isKnownPeer = peer >= 0 && (!request.peerId().isEmpty() || api.nodes.get(peer) != null);
        return isKnownPeer && (members & (1L << peer)) != 0 ? peer : -1;
    }

    /**
     * Rejects a {@code $JS.API} request that the system account may not make. Only the server to which the client is
     * connected responds.
     */
    void rejectForSystemAccount(ApiCall call) {
        if (call.entryServer() == api.spec.index()) {
            api.fail(call, "system_response", ApiErrors.NOT_ENABLED_FOR_ACCOUNT);
        }
    }
}
