package wavetank.core.stream.store;

import it.unimi.dsi.fastutil.objects.Object2ObjectOpenHashMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamState;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.WallClock;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.UnsyncedWritePolicy;

/** The message store of one stream replica. It keeps messages in sequence order and enforces the configured limits. */
public final class StreamStore {
    /** Per-subject state: the message count, the last sequence and a lower bound on the first sequence. */
    private static final class SubjectState {
        long messages;
        long lastSeq;
        long firstSeqHint;
    }

    /** Marks an unset timestamp. Negative timestamps are valid, because restored messages can predate the run. */
    public static final long NO_TIME = Long.MIN_VALUE;

    private static final int INITIAL_CAPACITY = 2;

    private StreamConfig config;

    /** Ring buffer of the messages from {@link #ringStartSeq} on, with null for deleted ones. Its length is a power of two. */
    private @Nullable StoredMessage[] ring = new StoredMessage[INITIAL_CAPACITY];

    private long ringStartSeq = 1;
    private long lastSeq;
    private long firstSeq;
    private long messages;
    private long bytes;

    /** The storage usage counter to which this store's size is added, or null. */
    private @Nullable StorageUsage usage;

    private long lastTimeMicros = NO_TIME;

    /** Listener for individually removed messages. */
    private Consumer<StoredMessage> removalListener = message -> {};

    /** Listener for all removed messages, except those that a crash or corruption takes away. */
    private Consumer<StoredMessage> discardListener = message -> {};

    /** Undo log for crashes; null for a memory store. */
    private @Nullable StoreJournal journal;

    /** The state of each subject. The map is never iterated, so hash order cannot affect a run. */
    private final Object2ObjectOpenHashMap<String, SubjectState> subjects = new Object2ObjectOpenHashMap<>(1);

    public StreamStore(StreamConfig config) {
        this.config = config;
        if (config.firstSeq() > 0) {
            compact(config.firstSeq());
        }
    }

    /**
     * Makes this a file store, in which a crash loses unflushed or unsynced changes. {@code clock} supplies virtual
     * time in µs.
     */
    public void enableJournal(LongSupplier clock) {
        journal = new StoreJournal(clock);
    }

    /** Sets the listener for individually removed messages. Purges and compactions do not notify it. */
    public void setRemovalListener(Consumer<StoredMessage> listener) {
        removalListener = listener;
    }

    /**
     * Sets the listener for all removed messages, including those of purges and compactions. Crashes and corruption do
     * not notify it. It must not modify the store.
     */
    public void setDiscardListener(Consumer<StoredMessage> listener) {
        discardListener = listener;
    }

    public StreamConfig config() {
        return config;
    }

    /** Applies a configuration update and enforces the new limits. */
    public void update(StreamConfig newConfig) {
        long oldMaxPerSubject = config.maxMsgsPerSubject();
        long maxPerSubject = newConfig.maxMsgsPerSubject();
        config = newConfig;
        enforceLimits();
        if (maxPerSubject > 0 && (oldMaxPerSubject <= 0 || maxPerSubject < oldMaxPerSubject)) {
            for (long seq = firstSeq; messages > 0 && seq <= lastSeq; seq++) {
                StoredMessage message = get(seq);
                if (message != null && messageCount(message.subject()) > maxPerSubject) {
                    remove(seq);
                }
            }
        }
    }

    public long lastSeq() {
        return lastSeq;
    }

    /**
     * Returns the first message's sequence. An empty store returns the next sequence, or 0 if it has never had a
     * message.
     */
    public long firstSeq() {
        return firstSeq;
    }

    /**
     * Returns the last message's wall-clock time in µs since the start of the run, or {@link #NO_TIME} if there was
     * none.
     */
    public long lastTimeMicros() {
        return lastTimeMicros;
    }

    public long messages() {
        return messages;
    }

    public long bytes() {
        return bytes;
    }

    /** Subtracts this store's size from the current usage counter and adds it to the given one, unless that is null. */
    public void setUsageTracker(@Nullable StorageUsage tracker) {
        if (usage != null) {
            usage.add(-bytes);
        }
        usage = tracker;
        if (tracker != null) {
            tracker.add(bytes);
        }
    }

    /**
     * Appends a message and enforces the limits. Its sequence must exceed the last one; skipped sequences count as
     * deleted.
     */
    public void append(StoredMessage message) {
        assert message.seq() > lastSeq : message.seq() + " <= " + lastSeq;
        put(message);
        enforceSubjectLimit(message.subject());
        enforceLimits();
    }

    /**
     * Loads the messages of a backup. If the backup's last message was deleted, {@code backupLastSeq} and
     * {@code timeMicros} supply the store's last sequence and last timestamp.
     */
    public void restore(List<StoredMessage> restored, long backupLastSeq, long timeMicros) {
        restored.forEach(this::append);
        if (backupLastSeq > lastSeq) {
            skipTo(backupLastSeq);
            lastTimeMicros = timeMicros;
        }
        flush();
    }

    /** Advances the last sequence to {@code seq}, as if the messages up to it had been stored and deleted. */
    public void skipTo(long seq) {
        if (seq <= lastSeq) {
            return;
        }
        recordSequenceChange();
        ensureCapacity(seq);
        lastSeq = seq;
        if (messages == 0) {
            firstSeq = seq + 1;
        }
    }

    /** Consumes a sequence for a message that no consumer is interested in (NATS {@code SkipMsgNoInterest}). */
    public void skip(long timeMicros) {
        skipTo(lastSeq + 1);
        lastTimeMicros = timeMicros;
    }

    /** Removes one message. Returns false if it does not exist. */
    public boolean remove(long seq) {
        StoredMessage message = get(seq);
        if (message == null) {
            return false;
        }
        remove(message);
        removalListener.accept(message);
        return true;
    }

    private void remove(StoredMessage message) {
        long seq = message.seq();
        if (journal != null) {
            journal.recordRemove(this, message, isBuffered());
        }
        ring[slot(seq)] = null;
        subtractFromTotals(message);
        if (seq == firstSeq) {
            advanceFirstSeq();
        }
        discardListener.accept(message);
    }

    /**
     * Removes all messages below {@code seq} and returns their number. If {@code seq} is past the end, it becomes the
     * next sequence.
     */
    public long compact(long seq) {
        long messagesBefore = messages;
        while (firstSeq != 0 && firstSeq < seq && messages > 0) {
            remove(messageAt(firstSeq));
        }
        if (seq > lastSeq) {
            skipTo(seq - 1);
        }
        if (messages == 0) {
            recordSequenceChange();
            firstSeq = Math.max(seq, lastSeq + 1);
        }
        return messagesBefore - messages;
    }

    /**
     * Removes the messages below sequence {@code below} that match {@code filter}, except for the newest {@code keep}.
     * An empty filter matches all.
     */
    public PurgeResult purge(String filter, long below, long keep) {
        long matching = keep > 0 ? count(filter, firstSeq, below) : 0;
        long limit = keep > 0 ? matching - keep : Long.MAX_VALUE;
        long purged = 0;
        StoredMessage last = null;
        for (long seq = firstSeq; seq != 0 && seq < below && seq <= lastSeq && purged < limit; seq++) {
            StoredMessage message = get(seq);
            if (message != null && (filter.isEmpty() || Subjects.matches(filter, message.subject()))) {
                remove(message);
                purged++;
                last = message;
            }
        }
        return new PurgeResult(purged, purged == 1 ? last : null);
    }

    /** Returns the message with the given sequence, or null. */
    public @Nullable StoredMessage get(long seq) {
        return seq < ringStartSeq || seq > lastSeq ? null : ring[slot(seq)];
    }

    /** Returns the first message at or after {@code seq} that matches any filter, or null. */
    public @Nullable StoredMessage next(long seq, List<String> filters) {
        for (long s = Math.max(seq, firstSeq); s <= lastSeq; s++) {
            StoredMessage message = get(s);
            if (message != null && Subjects.matchesAny(filters, message.subject())) {
                return message;
            }
        }
        return null;
    }

    /** Returns the number of messages at or after {@code seq} that match any filter. */
    public long countFrom(long seq, List<String> filters) {
        long from = Math.max(seq, firstSeq);
        if (messages == 0 || from > lastSeq) {
            return 0;
        }
        if (filters.isEmpty() && deletedCount() == 0) {
            return lastSeq - from + 1;
        }
        long count = 0;
        for (long s = from; s <= lastSeq; s++) {
            StoredMessage message = get(s);
            if (message != null && Subjects.matchesAny(filters, message.subject())) {
                count++;
            }
        }
        return count;
    }

    /** Returns the last sequence on a literal subject, or 0 if there is none. */
    public long lastSeqOf(String subject) {
        SubjectState state = subjects.get(subject);
        return state == null ? 0 : state.lastSeq;
    }

    /** Returns the number of distinct subjects. */
    int subjectCount() {
        return subjects.size();
    }

    /**
     * Removes leading messages stored at or before {@code cutoffMicros}. Returns the time of the first remaining
     * message, or {@link Micros#NEVER}.
     */
    public long expire(long cutoffMicros) {
        while (messages > 0) {
            StoredMessage first = get(firstSeq);
            assert first != null : firstSeq;
            if (first.timeMicros() > cutoffMicros) {
                return first.timeMicros();
            }
            remove(firstSeq);
        }
        return Micros.NEVER;
    }

    public StreamSnapshot snapshot(long clfs) {
        return new StreamSnapshot(messages, bytes, firstSeq, lastSeq, clfs, deletedSequences());
    }

    /**
     * Returns the state as the API reports it, with per-subject counts for {@code subjectsFilter} unless it is empty.
     */
    public StreamState state(WallClock clock, boolean withDeleted, String subjectsFilter) {
        StoredMessage first = messages == 0 ? null : get(firstSeq);
        Instant firstTs = first == null ? ApiTime.ZERO : clock.instant(first.timeMicros());
        Instant lastTs = lastTimeMicros == NO_TIME ? ApiTime.ZERO : clock.instant(lastTimeMicros);
        List<Long> deletedSeqs = withDeleted ? reportedDeletedSequences() : List.of();
        return new StreamState(
                messages,
                bytes,
                firstSeq,
                firstTs,
                lastSeq,
                lastTs,
                subjects.size(),
                new MessageSearch(this, clock).countBySubject(subjectsFilter),
                withDeleted ? deletedSeqs.size() : (int) deletedCount(),
                deletedSeqs,
                null,
                0);
    }

    /**
     * Returns the deleted sequences as NATS reports them. A file store that has never had a message lists sequence 0
     * (NATS {@code fileStore.State}).
     */
    private List<Long> reportedDeletedSequences() {
        return firstSeq == 0 && config.storage() == Storage.FILE ? List.of(0L) : deletedSequences();
    }

    private List<Long> deletedSequences() {
        if (deletedCount() == 0) {
            return List.of();
        }
        List<Long> missing = new ArrayList<>();
        for (long seq = firstSeq; seq <= lastSeq; seq++) {
            if (get(seq) == null) {
                missing.add(seq);
            }
        }
        return missing;
    }

    private long deletedCount() {
        return messages == 0 ? 0 : lastSeq - firstSeq + 1 - messages;
    }

    public long messageCount(String subject) {
        SubjectState state = subjects.get(subject);
        return state == null ? 0 : state.messages;
    }

    /** Returns the size in bytes of the oldest message on the subject, or 0 if there is none. */
    public int firstMessageSize(String subject) {
        SubjectState state = subjects.get(subject);
        return state == null ? 0 : firstMessage(subject, state).size(config.storage());
    }

    private StoredMessage firstMessage(String subject, SubjectState state) {
        long seq = state.messages == 1 ? state.lastSeq : Math.max(state.firstSeqHint, firstSeq);
        StoredMessage message = get(seq);
        while (message == null || !message.subject().equals(subject)) {
            assert seq < lastSeq : subject;
            message = get(++seq);
        }
        state.firstSeqHint = seq;
        return message;
    }

    private long count(String filter, long from, long below) {
        long count = 0;
        for (long seq = from; seq < below && seq <= lastSeq; seq++) {
            StoredMessage message = get(seq);
            if (message != null && (filter.isEmpty() || Subjects.matches(filter, message.subject()))) {
                count++;
            }
        }
        return count;
    }

    private void put(StoredMessage message) {
        if (journal != null) {
            journal.recordAppend(this, message, message.size(config.storage()), isBuffered());
        }
        ensureCapacity(message.seq());
        lastSeq = message.seq();
        ring[slot(lastSeq)] = message;
        lastTimeMicros = message.timeMicros();
        if (messages == 0) {
            firstSeq = lastSeq;
        }
        addToTotals(message);
    }

    private void addToTotals(StoredMessage message) {
        messages++;
        addBytes(message.size(config.storage()));
        SubjectState state = subjects.computeIfAbsent(message.subject(), s -> new SubjectState());
        state.firstSeqHint = state.messages == 0 ? message.seq() : Math.min(state.firstSeqHint, message.seq());
        state.messages++;
        state.lastSeq = Math.max(state.lastSeq, message.seq());
    }

    private void addBytes(long delta) {
        bytes += delta;
        StorageUsage tracker = usage;
        if (tracker != null) {
            tracker.add(delta);
        }
    }

    private void subtractFromTotals(StoredMessage message) {
        messages--;
        addBytes(-message.size(config.storage()));
        SubjectState state = subjects.get(message.subject());
        assert state != null : message;
        if (--state.messages == 0) {
            subjects.remove(message.subject());
        } else if (state.lastSeq == message.seq()) {
            state.lastSeq = lastSeqBefore(message);
        } else if (state.messages == 1) {
            state.firstSeqHint = state.lastSeq;
        }
    }

    private long lastSeqBefore(StoredMessage removed) {
        for (long seq = removed.seq() - 1; seq >= firstSeq; seq--) {
            StoredMessage message = get(seq);
            if (message != null && message.subject().equals(removed.subject())) {
                return seq;
            }
        }
        return 0;
    }

    private void advanceFirstSeq() {
        while (firstSeq <= lastSeq && get(firstSeq) == null) {
            firstSeq++;
        }
        ringStartSeq = firstSeq;
    }

    private void enforceLimits() {
        if (config.discard() == Discard.NEW) {
            return;
        }
        while (config.maxMsgs() > 0 && messages > config.maxMsgs()
                || config.maxBytes() > 0 && bytes > config.maxBytes()) {
            remove(firstSeq);
        }
    }

    private void enforceSubjectLimit(String subject) {
        long max = config.maxMsgsPerSubject();
        if (max <= 0 || config.discardNewPerSubject() && config.discard() == Discard.NEW) {
            return;
        }
        SubjectState state = subjects.get(subject);
        while (state != null && state.messages > max) {
            remove(firstMessage(subject, state).seq());
        }
    }

    // ---- crash recovery

    /**
     * Returns whether writes are buffered. Only replicated streams buffer, because they can recover lost writes by
     * replaying their Raft log (NATS {@code AsyncFlush}).
     */
    private boolean isBuffered() {
        return config.numReplicas() > 1;
    }

    private void recordSequenceChange() {
        if (journal != null) {
            journal.recordSequenceChange(this, isBuffered());
        }
    }

    /** Writes the buffered changes to the page cache. */
    public void flush() {
        if (journal != null) {
            journal.flush();
        }
    }

    /** Sets the sync schedule. */
    public void setSyncSchedule(SyncSchedule schedule) {
        if (journal != null) {
            journal.setSyncSchedule(schedule);
        }
    }

    /** Makes the next {@code count} syncs report success without persisting anything. */
    public void loseSyncs(int count) {
        if (journal != null) {
            journal.loseSyncs(count);
        }
    }

    /** Suspends syncs while the process is paused. */
    public void pauseSyncs() {
        if (journal != null) {
            journal.pauseSyncs();
        }
    }

    /** Resumes syncs and immediately performs one that became due during the pause. */
    public void resumeSyncs() {
        if (journal != null) {
            journal.resumeSyncs();
        }
    }

    /** Discards the buffered changes after a process kill. */
    public void onProcessKilled() {
        if (journal != null) {
            undo(journal, journal.changesLostOnKill());
        }
    }

    /**
     * Discards unsynced changes after a power failure. The process must already have ended.
     *
     * @param randomBits used by policies under which a random prefix of the unsynced changes survives
     * @return whether any change was lost
     */
    public boolean powerOff(UnsyncedWritePolicy policy, long randomBits) {
        if (journal == null) {
            return false;
        }
        long lostChanges = journal.changesLostOnPowerFailure(policy, randomBits);
        undo(journal, lostChanges);
        journal.markAllDurable();
        return lostChanges > 0;
    }

    /**
     * Drops the unreadable messages from {@code from} to {@code to} and returns their number. If the range is at the
     * end, the last sequence moves back.
     */
    long dropCorruptRange(long from, long to) {
        boolean isTail = to == lastSeq;
        long messagesBefore = messages;
        for (long seq = to; seq >= from; seq--) {
            StoredMessage message = get(seq);
            if (message != null) {
                ring[slot(seq)] = null;
                subtractFromTotals(message);
            }
            lastSeq = isTail ? seq - 1 : lastSeq;
        }
        advanceFirstSeq();
        if (journal != null) {
            journal.markAllDurable();
        }
        return messagesBefore - messages;
    }

    private void undo(StoreJournal source, long changes) {
        for (long remaining = changes; remaining > 0; remaining--) {
            StoreJournal.Change change = source.last();
            assert change != null : remaining;
            undoLast(change);
            source.popUndone();
        }
    }

    private void undoLast(StoreJournal.Change change) {
        StoredMessage removed = change.lastRemoved();
        if (removed != null) {
            undoRemove(removed);
            firstSeq = Math.min(firstSeq, removed.seq());
        } else if (change.endsWithAppend()) {
            undoAppend();
        }
        if (change.size() == 1) {
            firstSeq = change.firstSeq;
            lastSeq = change.lastSeq;
            lastTimeMicros = change.lastTime;
        } else {
            lastTimeMicros = messageAt(lastSeq).timeMicros();
        }
    }

    private StoredMessage messageAt(long seq) {
        StoredMessage message = get(seq);
        if (message == null) {
            throw new AssertionError(seq + " is not stored");
        }
        return message;
    }

    private void undoAppend() {
        StoredMessage message = messageAt(lastSeq);
        ring[slot(lastSeq)] = null;
        subtractFromTotals(message);
        lastSeq--;
    }

    private void undoRemove(StoredMessage message) {
        long seq = message.seq();
        if (messages == 0) {
            ringStartSeq = seq;
        }
        extendDownTo(Math.min(ringStartSeq, seq));
        ring[slot(seq)] = message;
        addToTotals(message);
    }

    private int slot(long seq) {
        return (int) (seq & (ring.length - 1));
    }

    private void ensureCapacity(long seq) {
        if (messages == 0) {
            ringStartSeq = seq;
        }
        if (seq - ringStartSeq >= ring.length) {
            growRing(ringStartSeq, seq);
        }
    }

    /** Extends the ring buffer downward to sequence {@code from}. */
    private void extendDownTo(long from) {
        if (Math.max(lastSeq, ringStartSeq) - from >= ring.length) {
            growRing(from, Math.max(lastSeq, ringStartSeq));
        }
        ringStartSeq = from;
    }

    private void growRing(long from, long to) {
        int capacity = ring.length;
        while (to - from >= capacity) {
            capacity <<= 1;
        }
        @Nullable StoredMessage[] larger = new StoredMessage[capacity];
        for (long s = ringStartSeq; s <= lastSeq; s++) {
            larger[(int) (s & (capacity - 1))] = ring[slot(s)];
        }
        ring = larger;
    }
}
