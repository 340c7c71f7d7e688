package wavetank.core.stream;

import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.DurationStrings;
import wavetank.core.kernel.Micros;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Lets go of messages that are older than their stream keeps them, or than they say themselves; each replica does that by its own clock. Where a subject
 * shall not end without a word, its last message waits for the marker that the leader puts in its place.
 */
final class MessageExpirer {
    /** The end that a message has of its own. */
    private record TtlDeadline(long timeMicros, long seq) implements Comparable<TtlDeadline> {
        @Override
        public int compareTo(TtlDeadline that) {
            int byTime = Long.compare(timeMicros, that.timeMicros);
            return byTime == 0 ? Long.compare(seq, that.seq) : byTime;
        }
    }

    private static final String MARKER_REASON = "Nats-Marker-Reason";

    /** Until a marker that was lost on its way is asked for again. */
    private static final long MARKER_RETRY_INTERVAL = Micros.SECOND;

    private final ServerContext env;
    private final StreamStore store;
    private final Runnable onRemoved;
    private final Consumer<String> onMarkerNeeded;
    private final TreeSet<TtlDeadline> deadlines = new TreeSet<>();
    private long armedFor = Micros.NEVER;
    /** Below that sequence there are only messages that do not end by age, if any. */
    private long ageScanStart = 1;

    private boolean stopped;

    /**
     * @param onRemoved is told when messages have gone
     * @param onMarkerNeeded is told of a subject whose last message would go
     */
    MessageExpirer(ServerContext env, StreamStore store, Runnable onRemoved, Consumer<String> onMarkerNeeded) {
        this.env = env;
        this.store = store;
        this.onRemoved = onRemoved;
        this.onMarkerNeeded = onMarkerNeeded;
        for (long seq = Math.max(1, store.firstSeq()); allowsMessageTtl() && seq <= store.lastSeq(); seq++) {
            trackTtl(store.get(seq));
        }
    }

    /** A message has been stored. */
    void onStored(StoredMessage message) {
        if (allowsMessageTtl()) {
            trackTtl(message);
        }
        if (allowsMessageTtl() || store.messages() == 1) {
            arm();
        }
    }

    private boolean allowsMessageTtl() {
        return store.config().allowMsgTtl();
    }

    private void trackTtl(@Nullable StoredMessage message) {
        long ttl = message == null ? MessageTtl.UNSET : MessageTtl.parse(message.headers());
        if (message != null && ttl > 0 && ttl != Micros.NEVER) {
            deadlines.add(new TtlDeadline(message.timeMicros() + ttl, message.seq()));
        }
    }

    /** Waits for the next message's end, if there is one that ends. */
    void arm() {
        long due = deadlines.isEmpty() ? Micros.NEVER : deadlines.first().timeMicros;
        StoredMessage oldest = maxAge() > 0 ? oldest() : null;
        if (oldest != null) {
            due = Math.min(due, oldest.timeMicros() + maxAge());
        }
        armFor(due);
    }

    private void armFor(long due) {
        if (due < armedFor && !stopped) {
            armedFor = due;
            env.scheduler().schedule(Math.max(due - env.wallMicros(), 0) + 1, () -> onTimer(due));
        }
    }

    /** The first message that ends when the stream's messages do. */
    private @Nullable StoredMessage oldest() {
        if (!allowsMessageTtl()) {
            return store.messages() == 0 ? null : store.get(store.firstSeq());
        }
        return nextByAge(store.firstSeq());
    }

    private @Nullable StoredMessage nextByAge(long from) {
        long seq = Math.max(from, ageScanStart);
        StoredMessage found = null;
        while (found == null && seq <= store.lastSeq()) {
            StoredMessage message = store.get(seq);
            if (message != null && MessageTtl.parse(message.headers()) != Micros.NEVER) {
                found = message;
            } else {
                seq++;
            }
        }
        ageScanStart = from <= ageScanStart ? seq : ageScanStart;
        return found;
    }

    void stop() {
        stopped = true;
    }

    /** Whether messages have outlived their time, and are about to go. */
    boolean isDue() {
        return !stopped && armedFor <= env.wallMicros();
    }

    private void onTimer(long due) {
        if (stopped || due != armedFor) {
            return;
        }
        armedFor = Micros.NEVER;
        long now = env.wallMicros();
        boolean awaitsMarker = false;
        if (!allowsMessageTtl()) {
            if (maxAge() > 0) {
                store.expire(now - maxAge());
            }
        } else {
            awaitsMarker = expireByAge(now - maxAge());
            awaitsMarker |= expireByTtl(now);
        }
        onRemoved.run();
        if (awaitsMarker) {
            armFor(now + MARKER_RETRY_INTERVAL);
        } else {
            arm();
        }
    }

    private boolean expireByAge(long cutoff) {
        boolean awaitsMarker = false;
        StoredMessage message = maxAge() > 0 ? nextByAge(store.firstSeq()) : null;
        while (message != null && message.timeMicros() <= cutoff) {
            awaitsMarker |= !expire(message);
            message = nextByAge(message.seq() + 1);
        }
        return awaitsMarker;
    }

    private boolean expireByTtl(long now) {
        boolean awaitsMarker = false;
        for (TtlDeadline deadline :
                deadlines.headSet(new TtlDeadline(now, Long.MAX_VALUE), true).toArray(new TtlDeadline[0])) {
            StoredMessage message = store.get(deadline.seq);
            if (message == null || expire(message)) {
                deadlines.remove(deadline);
            } else {
                awaitsMarker = true;
            }
        }
        return awaitsMarker;
    }

    /** Whether it has gone; otherwise a marker will take its place. */
    private boolean expire(StoredMessage message) {
        boolean needsMarker = store.config().subjectDeleteMarkerTtlNanos() > 0
                && store.lastSeqOf(message.subject()) == message.seq()
                && message.headers().get(MARKER_REASON).isEmpty();
        if (needsMarker) {
            onMarkerNeeded.accept(message.subject());
        } else {
            store.remove(message.seq());
        }
        return !needsMarker;
    }

    private long maxAge() {
        return store.config().maxAgeNanos() / Micros.NANOS_PER_MICRO;
    }

    /** What a subject ends with when its last message has expired. */
    static PublishRequest deleteMarker(StreamConfig config, String subject) {
        Headers headers = Headers.of(MARKER_REASON, "MaxAge")
                .with(MessageTtl.HEADER, DurationStrings.format(config.subjectDeleteMarkerTtlNanos()))
                .with(PublishValidator.ROLLUP, "sub");
        return new PublishRequest(subject, headers, Payload.EMPTY, Inbox.NONE);
    }
}
