package wavetank.core.meta;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.NameIndex;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTree;

/** The stream and consumer assignments that one server has applied from the meta log, by account and name. */
public final class MetaState {
    /** A stream's assignment and those of its consumers. */
    private static final class StreamEntry implements NameIndex.Item {
        private final String name;
        StreamAssignment assignment;

        /** Consumers by name. The map is allocated with the first consumer. */
        SortedMap<String, ConsumerAssignment> consumers = Collections.emptySortedMap();

        /**
         * Bit set of the peers whose stream counts currently include this stream, cached so that an update need not
         * read the old assignment.
         */
        long peers;

        boolean replicated;

        StreamEntry(StreamAssignment assignment) {
            this.name = assignment.name();
            this.assignment = assignment;
        }

        @Override
        public String name() {
            return name;
        }
    }

    /** The streams of one account. */
    private static final class AccountStreams {
        final NameIndex<StreamEntry> byName = new NameIndex<>();

        /** Index by subject. It is built on first use, because only the leader needs it. */
        @Nullable
        SubjectTree<StreamEntry> bySubject;

        /** Mirrors by the name of their upstream stream. */
        final SortedMap<String, NameIndex<StreamEntry>> mirrors = new TreeMap<>();

        SubjectTree<StreamEntry> bySubject() {
            SubjectTree<StreamEntry> tree = bySubject;
            if (tree == null) {
                tree = new SubjectTree<>();
                bySubject = tree;
                for (StreamEntry entry : byName.sorted()) {
                    indexSubjects(entry, tree);
                }
            }
            return tree;
        }

        private static void indexSubjects(StreamEntry entry, SubjectTree<StreamEntry> tree) {
            entry.assignment.config().subjects().forEach(subject -> tree.add(subject, entry));
        }

        void index(StreamEntry entry) {
            SubjectTree<StreamEntry> tree = bySubject;
            if (tree != null) {
                indexSubjects(entry, tree);
            }
            StreamSource upstream = entry.assignment.config().mirror();
            if (upstream != null) {
                mirrors.computeIfAbsent(upstream.name(), name -> new NameIndex<>())
                        .put(entry);
            }
        }

        void unindex(StreamEntry entry) {
            SubjectTree<StreamEntry> tree = bySubject;
            if (tree != null) {
                entry.assignment.config().subjects().forEach(subject -> tree.remove(subject, entry));
            }
            StreamSource upstream = entry.assignment.config().mirror();
            NameIndex<StreamEntry> siblings = upstream == null ? null : mirrors.get(upstream.name());
            if (siblings != null) {
                siblings.remove(entry.name);
            }
        }

        /** Replaces a stream's assignment and updates the indexes. */
        void reassign(StreamEntry entry, StreamAssignment next) {
            if (next.config().hasSameSubjectsAndMirror(entry.assignment.config())) {
                entry.assignment = next;
            } else {
                unindex(entry);
                entry.assignment = next;
                index(entry);
            }
        }
    }

    private static final int MAX_PEERS = 64;

    private final SortedMap<String, AccountStreams> accounts = new TreeMap<>();

    private final int[] streamCountByPeer = new int[MAX_PEERS];
    private final int[] replicatedStreamCountByPeer = new int[MAX_PEERS];

    private int streamCount;
    private int consumerCount;

    /** Encoded snapshot size, maintained incrementally. */
    private int snapshotBytes;

    private long streamVersion;
    private @Nullable StreamAssignment lastAssigned;

    /** Adds or replaces a stream, keeping its consumers. */
    public void put(StreamAssignment assignment) {
        streamVersion++;
        lastAssigned = assignment;
        AccountStreams streams = accounts.computeIfAbsent(assignment.account(), a -> new AccountStreams());
        StreamEntry entry = streams.byName.get(assignment.name());
        if (entry == null) {
            entry = new StreamEntry(assignment);
            streams.byName.put(entry);
            streamCount++;
            snapshotBytes += size(assignment);
            streams.index(entry);
        } else {
            streams.reassign(entry, assignment);
        }
        setCountedPeers(entry, assignment.group().peerSet(), assignment.group().isReplicated());
    }

    /** Returns a counter that increases whenever a stream is added or replaced. */
    public long streamVersion() {
        return streamVersion;
    }

    /**
     * Returns the existing streams that may have been added or replaced since {@link #streamVersion()} returned
     * {@code version}. The result is exact after at most one change; after more, it is all {@link #streams()}.
     */
    public List<StreamAssignment> streamsAssignedSince(long version) {
        StreamAssignment last = lastAssigned;
        if (last == null || version == streamVersion) {
            return List.of();
        } else if (version != streamVersion - 1) {
            return streams();
        }
        return entry(last.account(), last.name()) == null ? List.of() : List.of(last);
    }

    /** Returns the number of streams assigned to a peer, over all accounts. */
    public int streamCountOn(int peer) {
        return streamCountByPeer[peer];
    }

    /** Returns the number of replicated streams assigned to a peer. */
    public int replicatedStreamCountOn(int peer) {
        return replicatedStreamCountByPeer[peer];
    }

    private void setCountedPeers(StreamEntry entry, long peers, boolean replicated) {
        if (entry.peers != peers || entry.replicated != replicated) {
            adjustPeerCounts(entry, -1);
            entry.peers = peers;
            entry.replicated = replicated;
            adjustPeerCounts(entry, 1);
        }
    }

    private void adjustPeerCounts(StreamEntry entry, int delta) {
        for (long remaining = entry.peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            streamCountByPeer[peer] += delta;
            replicatedStreamCountByPeer[peer] += entry.replicated ? delta : 0;
        }
    }

    /** Removes a stream and its consumers. Returns the removed assignment, or null. */
    public @Nullable StreamAssignment removeStream(String account, String stream) {
        AccountStreams streams = accounts.get(account);
        StreamEntry entry = streams == null ? null : streams.byName.remove(stream);
        if (streams == null || entry == null) {
            return null;
        }
        streamCount--;
        snapshotBytes -= size(entry.assignment);
        entry.consumers.values().forEach(this::subtractFromTotals);
        setCountedPeers(entry, 0, false);
        streams.unindex(entry);
        return entry.assignment;
    }

    /** Adds or replaces a consumer. Returns false if its stream does not exist. */
    public boolean put(ConsumerAssignment assignment) {
        StreamEntry entry = entry(assignment.account(), assignment.stream());
        if (entry == null) {
            return false;
        }
        if (entry.consumers.isEmpty()) {
            entry.consumers = new TreeMap<>();
        }
        if (entry.consumers.put(assignment.name(), assignment) == null) {
            consumerCount++;
            snapshotBytes += size(assignment);
        }
        return true;
    }

    private void subtractFromTotals(ConsumerAssignment removed) {
        consumerCount--;
        snapshotBytes -= size(removed);
    }

    private static int size(StreamAssignment stream) {
        return MetaEntry.STREAM_BYTES + stream.name().length();
    }

    private static int size(ConsumerAssignment consumer) {
        return MetaEntry.CONSUMER_BYTES + consumer.name().length();
    }

    /** Removes a consumer. Returns the removed assignment, or null. */
    public @Nullable ConsumerAssignment removeConsumer(String account, String stream, String consumer) {
        StreamEntry entry = entry(account, stream);
        ConsumerAssignment removed =
                entry == null || entry.consumers.isEmpty() ? null : entry.consumers.remove(consumer);
        if (removed != null) {
            subtractFromTotals(removed);
        }
        return removed;
    }

    public @Nullable StreamAssignment stream(String account, String stream) {
        StreamEntry entry = entry(account, stream);
        return entry == null ? null : entry.assignment;
    }

    public @Nullable ConsumerAssignment consumer(String account, String stream, String consumer) {
        StreamEntry entry = entry(account, stream);
        return entry == null ? null : entry.consumers.get(consumer);
    }

    /** Returns an account's streams, sorted by name. */
    public List<StreamAssignment> streams(String account) {
        List<StreamAssignment> list = new ArrayList<>();
        for (StreamEntry entry : entries(account)) {
            list.add(entry.assignment);
        }
        return list;
    }

    /** Returns an account's mirrors of any stream with this name, local or external, sorted by name. */
    public List<StreamAssignment> mirrorsOf(String account, String stream) {
        AccountStreams streams = accounts.get(account);
        NameIndex<StreamEntry> mirrors = streams == null ? null : streams.mirrors.get(stream);
        List<StreamAssignment> list = new ArrayList<>();
        if (mirrors != null) {
            mirrors.sorted().forEach(mirror -> list.add(mirror.assignment));
        }
        return list;
    }

    /** Returns whether {@code test} holds for any stream of the account whose subjects overlap one of the patterns. */
    boolean anyOverlappingStreamMatches(String account, List<String> patterns, Predicate<StreamAssignment> test) {
        AccountStreams streams = accounts.get(account);
        if (streams == null) {
            return false;
        }
        boolean[] found = {false};
        for (String pattern : patterns) {
            streams.bySubject().forEachOverlapping(pattern, entry -> found[0] |= test.test(entry.assignment));
        }
        return found[0];
    }

    /** Returns all streams, sorted by account and name. */
    public List<StreamAssignment> streams() {
        List<StreamAssignment> list = new ArrayList<>(streamCount);
        for (AccountStreams streams : accounts.values()) {
            for (StreamEntry entry : streams.byName.sorted()) {
                list.add(entry.assignment);
            }
        }
        return list;
    }

    /** Returns the number of streams in all accounts. */
    public int size() {
        return streamCount;
    }

    /** Returns a stream's consumers, sorted by name. */
    public Collection<ConsumerAssignment> consumers(String account, String stream) {
        StreamEntry entry = entry(account, stream);
        return entry == null ? List.of() : Collections.unmodifiableCollection(entry.consumers.values());
    }

    /** Returns the accounts that have or once had a stream. */
    public Collection<String> accounts() {
        return Collections.unmodifiableSet(accounts.keySet());
    }

    public MetaSnapshot snapshot() {
        List<StreamAssignment> streams = new ArrayList<>(streamCount);
        List<ConsumerAssignment> consumers = new ArrayList<>(consumerCount);
        for (AccountStreams account : accounts.values()) {
            for (StreamEntry entry : account.byName.sorted()) {
                streams.add(entry.assignment);
                if (!entry.consumers.isEmpty()) {
                    consumers.addAll(entry.consumers.values());
                }
            }
        }
        return new MetaSnapshot(
                Collections.unmodifiableList(streams), Collections.unmodifiableList(consumers), snapshotBytes);
    }

    private Collection<StreamEntry> entries(String account) {
        AccountStreams streams = accounts.get(account);
        return streams == null ? List.of() : streams.byName.sorted();
    }

    private @Nullable StreamEntry entry(String account, String stream) {
        AccountStreams streams = accounts.get(account);
        return streams == null ? null : streams.byName.get(stream);
    }
}
