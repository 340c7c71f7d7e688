package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.subject.Subjects;

/**
 * Tracks the entries that the meta leader has proposed but not yet applied (NATS {@code inflightStreams},
 * {@code inflightConsumers}). Lookups return the newest in-flight assignment, or else the applied one.
 */
public final class InflightTracker {
    /**
     * The number of in-flight proposals for one stream or consumer, and the newest assignment, which is null for a
     * deletion.
     */
    private static final class PendingOps<A> {
        int proposalCount;

        @Nullable
        A newest;
    }

    private final SortedMap<String, PendingOps<StreamAssignment>> streams = new TreeMap<>();
    private final SortedMap<String, PendingOps<ConsumerAssignment>> consumers = new TreeMap<>();
    private final MetaState applied;

    public InflightTracker(MetaState applied) {
        this.applied = applied;
    }

    public void onProposed(MetaEntry entry) {
        if (entry instanceof MetaEntry.AssignStream op) {
            track(streams, key(entry), op.assignment());
        } else if (entry instanceof MetaEntry.UpdateStream op) {
            track(streams, key(entry), op.assignment());
        } else if (entry instanceof MetaEntry.RemoveStream) {
            track(streams, key(entry), null);
        } else if (entry instanceof MetaEntry.AssignConsumer op) {
            track(consumers, key(entry) + "\n" + op.assignment().name(), op.assignment());
        } else if (entry instanceof MetaEntry.RemoveConsumer op) {
            track(consumers, key(entry) + "\n" + op.consumer(), null);
        }
    }

    public void onApplied(MetaEntry entry) {
        if (entry instanceof MetaEntry.AssignConsumer op) {
            untrack(consumers, key(entry) + "\n" + op.assignment().name());
        } else if (entry instanceof MetaEntry.RemoveConsumer op) {
            untrack(consumers, key(entry) + "\n" + op.consumer());
        } else if (!(entry instanceof MetaEntry.AdvanceMigration)) {
            untrack(streams, key(entry));
        }
    }

    /** Forgets all in-flight proposals after a leader change. */
    public void clear() {
        streams.clear();
        consumers.clear();
    }

    public @Nullable StreamAssignment stream(String account, String stream) {
        PendingOps<StreamAssignment> inflight = streams.get(account + "\n" + stream);
        return inflight == null ? applied.stream(account, stream) : inflight.newest;
    }

    public @Nullable ConsumerAssignment consumer(String account, String stream, String consumer) {
        PendingOps<ConsumerAssignment> inflight = consumers.get(account + "\n" + stream + "\n" + consumer);
        return inflight == null ? applied.consumer(account, stream, consumer) : inflight.newest;
    }

    /** Returns an account's applied and in-flight streams, by name. */
    public SortedMap<String, StreamAssignment> streams(String account) {
        SortedMap<String, StreamAssignment> all = new TreeMap<>();
        for (StreamAssignment stream : applied.streams(account)) {
            all.put(stream.name(), stream);
        }
        applyInflightChanges(all, streams, account + "\n");
        return all;
    }

    /** Returns the streams of all accounts that are assigned to a peer, sorted by account and name. */
    public List<StreamAssignment> streamsOn(int peer) {
        List<StreamAssignment> found = new ArrayList<>();
        for (String account : applied.accounts()) {
            for (StreamAssignment stream : streams(account).values()) {
                if (stream.group().isMember(peer)) {
                    found.add(stream);
                }
            }
        }
        return found;
    }

    /** Returns whether the subjects overlap those of another applied or in-flight stream of the account. */
    boolean subjectsOverlapOtherStream(String account, StreamConfig config) {
        String prefix = account + "\n";
        for (Map.Entry<String, PendingOps<StreamAssignment>> entry :
                streams.tailMap(prefix).entrySet()) {
            if (!entry.getKey().startsWith(prefix)) {
                break;
            }
            StreamAssignment newest = entry.getValue().newest;
            if (newest != null
                    && !newest.name().equals(config.name())
                    && Subjects.overlap(newest.config().subjects(), config.subjects())) {
                return true;
            }
        }
        return applied.anyOverlappingStreamMatches(
                account,
                config.subjects(),
                other -> !other.name().equals(config.name()) && !streams.containsKey(prefix + other.name()));
    }

    /** Returns a stream's applied and in-flight consumers, by name. */
    public SortedMap<String, ConsumerAssignment> consumers(String account, String stream) {
        SortedMap<String, ConsumerAssignment> all = new TreeMap<>();
        for (ConsumerAssignment consumer : applied.consumers(account, stream)) {
            all.put(consumer.name(), consumer);
        }
        applyInflightChanges(all, consumers, account + "\n" + stream + "\n");
        return all;
    }

    private static <A> void applyInflightChanges(
            SortedMap<String, A> all, SortedMap<String, PendingOps<A>> inflight, String prefix) {
        for (Map.Entry<String, PendingOps<A>> entry : inflight.tailMap(prefix).entrySet()) {
            if (!entry.getKey().startsWith(prefix)) {
                return;
            }
            String name = entry.getKey().substring(prefix.length());
            A newest = entry.getValue().newest;
            if (newest == null) {
                all.remove(name);
            } else {
                all.put(name, newest);
            }
        }
    }

    private static <A> void track(Map<String, PendingOps<A>> map, String key, @Nullable A newest) {
        PendingOps<A> inflight = map.computeIfAbsent(key, k -> new PendingOps<>());
        inflight.proposalCount++;
        inflight.newest = newest;
    }

    private static <A> void untrack(Map<String, PendingOps<A>> map, String key) {
        PendingOps<A> inflight = map.get(key);
        if (inflight != null && --inflight.proposalCount == 0) {
            map.remove(key);
        }
    }

    private static String key(MetaEntry entry) {
        return entry.account() + "\n" + entry.stream();
    }
}
