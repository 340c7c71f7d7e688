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

/** The history of one stream from creation to deletion, as observed by clients and in its Raft logs. */
final class StreamHistory {
    final Instant created;

    /** The real-time order of all publishes and leader reads, by sequence. */
    final RealTimeOrder order = new RealTimeOrder();

    /** The {@link MessageKey} of each acknowledged message, by sequence. */
    private final Long2LongRBTreeMap ackedMessages = new Long2LongRBTreeMap();

    /** The {@link MessageKey} of each message that was read but not acknowledged, by sequence. */
    private final Long2LongRBTreeMap readMessages = new Long2LongRBTreeMap();

    /** Sequences removed by committed operations, in addition to all below {@link #removedBelow}. */
    private final LongOpenHashSet removed = new LongOpenHashSet();

    private long removedBelow;

    /** The Raft group whose log entries are currently being recorded. */
    private String groupName = "";

    private long lastIndex;

    /** Sequences deleted by the entries being applied. Deleting a sequence that does not exist yet has no effect. */
    private final LongArrayList pendingDeletes = new LongArrayList();

    /** Whether the entries being applied contain a purge, which accounts for any messages missing afterwards. */
    private boolean isApplyingPurge;

    /** Whether messages may have been removed by an operation that is in no log. */
    private boolean hasUnloggedRemovals;

    /**
     * Whether the stream's configuration has ever allowed automatic removal of messages, for example by limits or the
     * retention policy.
     */
    private boolean everAllowedAutomaticRemoval;

    /** The highest sequence observed on any replica. */
    private long lastSeq;

    StreamHistory(Instant created) {
        this.created = created;
    }

    // ---- removals

    /**
     * Records entries that a replica is about to apply. Each index is recorded once, from the first replica that
     * applies it.
     */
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
            isApplyingPurge = true;
        }
    }

    /**
     * Records the store's state after entries were applied. Returns whether an entry deleted a sequence that did not
     * exist yet.
     */
    boolean onApplied(StreamStore store) {
        lastSeq = Math.max(lastSeq, store.lastSeq());
        everAllowedAutomaticRemoval |= allowsAutomaticRemoval(store.config());
        boolean hasPrematureDelete = pendingDeletes.removeIf(seq -> seq > store.lastSeq());
        removed.addAll(pendingDeletes);
        pendingDeletes.clear();
        if (isApplyingPurge) {
            isApplyingPurge = false;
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

    /** Records a configuration that was assigned to the stream, however briefly. */
    void recordConfig(StreamConfig config) {
        everAllowedAutomaticRemoval |= allowsAutomaticRemoval(config);
    }

    long lastSeq() {
        return lastSeq;
    }

    /** Records a purge or delete request for an unreplicated stream. */
    void recordUnloggedRemoval() {
        hasUnloggedRemovals = true;
    }

    boolean hasRemovals() {
        return removedBelow > 0 || !removed.isEmpty();
    }

    /** Returns whether a committed operation has removed the message. */
    boolean isRemoved(long seq) {
        return seq < removedBelow || removed.contains(seq);
    }

    private static boolean allowsAutomaticRemoval(StreamConfig config) {
        return config.maxMsgs() > 0
                || config.maxBytes() > 0
                || config.maxAgeNanos() > 0
                || config.maxMsgsPerSubject() > 0
                || config.allowRollup()
                || config.allowMsgTtl()
                || config.retention() != Retention.LIMITS;
    }

    /** Returns whether a limit, the retention policy or a client request may have removed the message. */
    private boolean mayBeRemoved(long seq, StreamConfig config) {
        return everAllowedAutomaticRemoval || allowsAutomaticRemoval(config) || hasUnloggedRemovals || isRemoved(seq);
    }

    // ---- acknowledgments

    /** Records an acknowledgment. Returns false if clients have seen a different message with this sequence. */
    boolean recordAck(long seq, long messageKey) {
        boolean isConsistent = matchesSeenMessage(seq, messageKey);
        ackedMessages.put(seq, messageKey);
        return isConsistent;
    }

    /** Records a read. Returns false if clients have seen a different message with this sequence. */
    boolean recordRead(long seq, long messageKey) {
        boolean isConsistent = matchesSeenMessage(seq, messageKey);
        if (!ackedMessages.containsKey(seq)) {
            readMessages.put(seq, messageKey);
        }
        return isConsistent;
    }

    private boolean matchesSeenMessage(long seq, long messageKey) {
        Long2LongMap seenMessages = ackedMessages.containsKey(seq) ? ackedMessages : readMessages;
        return !seenMessages.containsKey(seq) || seenMessages.get(seq) == messageKey;
    }

    /**
     * Returns a sequence greater than {@code after} and at most {@code last} that clients have seen and that cannot
     * have been removed, or 0 if there is none.
     */
    long findRetainedSeq(long after, long last) {
        long first = Math.max(after + 1, removedBelow);
        if (everAllowedAutomaticRemoval || hasUnloggedRemovals || first > last) {
            return 0;
        }
        long retained = findRetainedSeq(ackedMessages.subMap(first, last + 1).keySet());
        return retained > 0
                ? retained
                : findRetainedSeq(readMessages.subMap(first, last + 1).keySet());
    }

    private long findRetainedSeq(LongSortedSet seenSeqs) {
        for (long seq : seenSeqs) {
            if (!removed.contains(seq)) {
                return seq;
            }
        }
        return 0;
    }

    /** Returns the number of acknowledged messages that the replica has lost or replaced. */
    long countMissing(StreamNode replica) {
        long missing = 0;
        for (Long2LongMap.Entry entry : ackedMessages.long2LongEntrySet()) {
            long seq = entry.getLongKey();
            StoredMessage stored = replica.store().get(seq);
            boolean lost = stored == null ? isMissing(replica, seq) : MessageKey.of(stored) != entry.getLongValue();
            missing += lost ? 1 : 0;
        }
        return missing;
    }

    /** Returns whether the replica lacks a message that it should have. */
    boolean isMissing(StreamNode replica, long seq) {
        StreamStore store = replica.store();
        return store.get(seq) == null && (seq > store.lastSeq() || !mayBeRemoved(seq, replica.config()));
    }
}
