package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.time.Instant;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.consumer.ConsumerOp;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;

/** The deliveries and acknowledgments of one consumer, as observed in its Raft log. */
final class ConsumerHistory {
    final Instant created;
    private final LongOpenHashSet delivered = new LongOpenHashSet();
    private final LongOpenHashSet ackedOrExhausted = new LongOpenHashSet();

    /** All sequences up to this one are acknowledged cumulatively. */
    private long ackedUpTo;

    /** The consumer started after this sequence. */
    private long skippedUpTo;

    private String groupName = "";
    private long lastIndex;

    /** Whether part of the consumer's history was not observed in any log. */
    private boolean hasUnobservedEntries;

    /** Whether the consumer has run unreplicated, in which case its acknowledgments bypass the log. */
    private boolean unreplicated;

    /**
     * The highest term in which the leader's ack floors were checked. The next two fields hold those floors, as a
     * stream sequence and as a consumer sequence.
     */
    long lastCheckedTerm = -1;

    long streamAckFloor;
    long consumerAckFloor;

    ConsumerHistory(Instant created) {
        this.created = created;
    }

    /** Creates the history of a consumer that was restored with the given state. */
    ConsumerHistory(Instant created, ConsumerSnapshot initialState) {
        this(created);
        skippedUpTo = initialState.deliveredStreamSeq();
        delivered.addAll(initialState.pending().keySet());
    }

    /**
     * Records entries that a replica is about to apply. Each index is recorded once, from the first replica that
     * applies it.
     */
    void onApplying(String group, long index, EntryBatch entries, ConsumerConfig config) {
        if (!group.equals(groupName)) {
            hasUnobservedEntries |= !groupName.isEmpty() || index > 1;
            groupName = group;
            lastIndex = index - 1;
        }
        if (index <= lastIndex) {
            return;
        }
        hasUnobservedEntries |= index > lastIndex + 1;
        lastIndex = index;
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof Operation operation) {
                record((ConsumerOp) operation, config);
            }
            hasUnobservedEntries |= entries.entry(i) instanceof Entry.Snapshot;
        }
    }

    /** Records a delivery by an unreplicated consumer. */
    void recordUnreplicatedDelivery(long streamSeq) {
        unreplicated = true;
        delivered.add(streamSeq);
    }

    private void record(ConsumerOp operation, ConsumerConfig config) {
        if (operation instanceof ConsumerOp.Delivered op) {
            delivered.add(op.streamSeq());
            if (config.maxDeliver() > 0 && op.count() > config.maxDeliver()) {
                ackedOrExhausted.add(op.streamSeq());
            }
        } else if (operation instanceof ConsumerOp.Ack ack) {
            ackedOrExhausted.add(ack.streamSeq());
            if (config.ackPolicy().isCumulative()) {
                ackedUpTo = Math.max(ackedUpTo, ack.streamSeq());
            }
        } else if (operation instanceof ConsumerOp.Skip skip) {
            skippedUpTo = Math.max(skippedUpTo, skip.nextSeq() - 1);
        } else if (operation instanceof ConsumerOp.Reset reset) {
            delivered.clear();
            ackedOrExhausted.clear();
            ackedUpTo = 0;
            skippedUpTo = reset.nextSeq() - 1;
            streamAckFloor = 0;
            consumerAckFloor = 0;
        }
    }

    /**
     * Returns whether all deliveries are known. This requires that the consumer had only one Raft log and that all of
     * it was observed; the consumer may have run unreplicated afterwards.
     */
    boolean hasAllDeliveries() {
        return !hasUnobservedEntries && !groupName.isEmpty();
    }

    /** Returns whether all deliveries and all acknowledgments are known. */
    boolean hasAllAcks() {
        return hasAllDeliveries() && !unreplicated;
    }

    /** Returns whether the message is at or after the consumer's start position and was never delivered. */
    boolean isUndelivered(long streamSeq) {
        return streamSeq > skippedUpTo && !delivered.contains(streamSeq);
    }

    /** Returns whether the message was delivered and is neither acknowledged nor past its delivery limit. */
    boolean isPending(long streamSeq) {
        return delivered.contains(streamSeq) && streamSeq > ackedUpTo && !ackedOrExhausted.contains(streamSeq);
    }
}
