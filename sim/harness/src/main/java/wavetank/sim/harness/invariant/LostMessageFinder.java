package wavetank.sim.harness.invariant;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.stream.StreamNode;
import wavetank.sim.check.jetstream.JetStreamChecker;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.workload.PublishWorkload;
import wavetank.sim.harness.workload.WorkloadManager;

/** Finds the workload messages that were acknowledged but are no longer stored on their stream's leader. */
public final class LostMessageFinder {
    private final RunContext context;
    private final WorkloadManager workloads;
    private final JetStreamChecker checker;

    public LostMessageFinder(RunContext context, WorkloadManager workloads, JetStreamChecker checker) {
        this.context = context;
        this.workloads = workloads;
        this.checker = checker;
    }

    /** Returns the lost messages. If a stream has no leader, all its messages count as lost. */
    public List<PublishWorkload.AckedMessage> find() {
        List<PublishWorkload.AckedMessage> lost = new ArrayList<>();
        for (PublishWorkload publisher : workloads.publishers()) {
            for (PublishWorkload.AckedMessage acked : publisher.ackedMessages()) {
                if (!isAccountedFor(acked)) {
                    lost.add(acked);
                }
            }
        }
        return lost;
    }

    /**
     * Returns whether the message is accounted for: stored, legitimately removed according to the JetStream checker, or
     * deleted with its stream.
     */
    private boolean isAccountedFor(PublishWorkload.AckedMessage acked) {
        if (belongsToDeletedStream(acked)) {
            return true;
        }
        Optional<StreamNode> leader = context.inspector().leaderReplica(acked.stream());
        if (leader.isEmpty()) {
            return false;
        }
        var message = leader.get().store().get(acked.seq());
        return message == null
                ? !checker.isMissing(leader.get(), acked.seq())
                : message.headers().get("Nats-Msg-Id").equals(acked.id());
    }

    private boolean belongsToDeletedStream(PublishWorkload.AckedMessage acked) {
        Instant at = context.cluster().spec().wallClockAt(acked.at());
        boolean streamExists = context.inspector().stream(acked.stream())
                .filter(stream -> !at.isBefore(stream.created()))
                .isPresent();
        return !streamExists
                && checker.isDeletionRequested(context.inspector().account(acked.stream()), acked.stream());
    }
}
