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

/** A stream replica on this server, with its assignment, files and consumer replicas. */
public final class HostedStream implements NameIndex.Item {
    public StreamAssignment assignment;
    public final StreamNode node;
    final ServerDisk.StreamFiles files;
    public final SortedMap<String, HostedConsumer> consumers = new TreeMap<>();

    /** Original creation time of a stream restored from a backup; null if the assignment's time applies. */
    @Nullable
    Instant restoredCreationTime;

    /** Whether the create request has been responded to, by this server or another. */
    boolean responded;

    /**
     * Whether this replica must send its state when it becomes leader, because the group was scaled up from one peer.
     */
    boolean sendStateWhenLeader;

    /** One replicator per mirrored or sourced stream. Empty unless this replica is the leader. */
    final List<SourceReplicator> replicators = new ArrayList<>();

    /** Direct consumers that deliver to downstream streams; null until the first is requested. */
    @Nullable
    DirectConsumerManager directConsumers;

    /** Whether a write to the store has failed. The store then rejects all further writes. */
    boolean writeFailed;

    boolean migrationScheduled;
    boolean interestCheckScheduled;

    /** Whether this replica serves direct gets even when it is not the leader. */
    boolean servesDirectGets;

    boolean directCheckScheduled;

    /** Sequences that a consumer acknowledged before this replica stored them. */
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

    /** Returns whether any consumer has to be notified of stored and removed messages. */
    boolean hasConsumers() {
        return !consumers.isEmpty() || directConsumers != null;
    }
}
