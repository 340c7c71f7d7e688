package wavetank.core.server.replica;

import org.jspecify.annotations.Nullable;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.source.SourceOutbox;

/** A consumer that this server holds a replica of. */
public final class HostedConsumer {
    public ConsumerAssignment assignment;
    public final ConsumerNode node;

    /** The way to the copy that it feeds, or null. */
    final @Nullable SourceOutbox sourceOutbox;

    boolean responded;
    boolean sendStateWhenLeader;
    boolean migrationScheduled;

    /** Its creation has been told of, or was long ago. */
    boolean announced;

    HostedConsumer(
            ConsumerAssignment assignment, ConsumerNode node, @Nullable SourceOutbox sourceOutbox, boolean responded) {
        this.assignment = assignment;
        this.node = node;
        this.sourceOutbox = sourceOutbox;
        this.responded = responded;
        this.announced = responded;
    }
}
