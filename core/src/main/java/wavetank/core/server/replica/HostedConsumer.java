package wavetank.core.server.replica;

import org.jspecify.annotations.Nullable;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.source.SourceOutbox;

/** A consumer replica on this server, with its assignment. */
public final class HostedConsumer {
    ConsumerAssignment assignment;
    final ConsumerNode node;

    /** Outbox to the downstream stream if this is a sourcing consumer, otherwise null. */
    final @Nullable SourceOutbox sourceOutbox;

    /** Whether the create or update request has been responded to, by this server or another. */
    boolean responded;

    boolean sendStateWhenLeader;
    boolean migrationScheduled;

    /** Whether the creation advisory has been published or is no longer due. */
    boolean createAdvisoryDone;

    HostedConsumer(
            ConsumerAssignment assignment, ConsumerNode node, @Nullable SourceOutbox sourceOutbox, boolean responded) {
        this.assignment = assignment;
        this.node = node;
        this.sourceOutbox = sourceOutbox;
        this.responded = responded;
        this.createAdvisoryDone = responded;
    }

    public ConsumerAssignment assignment() {
        return assignment;
    }

    public ConsumerNode node() {
        return node;
    }
}
