package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.NameIndex;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTree;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.stream.store.StorageQuota;
import wavetank.core.stream.store.StorageUsage;

/** The stream replicas on one server, indexed by name and by subject, with their storage use per account. */
public final class ReplicaRegistry {
    private final SortedMap<String, NameIndex<HostedStream>> accounts = new TreeMap<>();

    /** The stream leaders by account and subscribed subject. */
    private final SortedMap<String, SubjectTree<HostedStream>> subjects = new TreeMap<>();

    /** Mirrors by the key of their upstream stream, then by name. */
    private final SortedMap<String, SortedMap<String, HostedStream>> mirrors = new TreeMap<>();

    private final SortedMap<String, StorageUsage> memoryUsage = new TreeMap<>();
    private final SortedMap<String, StorageUsage> fileUsage = new TreeMap<>();

    /** Sum of the streams' {@code max_bytes} limits, by storage type. */
    private final Map<Storage, Long> reservedBytes = new EnumMap<>(Storage.class);

    private final Runnable onReservationChanged;
    private final ServerRuntime runtime;

    /** Creates an empty registry that runs {@code onReservationChanged} whenever the reserved bytes change. */
    public ReplicaRegistry(ServerRuntime runtime, Runnable onReservationChanged) {
        this.onReservationChanged = onReservationChanged;
        this.runtime = runtime;
    }

    /** Returns the local replica of a stream, or null. */
    public @Nullable HostedStream stream(String account, String stream) {
        NameIndex<HostedStream> streams = accounts.get(account);
        return streams == null ? null : streams.get(stream);
    }

    /** Returns the local replica of a consumer, or null. */
    public @Nullable HostedConsumer consumer(String account, String stream, String consumer) {
        HostedStream hosted = stream(account, stream);
        return hosted == null ? null : hosted.consumers.get(consumer);
    }

    /** Returns whether a replica is still registered, and has not been removed or replaced by one of the same name. */
    boolean contains(HostedStream hosted) {
        return stream(hosted.assignment.account(), hosted.assignment.name()) == hosted;
    }

    boolean contains(HostedConsumer hosted) {
        return consumer(hosted.assignment.account(), hosted.assignment.stream(), hosted.assignment.name()) == hosted;
    }

    /** Returns the local mirrors of a stream in the same account, sorted by name. */
    Collection<HostedStream> mirrorsOf(String account, String stream) {
        SortedMap<String, HostedStream> mirrorsByName = mirrors.get(ServerDisk.key(account, stream));
        return mirrorsByName == null ? List.of() : mirrorsByName.values();
    }

    /** Returns a snapshot of all stream replicas, sorted by account and name. */
    public List<HostedStream> streams() {
        List<HostedStream> allStreams = new ArrayList<>();
        accounts.values().forEach(streams -> allStreams.addAll(streams.sorted()));
        return allStreams;
    }

    /** Registers a replica, and counts the bytes that it stores against {@code quota}. */
    void add(HostedStream hosted, StorageQuota quota) {
        StreamAssignment assignment = hosted.assignment;
        accounts.computeIfAbsent(assignment.account(), account -> new NameIndex<>())
                .put(hosted);
        Storage storage = assignment.config().storage();
        hosted.node
                .store()
                .setUsageTracker(usageByAccount(storage)
                        .computeIfAbsent(assignment.account(), account -> new StorageUsage(quota)));
        adjustReservedBytes(assignment.config(), 1);
        index(hosted);
    }

    private void adjustReservedBytes(StreamConfig config, int sign) {
        if (config.maxBytes() > 0) {
            reservedBytes.merge(config.storage(), sign * config.maxBytes(), Long::sum);
            onReservationChanged.run();
        }
    }

    /** Returns the bytes reserved by streams that have a {@code max_bytes} limit. */
    public long reservedBytes(Storage storage) {
        return reservedBytes.getOrDefault(storage, 0L);
    }

    /** Replaces a replica's assignment and updates the indexes and reservations. */
    void reassign(HostedStream hosted, StreamAssignment newAssignment) {
        StreamConfig oldConfig = hosted.assignment.config();
        boolean sameIndexKeys = newAssignment.config().hasSameSubjectsAndMirror(oldConfig);
        if (!sameIndexKeys) {
            unindex(hosted);
        }
        if (oldConfig.maxBytes() != newAssignment.config().maxBytes()) {
            adjustReservedBytes(oldConfig, -1);
            adjustReservedBytes(newAssignment.config(), 1);
        }
        hosted.assignment = newAssignment;
        if (!sameIndexKeys) {
            index(hosted);
        }
    }

    @Nullable
    HostedStream remove(String account, String stream) {
        NameIndex<HostedStream> streams = accounts.get(account);
        HostedStream hosted = streams == null ? null : streams.remove(stream);
        if (hosted != null) {
            hosted.node.store().setUsageTracker(null);
            adjustReservedBytes(hosted.assignment.config(), -1);
            unindex(hosted);
        }
        return hosted;
    }

    void clear() {
        for (HostedStream hosted : streams()) {
            hosted.node.store().setUsageTracker(null);
            setSubscriptions(hosted, List.of());
        }
        accounts.clear();
        subjects.clear();
        mirrors.clear();
        reservedBytes.clear();
    }

    /** Subscribes the replica to its stream's subjects if it is the leader, and unsubscribes it otherwise. */
    void updateSubscriptions(HostedStream hosted) {
        setSubscriptions(
                hosted, hosted.node.isLeader() ? hosted.assignment.config().subjects() : List.of());
    }

    private void setSubscriptions(HostedStream hosted, List<String> newSubjects) {
        List<String> oldSubjects = hosted.subscribedSubjects;
        if (newSubjects.equals(oldSubjects)) {
            return;
        }
        hosted.subscribedSubjects = newSubjects;
        String account = hosted.assignment.account();
        SubjectTree<HostedStream> tree = subjects.computeIfAbsent(account, name -> new SubjectTree<>());
        oldSubjects.forEach(subject -> tree.remove(subject, hosted));
        runtime.unsubscribeStream(account, oldSubjects);
        newSubjects.forEach(subject -> tree.add(subject, hosted));
        runtime.subscribeStream(account, newSubjects);
    }

    private void index(HostedStream hosted) {
        updateSubscriptions(hosted);
        StreamSource mirror = hosted.assignment.config().mirror();
        if (mirror != null && mirror.external() == null) {
            mirrors.computeIfAbsent(ServerDisk.key(hosted.assignment.account(), mirror.name()), key -> new TreeMap<>())
                    .put(hosted.assignment.name(), hosted);
        }
    }

    private void unindex(HostedStream hosted) {
        setSubscriptions(hosted, List.of());
        StreamSource mirror = hosted.assignment.config().mirror();
        String upstreamKey = mirror == null ? "" : ServerDisk.key(hosted.assignment.account(), mirror.name());
        SortedMap<String, HostedStream> siblings = mirrors.get(upstreamKey);
        if (siblings != null) {
            siblings.remove(hosted.assignment.name());
            if (siblings.isEmpty()) {
                mirrors.remove(upstreamKey);
            }
        }
    }

    /**
     * Returns the stream whose subjects match {@code subject} and whose leader is this server, or null. If there are
     * several, returns the first by name.
     */
    public @Nullable HostedStream findLeader(String account, String subject) {
        SubjectTree<HostedStream> tree = subjects.get(account);
        if (tree == null) {
            return null;
        }
        HostedStream[] first = new HostedStream[1];
        tree.match(subject, hosted -> {
            if (first[0] == null || isBefore(hosted, first[0])) {
                first[0] = hosted;
            }
        });
        return first[0];
    }

    private static boolean isBefore(HostedStream a, HostedStream b) {
        return a.assignment.name().compareTo(b.assignment.name()) < 0;
    }

    /** Returns the bytes stored on this server, by account. */
    SortedMap<String, Long> bytesByAccount(Storage storage) {
        SortedMap<String, Long> bytes = new TreeMap<>();
        usageByAccount(storage).forEach((account, stored) -> bytes.put(account, stored.totalBytes()));
        return bytes;
    }

    /** Returns the bytes stored on this server by all accounts. */
    long totalBytes(Storage storage) {
        long total = 0;
        for (StorageUsage stored : usageByAccount(storage).values()) {
            total += stored.totalBytes();
        }
        return total;
    }

    private SortedMap<String, StorageUsage> usageByAccount(Storage storage) {
        return storage == Storage.FILE ? fileUsage : memoryUsage;
    }
}
