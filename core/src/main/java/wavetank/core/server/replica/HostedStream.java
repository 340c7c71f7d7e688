package wavetank.core.server.replica;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.NameIndex;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.source.DirectConsumerManager;
import wavetank.core.source.SourceReplicator;
import wavetank.core.stream.StreamNode;

/** A stream that this server holds a replica of. */
public final class HostedStream implements NameIndex.Item {
    public StreamAssignment assignment;
    public final StreamNode node;
    final ServerDisk.StreamFiles files;
    public final SortedMap<String, HostedConsumer> consumers = new TreeMap<>();

    /** When it was made, if it has come back from a backup; else the meta group knows that. */
    @Nullable
    Instant restoredCreationTime;

    /** Whether who asked for it has been answered, or somebody else does that. */
    boolean responded;

    /** The group has grown from one: as soon as this replica leads, it sends its state. */
    boolean sendStateWhenLeader;

    /** Who copies other streams into it, while it is led here. */
    final List<SourceReplicator> replicators = new ArrayList<>();

    /** Who copies it to other streams; null if that was never asked of this replica. */
    @Nullable
    DirectConsumerManager directConsumers;

    /** A message could not be written to its store, which takes none any more. */
    boolean writeFailed;

    boolean migrationScheduled;
    boolean interestCheckScheduled;

    /** Whether this replica answers requests for messages itself, although it does not lead. */
    boolean servesDirectGets;

    boolean directCheckScheduled;

    /** Acknowledged by a consumer before they are stored here. */
    final SortedSet<Long> preAcks = new TreeSet<>();

    HostedStream(StreamAssignment assignment, StreamNode node, ServerDisk.StreamFiles files, boolean responded) {
        this.assignment = assignment;
        this.node = node;
        this.files = files;
        this.responded = responded;
    }

    @Override
    public String name() {
        return assignment.name();
    }

    public Instant created() {
        Instant restored = restoredCreationTime;
        return restored == null ? assignment.created() : restored;
    }

    /** Whether anybody wants to know of each of its messages. */
    boolean hasConsumers() {
        return !consumers.isEmpty() || directConsumers != null;
    }
}
