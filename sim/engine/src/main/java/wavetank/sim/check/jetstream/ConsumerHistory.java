package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.time.Instant;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.consumer.ConsumerOp;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;

/** What the log of one consumer has shown: which messages it has given out, which were acknowledged. */
final class ConsumerHistory {
    final Instant created;
    private final LongOpenHashSet delivered = new LongOpenHashSet();
    private final LongOpenHashSet settled = new LongOpenHashSet();

    /** Everything up to there counts as acknowledged at once. */
    private long ackedUpTo;

    /** It has begun behind that one. */
    private long skippedUpTo;

    private String groupName = "";
    private long lastIndex;

    /** Some of its life was in no log that was seen. */
    private boolean partial;

    /** Since some time it has only one replica, which asks no log: what is acknowledged there is not seen. */
    private boolean unreplicated;

    /** The last term in which a leader was looked at, and the highest floors that it or those before it had. */
    long term = -1;

    long floorStream;
    long floorConsumer;

    ConsumerHistory(Instant created) {
        this.created = created;
    }

    /** Of one that was as far as that before its log began. */
    ConsumerHistory(Instant created, ConsumerSnapshot initialState) {
        this(created);
        skippedUpTo = initialState.deliveredStream();
        delivered.addAll(initialState.pending().keySet());
    }

    /** A replica is about to apply that; each index counts once, whoever comes first. */
    void onApplying(String group, long index, EntryBatch entries, ConsumerConfig config) {
        if (!group.equals(groupName)) {
            partial |= !groupName.isEmpty() || index > 1;
            groupName = group;
            lastIndex = index - 1;
        }
        if (index <= lastIndex) {
            return;
        }
        partial |= index > lastIndex + 1;
        lastIndex = index;
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof Operation operation) {
                record((ConsumerOp) operation, config);
            }
            partial |= entries.entry(i) instanceof Entry.Snapshot;
        }
    }

    /** Its only replica has given out that message. */
    void recordUnreplicatedDelivery(long streamSeq) {
        unreplicated = true;
        delivered.add(streamSeq);
    }

    private void record(ConsumerOp operation, ConsumerConfig config) {
        if (operation instanceof ConsumerOp.Delivered op) {
            delivered.add(op.streamSeq());
            if (config.maxDeliver() > 0 && op.count() > config.maxDeliver()) {
                settled.add(op.streamSeq());
            }
        } else if (operation instanceof ConsumerOp.Ack ack) {
            settled.add(ack.streamSeq());
            if (config.ackPolicy().isCumulative()) {
                ackedUpTo = Math.max(ackedUpTo, ack.streamSeq());
            }
        } else if (operation instanceof ConsumerOp.Skip skip) {
            skippedUpTo = Math.max(skippedUpTo, skip.nextSeq() - 1);
        } else if (operation instanceof ConsumerOp.Reset reset) {
            delivered.clear();
            settled.clear();
            ackedUpTo = 0;
            skippedUpTo = reset.nextSeq() - 1;
            floorStream = 0;
            floorConsumer = 0;
        }
    }

    /** Whether all of its life was in one log, or after that with one replica, so that it is known what must have been given out. */
    boolean isComplete() {
        return !partial && !groupName.isEmpty();
    }

    /** Whether the log tells what has been acknowledged, too. */
    boolean hasAllAcks() {
        return isComplete() && !unreplicated;
    }

    /** Whether it must have given out that message before any later one. */
    boolean isUndelivered(long streamSeq) {
        return streamSeq > skippedUpTo && !delivered.contains(streamSeq);
    }

    /** Whether that message has been given out and is neither acknowledged nor given up. */
    boolean isPending(long streamSeq) {
        return delivered.contains(streamSeq) && streamSeq > ackedUpTo && !settled.contains(streamSeq);
    }
}
