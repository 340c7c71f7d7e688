package wavetank.core.server.meta;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.server.replica.ConsumerManager;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.server.replica.StreamManager;

/**
 * Applies committed stream and consumer entries (NATS {@code applyMetaEntries}). Every server updates its assignments;
 * the assigned servers also update their replicas, unless they are still recovering.
 */
final class AssignmentApplier {
    private final StreamManager.ReplicaHost server;
    private final MetaController meta;
    private final StreamManager streamManager;
    private final MetaState state;
    private final int self;

    AssignmentApplier(StreamManager.ReplicaHost server, MetaController meta, StreamManager streamManager) {
        this.server = server;
        this.meta = meta;
        this.streamManager = streamManager;
        this.state = meta.state();
        this.self = server.env().server();
    }

    void apply(MetaEntry entry) {
        if (entry instanceof MetaEntry.AssignStream op) {
            state.put(op.assignment());
            applyToStreamReplica(op.assignment(), false);
        } else if (entry instanceof MetaEntry.UpdateStream op) {
            if (state.stream(entry.account(), entry.stream()) != null) {
                state.put(op.assignment());
                applyToStreamReplica(op.assignment(), true);
            }
        } else if (entry instanceof MetaEntry.RemoveStream op) {
            removeStream(op);
        } else if (entry instanceof MetaEntry.AssignConsumer op) {
            assignConsumer(op.assignment());
        } else if (entry instanceof MetaEntry.RemoveConsumer op) {
            removeConsumer(op);
        } else if (!(entry instanceof MetaEntry.CompleteHandoff)) {
            throw new AssertionError(entry);
        }
    }

    private void applyToStreamReplica(StreamAssignment assignment, boolean update) {
        if (meta.isRecovering()) {
            return;
        }
        if (assignment.group().hasReplicaOn(self)) {
            streamManager.assign(assignment, update, false);
        } else {
            streamManager.release(
                    assignment.account(), assignment.name(), assignment.group().preferred());
        }
    }

    /**
     * Applies a consumer assignment. If the consumer cannot be created, its preferred leader reports that to the meta
     * leader, but only for the first assignment.
     */
    private void assignConsumer(ConsumerAssignment assignment) {
        ApiError creationError = assignment.creationError();
        boolean skipReport = creationError == null
                || meta.isRecovering()
                || assignment.group().preferred() != self
                || state.consumer(assignment.account(), assignment.stream(), assignment.name()) != null;
        if (state.put(assignment)) {
            applyToConsumerReplica(assignment);
            if (creationError != null && !skipReport) {
                server.assignmentFailed(assignment, creationError);
            }
        }
    }

    private void applyToConsumerReplica(ConsumerAssignment assignment) {
        if (meta.isRecovering()) {
            return;
        }
        if (assignment.group().hasReplicaOn(self)) {
            streamManager.consumers().assign(assignment, false);
        } else {
            streamManager
                    .consumers()
                    .release(
                            assignment.account(),
                            assignment.stream(),
                            assignment.name(),
                            assignment.group().preferred());
        }
    }

    /**
     * Applies a stream deletion (NATS {@code processClusterDeleteStream}). The stream leader responds; if the group
     * never had a leader, every member does; if all peers are offline, the meta leader does.
     */
    private void removeStream(MetaEntry.RemoveStream op) {
        StreamAssignment removed = state.removeStream(op.account(), op.stream());
        if (removed == null || meta.isRecovering()) {
            return;
        }
        HostedStream hosted = streamManager.stream(op.account(), op.stream());
        boolean responds = hosted == null
                ? meta.isLeader() && meta.isOffline(removed.group().peerSet())
                : hosted.node.isLeader() || neverHadLeader(hosted.node.memberOrNull());
        streamManager.delete(op.account(), op.stream());
        if (responds) {
            server.respond(op.account(), op.reply(), new ApiResponse.Success("stream_delete_response"));
        }
    }

    /**
     * Applies a consumer deletion (NATS {@code processClusterDeleteConsumer}). The consumer leader responds, so a
     * leaderless consumer yields no response; if all peers are offline, the meta leader responds.
     */
    private void removeConsumer(MetaEntry.RemoveConsumer op) {
        ConsumerAssignment found = state.consumer(op.account(), op.stream(), op.consumer());
        if (found == null || !found.group().name().equals(op.group())) {
            return;
        }
        state.removeConsumer(op.account(), op.stream(), op.consumer());
        if (meta.isRecovering()) {
            return;
        }
        HostedConsumer hosted = streamManager.consumer(op.account(), op.stream(), op.consumer());
        boolean responds = hosted == null ? respondsForAbsent(found) : hosted.node.isLeader();
        streamManager.consumers().delete(op.account(), op.stream(), op.consumer(), ConsumerManager.CONSUMER_DELETED);
        if (responds) {
            server.respond(op.account(), op.reply(), new ApiResponse.Success("consumer_delete_response"));
        }
    }

    /**
     * Returns whether this server responds for a consumer that it does not host, because creation failed or all its
     * servers are offline.
     */
    private boolean respondsForAbsent(ConsumerAssignment removed) {
        GroupAssignment group = removed.group();
        return removed.creationError() == null
                ? meta.isLeader() && meta.isOffline(group.peerSet())
                : group.isSoleMember(self);
    }

    private static boolean neverHadLeader(@Nullable RaftMember group) {
        return group != null && !group.view().hadLeader();
    }
}
