package wavetank.core.stream;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/** The message ids seen within a stream's duplicate window. */
final class DuplicateWindow {
    private record SeenId(long seq, long timeMicros) {}

    private final Map<String, SeenId> seenIds = new LinkedHashMap<>();
    private String lastId = "";

    /** Length of the window in µs; 0 disables deduplication. */
    private long window;

    /** Applies a configuration update. */
    void update(StreamConfig config) {
        window = config.duplicateWindowNanos() / Micros.NANOS_PER_MICRO;
    }

    /**
     * Rebuilds the state from the stored messages that are within the window (NATS {@code rebuildDedupe}). The last
     * message id is restored only if that message is within the window.
     */
    void rebuild(StreamStore store, long nowMicros) {
        long firstSeqInWindow = store.lastSeq() + 1;
        for (long seq = store.lastSeq(); window > 0 && seq >= store.firstSeq(); seq--) {
            StoredMessage message = store.get(seq);
            if (message != null && message.timeMicros() < nowMicros - window) {
                break;
            }
            firstSeqInWindow = seq;
        }
        for (long seq = firstSeqInWindow; seq <= store.lastSeq(); seq++) {
            StoredMessage message = store.get(seq);
            if (message != null) {
                record(message.headers().get(PublishValidator.MSG_ID), seq, message.timeMicros());
            }
        }
    }

    /** Returns the sequence of the message stored with this id within the window, or 0. */
    long findSequence(String id, long nowMicros) {
        evictBefore(nowMicros - window);
        SeenId seenId = seenIds.get(id);
        return seenId == null ? 0 : seenId.seq;
    }

    /**
     * Records a stored message, whose {@code id} may be empty. Also evicts expired ids, because followers never perform
     * lookups.
     */
    void record(String id, long seq, long timeMicros) {
        lastId = id;
        if (!id.isEmpty()) {
            evictBefore(timeMicros - window);
            seenIds.remove(id); // so that it moves to the end of the eviction order
            seenIds.put(id, new SeenId(seq, timeMicros));
        }
    }

    /** Returns the id of the last message, or an empty string if that message has no id or there is no message. */
    String lastMessageId() {
        return lastId;
    }

    private void evictBefore(long timeMicros) {
        Iterator<SeenId> oldestFirst = seenIds.values().iterator();
        while (oldestFirst.hasNext() && oldestFirst.next().timeMicros < timeMicros) {
            oldestFirst.remove();
        }
    }
}
