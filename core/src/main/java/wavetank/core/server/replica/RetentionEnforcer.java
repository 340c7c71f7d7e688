package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AuditedRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.stream.Retention;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.kernel.RandomStream;
import wavetank.core.server.env.ServerServices;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Enforces interest and work-queue retention by deleting messages that no consumer needs any more. Only the stream
 * leader decides, and it proposes each deletion to its group (NATS {@code ackMsg}, {@code noInterest},
 * {@code checkInterestState}).
 */
final class RetentionEnforcer {
    /** NATS {@code checkInterestInterval} and its jitter. */
    private static final long CHECK_PERIOD = 2 * MINUTE;

    private static final long CHECK_JITTER = 30 * SECOND;

    /**
     * Minimum delay between a stream's log replay and its first retention check, which gives the consumers time to
     * replay their logs. With jitter, the delay is 5 to 9 s.
     */
    private static final long RECOVERY_DELAY = 5 * SECOND;

    private static final int RECOVERY_JITTER_SECONDS = 5;

    private static final int DELETE_BATCH_SIZE = 10_000;
    private static final long DELETE_BATCH_PAUSE = 100 * MILLISECOND;

    private final ServerServices server;
    private final ReplicaRegistry replicas;

    RetentionEnforcer(ServerServices server, ReplicaRegistry replicas) {
        this.server = server;
        this.replicas = replicas;
    }

    /** Returns whether the filter of any consumer matches the subject. */
    static boolean hasInterest(HostedStream stream, String subject) {
        for (HostedConsumer consumer : stream.consumers.values()) {
            if (consumer.node.matchesFilter(subject)) {
                return true;
            }
        }
        return stream.files.hasInterest(subject, stream.consumers.keySet());
    }

    /**
     * Handles a consumer's acknowledgment. If the message is not stored here yet, the acknowledgment is kept as a
     * pre-ack (NATS {@code registerPreAck}).
     */
    void onAcknowledged(HostedStream stream, long seq) {
        if (hasLimitsRetention(stream)) {
            return;
        }
        StreamStore store = stream.node.store();
        if (seq > store.lastSeq()) {
            stream.preAcks.add(seq);
            return;
        }
        StoredMessage message = store.get(seq);
        if (message != null && stream.node.isLeader() && !isNeeded(stream, message)) {
            delete(stream, seq);
        }
    }

    /** Applies the acknowledgment, if any, that arrived before this message was stored. */
    void onStored(HostedStream stream, long seq) {
        if (!stream.preAcks.isEmpty() && stream.preAcks.remove(seq)) {
            onAcknowledged(stream, seq);
        }
    }

    private static boolean isNeeded(HostedStream stream, StoredMessage message) {
        for (HostedConsumer consumer : stream.consumers.values()) {
            if (consumer.node.matchesFilter(message.subject()) && consumer.node.needsAck(message.seq())) {
                return true;
            }
        }
        return stream.files.needsMessage(message.subject(), message.seq(), stream.consumers.keySet());
    }

    /**
     * Deletes the messages that no consumer needs after a consumer was deleted or changed its filter (NATS
     * {@code cleanupNoInterestMessages}). If the last consumer is deleted from a stream that never held a message,
     * every replica sets the first sequence to 1.
     */
    void onInterestLost(HostedStream stream) {
        if (stream.node.config().retention() != Retention.INTEREST) {
            return;
        }
        StreamStore store = stream.node.store();
        if (stream.consumers.isEmpty() && store.lastSeq() == 0) {
            compactIfNeverWritten(stream);
        } else if (stream.node.isLeader()) {
            List<Long> unneeded = new ArrayList<>();
            for (StoredMessage message = firstMessage(store);
                    message != null;
                    message = store.next(message.seq() + 1, List.of())) {
                if (!isNeeded(stream, message)) {
                    unneeded.add(message.seq());
                }
            }
            deleteAll(stream, unneeded);
        }
    }

    /**
     * Mimics the compaction that each NATS replica performs, which sets the first sequence of a stream that never held
     * a message to 1.
     */
    private static void compactIfNeverWritten(HostedStream stream) {
        if (stream.node.store().lastSeq() == 0) {
            stream.node.store().compact(1);
        }
    }

    /** Proposes the deletions in batches, because a leader with 100,000 proposals in flight steps down. */
    private void deleteAll(HostedStream stream, List<Long> sequences) {
        if (sequences.isEmpty() || !replicas.contains(stream) || !stream.node.isLeader()) {
            return;
        }
        int batchSize = Math.min(DELETE_BATCH_SIZE, sequences.size());
        sequences.subList(0, batchSize).forEach(seq -> delete(stream, seq));
        List<Long> remaining = sequences.subList(batchSize, sequences.size());
        server.env().scheduler().schedule(DELETE_BATCH_PAUSE, () -> deleteAll(stream, remaining));
    }

    private static @Nullable StoredMessage firstMessage(StreamStore store) {
        return store.next(store.firstSeq(), List.of());
    }

    // ---- periodic check for acknowledgments that arrived while the stream had no leader

    /** Starts the periodic check of an interest or work-queue stream, unless it is already running. */
    void startPeriodicCheck(HostedStream stream) {
        if (!hasLimitsRetention(stream) && !stream.interestCheckScheduled) {
            stream.interestCheckScheduled = true;
            long now = server.env().now();
            int groupHash = stream.assignment.group().name().hashCode();
            long jitter = server.env()
                    .random()
                    .below(CHECK_JITTER, RandomStream.TIMER_JITTER, server.self(), groupHash, ~now);
            scheduleCheck(stream, CHECK_PERIOD + jitter);
        }
    }

    /** Schedules one retention check after a replica has replayed its log. */
    void onRecovered(HostedStream stream) {
        if (!hasLimitsRetention(stream)) {
            int groupHash = stream.assignment.group().name().hashCode();
            long jitterSeconds = server.env()
                    .random()
                    .below(
                            RECOVERY_JITTER_SECONDS,
                            RandomStream.TIMER_JITTER,
                            server.self(),
                            groupHash,
                            server.env().now());
            server.env().scheduler().schedule(RECOVERY_DELAY + jitterSeconds * SECOND, () -> {
                if (replicas.contains(stream)) {
                    check(stream);
                }
            });
        }
    }

    private void scheduleCheck(HostedStream stream, long period) {
        server.env().scheduler().schedule(period, () -> {
            if (replicas.contains(stream)) {
                check(stream);
                scheduleCheck(stream, period);
            }
        });
    }

    private void check(HostedStream stream) {
        if (stream.node.config().retention() == Retention.INTEREST && !stream.consumers.isEmpty()) {
            compactIfNeverWritten(stream);
        }
        if (hasLimitsRetention(stream) || !stream.node.isLeader()) {
            return;
        }
        for (HostedConsumer consumer : stream.consumers.values()) {
            deleteAll(stream, deletableSequences(stream, consumer.node));
        }
    }

    /** Returns the sequences that this consumer has acknowledged and no other consumer needs. */
    private static List<Long> deletableSequences(HostedStream stream, ConsumerNode consumer) {
        List<Long> deletable = new ArrayList<>();
        StreamStore store = stream.node.store();
        long lastDeliveredSeq = consumer.state().deliveredStreamSeq();
        for (StoredMessage message = firstMessage(store);
                message != null && message.seq() <= lastDeliveredSeq;
                message = store.next(message.seq() + 1, List.of())) {
            if (consumer.matchesFilter(message.subject())
                    && !consumer.needsAck(message.seq())
                    && !isNeeded(stream, message)) {
                deletable.add(message.seq());
            }
        }
        return deletable;
    }

    private static boolean hasLimitsRetention(HostedStream stream) {
        return stream.node.config().retention() == Retention.LIMITS;
    }

    /**
     * Deletes a message. As in NATS, a replicated deletion is counted and audited as an API call although no client
     * made it (NATS {@code applyStreamEntries}).
     */
    private void delete(HostedStream stream, long seq) {
        Inbox reply = Inbox.NONE;
        if (stream.node.memberOrNull() != null) {
            String account = stream.assignment.account();
            server.responder().countSuccess(account);
            reply = reply.withAudit(AuditedRequest.internal(account));
        }
        stream.node.deleteMessage(seq, true, reply);
    }
}
