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

/** Account → stream → assignment, with the stream's consumers: what one server has applied of the meta log. */
public final class MetaState {
    /** A stream and its consumers by name. */
    private static final class StreamEntry implements NameIndex.Item {
        private final String name;
        StreamAssignment assignment;

        /** By name; made when the first one comes. */
        SortedMap<String, ConsumerAssignment> consumers = Collections.emptySortedMap();

        /** Its peers as a set of bits, as counted; kept here so that replacing an assignment need not look into the old one. */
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

    /** The streams of an account. */
    private static final class AccountStreams {
        final NameIndex<StreamEntry> byName = new NameIndex<>();

        /** By the subjects that they capture; made when first asked for: only a leader asks. */
        @Nullable
        SubjectTree<StreamEntry> bySubject;

        /** Mirrors by the name of their origin. */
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

        /** Gives a stream another assignment. */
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

    private final int[] streamsOn = new int[MAX_PEERS];
    private final int[] replicatedOn = new int[MAX_PEERS];

    private int streamCount;
    private int consumerCount;

    /** Of a snapshot: kept up to date, so that taking one need not look into every assignment. */
    private int snapshotBytes;

    /** Adds or replaces a stream; its consumers stay. */
    public void put(StreamAssignment assignment) {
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
        count(entry, assignment.group().peerSet(), assignment.group().isReplicated());
    }

    /** Streams assigned to that peer, of all accounts. */
    public int streamsOn(int peer) {
        return streamsOn[peer];
    }

    /** Those of them that have more than one peer. */
    public int replicatedStreamsOn(int peer) {
        return replicatedOn[peer];
    }

    private void count(StreamEntry entry, long peers, boolean replicated) {
        if (entry.peers != peers || entry.replicated != replicated) {
            count(entry, -1);
            entry.peers = peers;
            entry.replicated = replicated;
            count(entry, 1);
        }
    }

    private void count(StreamEntry entry, int delta) {
        for (long remaining = entry.peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            streamsOn[peer] += delta;
            replicatedOn[peer] += entry.replicated ? delta : 0;
        }
    }

    /** Removes a stream and its consumers; returns what it was, or null. */
    public @Nullable StreamAssignment removeStream(String account, String stream) {
        AccountStreams streams = accounts.get(account);
        StreamEntry entry = streams == null ? null : streams.byName.remove(stream);
        if (streams == null || entry == null) {
            return null;
        }
        streamCount--;
        snapshotBytes -= size(entry.assignment);
        entry.consumers.values().forEach(this::uncount);
        count(entry, 0, false);
        streams.unindex(entry);
        return entry.assignment;
    }

    /** Adds or replaces a consumer; false if there is no such stream. */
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

    private void uncount(ConsumerAssignment removed) {
        consumerCount--;
        snapshotBytes -= size(removed);
    }

    private static int size(StreamAssignment stream) {
        return MetaEntry.STREAM_BYTES + stream.name().length();
    }

    private static int size(ConsumerAssignment consumer) {
        return MetaEntry.CONSUMER_BYTES + consumer.name().length();
    }

    /** Removes a consumer; returns what it was, or null. */
    public @Nullable ConsumerAssignment removeConsumer(String account, String stream, String consumer) {
        StreamEntry entry = entry(account, stream);
        ConsumerAssignment removed =
                entry == null || entry.consumers.isEmpty() ? null : entry.consumers.remove(consumer);
        if (removed != null) {
            uncount(removed);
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

    /** The streams of an account, by name. */
    public List<StreamAssignment> streams(String account) {
        List<StreamAssignment> list = new ArrayList<>();
        for (StreamEntry entry : entries(account)) {
            list.add(entry.assignment);
        }
        return list;
    }

    /** The mirrors that an account has of a stream of that name, in its own account or another, by name. */
    public List<StreamAssignment> mirrorsOf(String account, String stream) {
        AccountStreams streams = accounts.get(account);
        NameIndex<StreamEntry> mirrors = streams == null ? null : streams.mirrors.get(stream);
        List<StreamAssignment> list = new ArrayList<>();
        if (mirrors != null) {
            mirrors.sorted().forEach(mirror -> list.add(mirror.assignment));
        }
        return list;
    }

    /** Whether {@code test} holds for any stream of an account that captures a subject which one of these patterns captures, too. */
    boolean anyOverlap(String account, List<String> patterns, Predicate<StreamAssignment> test) {
        AccountStreams streams = accounts.get(account);
        if (streams == null) {
            return false;
        }
        boolean[] found = {false};
        for (String pattern : patterns) {
            streams.bySubject().overlap(pattern, entry -> found[0] |= test.test(entry.assignment));
        }
        return found[0];
    }

    /** All streams, by account and name. */
    public List<StreamAssignment> streams() {
        List<StreamAssignment> list = new ArrayList<>(streamCount);
        for (AccountStreams streams : accounts.values()) {
            for (StreamEntry entry : streams.byName.sorted()) {
                list.add(entry.assignment);
            }
        }
        return list;
    }

    /** How many streams there are, of all accounts. */
    public int size() {
        return streamCount;
    }

    /** The consumers of a stream, by name. */
    public Collection<ConsumerAssignment> consumers(String account, String stream) {
        StreamEntry entry = entry(account, stream);
        return entry == null ? List.of() : Collections.unmodifiableCollection(entry.consumers.values());
    }

    /** Accounts that have, or had, streams. */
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
