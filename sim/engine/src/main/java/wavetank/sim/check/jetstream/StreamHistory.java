package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongRBTreeMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSortedSet;
import java.time.Instant;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.StreamOp;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/** What clients and logs have shown of one stream, from its creation to its end, whoever holds it. */
final class StreamHistory {
    final Instant created;

    /** Order of all publishes, and of what leaders have shown, by sequence. */
    final RealTimeOrder order = new RealTimeOrder();

    /** Sequence → {@link MessageKey} of what was acknowledged under it. */
    private final Long2LongRBTreeMap acknowledged = new Long2LongRBTreeMap();

    /** The same of what clients have read and nobody had been told of. */
    private final Long2LongRBTreeMap read = new Long2LongRBTreeMap();

    /** Sequences that committed operations have removed, but for those below {@link #removedBelow}. */
    private final LongOpenHashSet removed = new LongOpenHashSet();

    private long removedBelow;

    /** The log whose operations are being followed, and the last index that was. */
    private String groupName = "";

    private long lastIndex;

    /** Sequences that are to be deleted by what is being applied: nothing happens to one that is not there yet. */
    private final LongArrayList pendingDeletes = new LongArrayList();

    /** A purge has been applied: what is missing now was removed by it. */
    private boolean purged;

    /** Messages may have been removed by an operation that no log shows. */
    private boolean hasUnloggedRemovals;

    /** A replica has had a configuration that removes messages; it may have another now. */
    private boolean hadLimits;

    /** The highest sequence that any replica has had. */
    private long lastSeq;

    StreamHistory(Instant created) {
        this.created = created;
    }

    // ---- removals

    /** A replica is about to apply that; each index counts once, whoever comes first. */
    void onApplying(String group, long index, EntryBatch entries) {
        if (!group.equals(groupName)) {
            groupName = group;
            lastIndex = 0;
        }
        if (index <= lastIndex) {
            return;
        }
        lastIndex = index;
        entries.forEachOperation(this::record);
    }

    private void record(Object operation) {
        if (operation instanceof StreamOp.DeleteMessage delete) {
            pendingDeletes.add(delete.seq());
        } else if (operation instanceof StreamOp.Purge) {
            purged = true;
        }
    }

    /** That replica has applied everything that was announced. Returns whether a message was to be deleted that it has not had yet. */
    boolean onApplied(StreamStore store) {
        lastSeq = Math.max(lastSeq, store.lastSeq());
        hadLimits |= removesMessages(store.config());
        boolean hasPrematureDelete = pendingDeletes.removeIf(seq -> seq > store.lastSeq());
        removed.addAll(pendingDeletes);
        pendingDeletes.clear();
        if (purged) {
            purged = false;
            recordPurge(store);
        }
        return hasPrematureDelete;
    }

    private void recordPurge(StreamStore store) {
        removedBelow = Math.max(removedBelow, store.firstSeq());
        for (long seq = store.firstSeq(); seq <= store.lastSeq(); seq++) {
            if (store.get(seq) == null) {
                removed.add(seq);
            }
        }
    }

    /** The stream is assigned with that configuration, if only for a moment. */
    void recordConfig(StreamConfig config) {
        hadLimits |= removesMessages(config);
    }

    long lastSeq() {
        return lastSeq;
    }

    /** Somebody asks for messages to be removed from a stream that has no log. */
    void recordUnloggedRemoval() {
        hasUnloggedRemovals = true;
    }

    boolean hasRemovals() {
        return removedBelow > 0 || !removed.isEmpty();
    }

    /** Whether a committed operation has removed that message. */
    boolean isRemoved(long seq) {
        return seq < removedBelow || removed.contains(seq);
    }

    private static boolean removesMessages(StreamConfig config) {
        return config.maxMsgs() > 0
                || config.maxBytes() > 0
                || config.maxAgeNanos() > 0
                || config.maxMsgsPerSubject() > 0
                || config.allowRollup()
                || config.allowMsgTtl()
                || config.retention() != Retention.LIMITS;
    }

    /** Whether its configuration, or somebody's wish, may have taken that message from a stream. */
    private boolean mayBeRemoved(long seq, StreamConfig config) {
        return hadLimits || removesMessages(config) || hasUnloggedRemovals || isRemoved(seq);
    }

    // ---- acknowledgments

    /** Returns false if clients know another message by that sequence. */
    boolean recordAck(long seq, long messageKey) {
        boolean same = matchesKnown(seq, messageKey);
        acknowledged.put(seq, messageKey);
        return same;
    }

    /** A client has read that message. Returns false if clients know another one by that sequence. */
    boolean recordRead(long seq, long messageKey) {
        boolean same = matchesKnown(seq, messageKey);
        if (!acknowledged.containsKey(seq)) {
            read.put(seq, messageKey);
        }
        return same;
    }

    private boolean matchesKnown(long seq, long messageKey) {
        Long2LongMap known = acknowledged.containsKey(seq) ? acknowledged : read;
        return !known.containsKey(seq) || known.get(seq) == messageKey;
    }

    /** A message behind {@code after}, up to {@code last}, that clients know and that nobody and nothing has removed; 0 = none. */
    long firstRetained(long after, long last) {
        long first = Math.max(after + 1, removedBelow);
        if (hadLimits || hasUnloggedRemovals || first > last) {
            return 0;
        }
        long retained = firstRetained(acknowledged.subMap(first, last + 1).keySet());
        return retained > 0
                ? retained
                : firstRetained(read.subMap(first, last + 1).keySet());
    }

    private long firstRetained(LongSortedSet known) {
        for (long seq : known) {
            if (!removed.contains(seq)) {
                return seq;
            }
        }
        return 0;
    }

    /** How many acknowledged messages a replica has not that it should have. */
    long countMissing(StreamNode replica) {
        long missing = 0;
        for (Long2LongMap.Entry entry : acknowledged.long2LongEntrySet()) {
            long seq = entry.getLongKey();
            StoredMessage stored = replica.store().get(seq);
            boolean lost = stored == null ? isMissing(replica, seq) : MessageKey.of(stored) != entry.getLongValue();
            missing += lost ? 1 : 0;
        }
        return missing;
    }

    /** Whether a replica should have a message of that sequence, and has none. */
    boolean isMissing(StreamNode replica, long seq) {
        StreamStore store = replica.store();
        return store.get(seq) == null && (seq > store.lastSeq() || !mayBeRemoved(seq, replica.config()));
    }
}
