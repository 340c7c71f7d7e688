package wavetank.sim.check;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.time.Instant;
import wavetank.core.api.ConsumerConfig;
import wavetank.core.consumer.ConsumerOp;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.raft.Entry;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.Operation;

/** What the log of one consumer has shown: which messages it has given out, which were acknowledged. */
final class ConsumerLedger {
    final Instant created;
    private final LongOpenHashSet delivered = new LongOpenHashSet();
    private final LongOpenHashSet closed = new LongOpenHashSet();

    /** Everything up to there counts as acknowledged at once. */
    private long closedUpTo;

    /** It has begun behind that one. */
    private long skipped;

    private String log = "";
    private long followed;

    /** Some of its life was in no log that was seen. */
    private boolean partial;

    /** Since some time it has only one replica, which asks no log: what is acknowledged there is not seen. */
    private boolean alone;

    /** The last term in which a leader was looked at, and the highest floors that it or those before it had. */
    long term = -1;

    long floorStream;
    long floorConsumer;

    ConsumerLedger(Instant created) {
        this.created = created;
    }

    /** Of one that was as far as that before its log began. */
    ConsumerLedger(Instant created, ConsumerSnapshot begun) {
        this(created);
        skipped = begun.deliveredStream();
        delivered.addAll(begun.pending().keySet());
    }

    /** A replica is about to apply that; each index counts once, whoever comes first. */
    void applying(String group, long index, EntryBatch entries, ConsumerConfig config) {
        if (!group.equals(log)) {
            partial |= !log.isEmpty() || index > 1;
            log = group;
            followed = index - 1;
        }
        if (index <= followed) {
            return;
        }
        partial |= index > followed + 1;
        followed = index;
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof Operation operation) {
                note((ConsumerOp) operation, config);
            }
            partial |= entries.entry(i) instanceof Entry.Snapshot;
        }
    }

    /** Its only replica has given out that message. */
    void givenAlone(long streamSeq) {
        alone = true;
        delivered.add(streamSeq);
    }

    private void note(ConsumerOp operation, ConsumerConfig config) {
        if (operation instanceof ConsumerOp.Delivered op) {
            delivered.add(op.streamSeq());
            if (config.maxDeliver() > 0 && op.count() > config.maxDeliver()) {
                closed.add(op.streamSeq());
            }
        } else if (operation instanceof ConsumerOp.Ack ack) {
            closed.add(ack.streamSeq());
            if (config.ackPolicy().isCumulative()) {
                closedUpTo = Math.max(closedUpTo, ack.streamSeq());
            }
        } else if (operation instanceof ConsumerOp.Skip skip) {
            skipped = Math.max(skipped, skip.nextSeq() - 1);
        } else if (operation instanceof ConsumerOp.Reset reset) {
            delivered.clear();
            closed.clear();
            closedUpTo = 0;
            skipped = reset.nextSeq() - 1;
            floorStream = 0;
            floorConsumer = 0;
        }
    }

    /** Whether all of its life was in one log, or after that with one replica, so that it is known what must have been given out. */
    boolean isWhole() {
        return !partial && !log.isEmpty();
    }

    /** Whether the log tells what has been acknowledged, too. */
    boolean knowsAcks() {
        return isWhole() && !alone;
    }

    /** Whether it must have given out that message before any later one. */
    boolean isMissed(long streamSeq) {
        return streamSeq > skipped && !delivered.contains(streamSeq);
    }

    /** Whether that message has been given out and is neither acknowledged nor given up. */
    boolean isOpen(long streamSeq) {
        return delivered.contains(streamSeq) && streamSeq > closedUpTo && !closed.contains(streamSeq);
    }
}
