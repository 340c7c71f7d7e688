package wavetank.core.server.replica;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.NameIndex;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.source.DirectConsumerManager;
import wavetank.core.source.SourceReplicator;
import wavetank.core.stream.StreamNode;

/** A stream replica on this server, with its assignment, files and consumer replicas. */
public final class HostedStream implements NameIndex.Item {
    StreamAssignment assignment;
    final StreamNode node;
    final ServerDisk.StreamFiles files;
    final SortedMap<String, HostedConsumer> consumers = new TreeMap<>();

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

    /**
     * Direct consumers (internal, unreplicated consumers that deliver to streams that mirror or source this one); null
     * until the first is requested.
     */
    @Nullable
    DirectConsumerManager directConsumers;

    /** Whether a write to the store has failed. The store then rejects all further writes. */
    boolean writeFailed;

    /** The subjects that this replica is subscribed to. Empty unless it is the leader. */
    List<String> subscribedSubjects = List.of();

    /** Whether a {@link MigrationDriver} tick is scheduled. */
    boolean migrationScheduled;

    boolean interestCheckScheduled;

    /** Whether this replica serves direct gets even when it is not the leader. */
    boolean servesDirectGets;

    boolean directGetCheckScheduled;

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

    public StreamAssignment assignment() {
        return assignment;
    }

    public StreamNode node() {
        return node;
    }

    /** Returns a read-only view of the local consumer replicas, by name. */
    public SortedMap<String, HostedConsumer> consumers() {
        return Collections.unmodifiableSortedMap(consumers);
    }

    public Instant created() {
        Instant restored = restoredCreationTime;
        return restored == null ? assignment.created() : restored;
    }

    /** Returns whether any consumer has to be notified of stored and removed messages. */
    boolean hasConsumers() {
        return !consumers.isEmpty() || directConsumers != null;
    }

    /** Returns the number of direct consumers, which exist only on this server. */
    public int directConsumerCount() {
        DirectConsumerManager direct = directConsumers;
        return direct == null ? 0 : direct.count();
    }

    /** Returns the mirror status, or null if this replica is not mirroring. */
    public @Nullable StreamSourceInfo mirrorInfo() {
        return node.config().mirror() == null || replicators.isEmpty()
                ? null
                : replicators.get(0).info();
    }

    /** Returns the status of each source, in configuration order. */
    public List<StreamSourceInfo> sourceInfos() {
        List<StreamSourceInfo> infos = new ArrayList<>();
        for (StreamSource source : node.config().sources()) {
            for (SourceReplicator replicator : replicators) {
                if (replicator.source().equals(source)) {
                    infos.add(replicator.info());
                }
            }
        }
        return List.copyOf(infos);
    }
}
