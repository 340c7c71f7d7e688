package wavetank.core.stream;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/** The message ids of the duplicate window. */
final class DuplicateWindow {
    private record SeenId(long seq, long timeMicros) {}

    private final Map<String, SeenId> seenIds = new LinkedHashMap<>();
    private String lastId = "";

    /** How long an id is remembered, µs; 0: not at all. */
    private long window;

    /** Takes a changed configuration. */
    void update(StreamConfig config) {
        window = config.duplicateWindowNanos() / Micros.NANOS_PER_MICRO;
    }

    /** What a stream that begins with messages knows (NATS {@code rebuildDedupe}): those of the window, and the last id only if it is among them. */
    void rebuild(StreamStore store, long nowMicros) {
        long from = store.lastSeq() + 1;
        for (long seq = store.lastSeq(); window > 0 && seq >= store.firstSeq(); seq--) {
            StoredMessage message = store.get(seq);
            if (message != null && message.timeMicros() < nowMicros - window) {
                break;
            }
            from = seq;
        }
        for (long seq = from; seq <= store.lastSeq(); seq++) {
            StoredMessage message = store.get(seq);
            if (message != null) {
                record(message.headers().get(PublishValidator.MSG_ID), seq, message.timeMicros());
            }
        }
    }

    /** The sequence under which that id was stored within the window, or 0. */
    long findSequence(String id, long nowMicros) {
        evictBefore(nowMicros - window);
        SeenId found = seenIds.get(id);
        return found == null ? 0 : found.seq;
    }

    /** A message has been stored; {@code id}: empty if it has none. Whoever follows forgets here what only a leader is asked for. */
    void record(String id, long seq, long timeMicros) {
        lastId = id;
        if (!id.isEmpty()) {
            evictBefore(timeMicros - window);
            seenIds.remove(id); // its place is the last one now
            seenIds.put(id, new SeenId(seq, timeMicros));
        }
    }

    /** The id of the last message, or empty: it has none, or there is none. */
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
