package wavetank.core.server.meta;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.replica.AssignmentFailureListener;

/**
 * Handles the failure of a group member to create or update an assigned stream or consumer. The member reports the
 * failure to the meta leader, which sends the error to the client. The assignment of a newly created stream is then
 * removed, whereas that of a consumer is kept.
 */
public final class AssignmentFailureHandler implements AssignmentFailureListener {
    /** A stream older than this is not removed when one member fails to create it. */
    private static final long MAX_STREAM_AGE_FOR_REMOVAL_MILLIS = 5_000;

    private final ServerServices server;
    private final MetaGroup meta;

    public AssignmentFailureHandler(ServerServices server, MetaGroup meta) {
        this.server = server;
        this.meta = meta;
    }

    // ---- on the member

    @Override
    public void onStreamFailed(StreamAssignment assignment, ApiError error) {
        report(new SystemMessage.AssignmentFailed(
                assignment.account(), assignment.name(), "", error, false, assignment.reply()));
    }

    void onConsumerFailed(ConsumerAssignment assignment, ApiError error) {
        report(new SystemMessage.AssignmentFailed(
                assignment.account(), assignment.stream(), assignment.name(), error, false, assignment.reply()));
    }

    private void report(SystemMessage.AssignmentFailed failed) {
        if (meta.isLeader()) {
            server.env().scheduler().schedule(0, () -> onReport(failed));
        } else {
            server.runtime().broadcast(failed);
        }
    }

    // ---- on the meta leader

    /** Handles a member's report. Followers ignore it, as does the leader if the stream has already been removed. */
    public void onReport(SystemMessage.AssignmentFailed failed) {
        if (!meta.isLeader()) {
            return;
        }
        if (!failed.consumer().isEmpty()) {
            server.log(
                    LogLevel.WARN,
                    "Consumer assignment for '" + failed.account() + " > " + failed.stream() + " > " + failed.consumer()
                            + "' rejected by assigned member: " + failed.error());
            respond("consumer", failed);
            return;
        }
        StreamAssignment stream = meta.inflight().stream(failed.account(), failed.stream());
        if (stream == null) {
            return;
        }
        Instant now = server.env().clock().at(server.env().now());
        if (!failed.update()
                && Duration.between(stream.created(), now).toMillis() < MAX_STREAM_AGE_FOR_REMOVAL_MILLIS) {
            server.log(
                    LogLevel.WARN,
                    "Stream assignment for '" + failed.account() + " > " + failed.stream()
                            + "' rejected by assigned member: " + failed.error().description());
            meta.propose(List.of(new MetaEntry.RemoveStream(stream.client(), failed.stream(), Inbox.NONE)));
        }
        respond("stream", failed);
    }

    private void respond(String assetType, SystemMessage.AssignmentFailed failed) {
        String type = assetType + (failed.update() ? "_update_response" : "_create_response");
        server.responder()
                .respond(failed.account(), failed.reply(), new ApiResponse.Failed(type, failed.error(), null));
    }
}
