package wavetank.core.server.handler;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.meta.ApiResult;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.meta.StreamMovePlanner;
import wavetank.core.meta.StreamPlanner;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ApiCall;

/**
 * Handler for {@code $JS.API.ACCOUNT.*}: account purge, stream move and move cancellation. Only the meta leader
 * responds, and it ignores requests from accounts without permission.
 */
final class OperatorApi {
    private final ApiContext api;
    private final StreamMovePlanner movePlanner;

    OperatorApi(ApiContext api, StreamPlanner planner) {
        this.api = api;
        this.movePlanner = new StreamMovePlanner(api.clusterView, planner);
    }

    /**
     * Handles a request.
     *
     * @param suffix the subject after {@code $JS.API.ACCOUNT.}
     */
    void handle(ApiCall call, String suffix) {
        String[] tokens = suffix.split("\\.", -1);
        if (!api.meta.isLeader()) {
            return;
        }
        if (tokens.length == 2 && tokens[0].equals("PURGE") && call.system()) {
            purge(call, tokens[1]);
        } else if (tokens.length == 4
                && tokens[0].equals("STREAM")
                && api.spec.isClustered()
                && canMove(call, tokens[2])) {
            if (tokens[1].equals("MOVE")) {
                move(call, tokens[2], tokens[3]);
            } else if (tokens[1].equals("CANCEL_MOVE")) {
                cancelMove(call, tokens[2], tokens[3]);
            }
        }
    }

    private static boolean canMove(ApiCall call, String account) {
        return call.system() || call.client().account().equals(account);
    }

    private void move(ApiCall call, String account, String stream) {
        String type = "stream_update_response";
        ApiError levelError = api.apiLevelError(call);
        ApiError error = levelError == null ? api.malformedError(call) : levelError;
        if (error != null) {
            api.fail(call, type, error);
            return;
        }
        ApiRequest.StreamMove request = call.request() instanceof ApiRequest.StreamMove move
                ? move
                : new ApiRequest.StreamMove("", "", "", List.of());
        int sourcePeer = RaftView.NO_PEER;
        if (!request.server().isEmpty()) {
            sourcePeer = api.directory.indexOfName(request.server());
            boolean isMember = sourcePeer >= 0 && (api.meta.member().view().peers() & (1L << sourcePeer)) != 0;
            if (!isMember || api.nodes.get(sourcePeer) == null) {
                api.fail(call, type, ApiErrors.SERVER_NOT_MEMBER);
                return;
            }
        }
        StreamAssignment currentAssignment = api.meta.inflight().stream(account, stream);
        ApiResult<List<MetaEntry>> decision = movePlanner.move(
                account, stream, request, sourcePeer, call.reply().withoutAuditBody());
        if (propose(call, type, decision) && currentAssignment != null) {
            api.runtime.log(
                    LogLevel.INFO,
                    "Requested move for stream '" + account + " > " + stream + "' R="
                            + currentAssignment.config().numReplicas() + " from "
                            + formatNames(currentAssignment.group().peers()) + " to "
                            + formatNames(plannedPeers(decision)));
        }
    }

    private void cancelMove(ApiCall call, String account, String stream) {
        String type = "stream_update_response";
        ApiError levelError = api.apiLevelError(call);
        if (levelError != null) {
            api.fail(call, type, levelError);
            return;
        }
        StreamAssignment currentAssignment = api.meta.inflight().stream(account, stream);
        ApiResult<List<MetaEntry>> decision =
                movePlanner.cancel(account, stream, call.reply().withoutAuditBody());
        if (propose(call, type, decision) && currentAssignment != null) {
            api.runtime.log(
                    LogLevel.INFO,
                    "Requested cancel of move: R=" + currentAssignment.config().numReplicas() + " '" + account + " > "
                            + stream
                            + "' to peer set "
                            + formatNames(currentAssignment.group().peers()) + " and restore previous peer set "
                            + formatNames(plannedPeers(decision)));
        }
    }

    private boolean propose(ApiCall call, String type, ApiResult<List<MetaEntry>> decision) {
        if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
            api.meta.propose(ok.value());
            return true;
        }
        api.fail(call, type, ((ApiResult.Failed<List<MetaEntry>>) decision).error());
        return false;
    }

    private static List<Integer> plannedPeers(ApiResult<List<MetaEntry>> decision) {
        MetaEntry first = ((ApiResult.Ok<List<MetaEntry>>) decision).value().get(0);
        return ((MetaEntry.UpdateStream) first).assignment().group().peers();
    }

    private String formatNames(List<Integer> peers) {
        List<String> names = new ArrayList<>();
        for (int peer : peers) {
            names.add(api.nodes.nameOf(peer));
        }
        return "[" + String.join(" ", names) + "]";
    }

    /** Removes all streams and consumers of an account. */
    private void purge(ApiCall call, String account) {
        String type = "account_purge_response";
        if (api.meta.isRecovering()) {
            api.fail(call, type, ApiErrors.NOT_AVAILABLE);
            return;
        }
        List<MetaEntry> entries = new ArrayList<>();
        int streamCount = 0;
        for (StreamAssignment stream : api.meta.state().streams(account)) {
            streamCount++;
            for (ConsumerAssignment consumer : api.meta.state().consumers(account, stream.name())) {
                entries.add(new MetaEntry.RemoveConsumer(
                        consumer.client(),
                        stream.name(),
                        consumer.name(),
                        consumer.group().name(),
                        Inbox.NONE));
            }
            entries.add(new MetaEntry.RemoveStream(stream.client(), stream.name(), Inbox.NONE));
        }
        api.runtime.log(
                LogLevel.INFO,
                "Purge request for account " + account + " (streams: " + streamCount + ", consumer: "
                        + (entries.size() - streamCount) + ", hasAccount: " + (streamCount > 0) + ")");
        api.meta.propose(entries);
        api.respond(call, new ApiResponse.Initiated(type));
    }
}
