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
 * The timer that deletes messages older than the stream's maximum age or their own TTL. Each replica expires messages
 * by its own clock. If subject delete markers are enabled, the last message of a subject remains until the leader
 * replaces it with a marker.
 */
final class MessageExpirer {
    /** The expiry time of a message with its own TTL. */
    private record TtlDeadline(long timeMicros, long seq) implements Comparable<TtlDeadline> {
        @Override
        public int compareTo(TtlDeadline that) {
            int byTime = Long.compare(timeMicros, that.timeMicros);
            return byTime == 0 ? Long.compare(seq, that.seq) : byTime;
        }
    }

    private static final String MARKER_REASON = "Nats-Marker-Reason";

    /** Delay before a delete marker that has not been applied is requested again. */
    private static final long MARKER_RETRY_INTERVAL = Micros.SECOND;

    private final ServerContext env;
    private final StreamStore store;
    private final Runnable onRemoved;
    private final Consumer<String> onMarkerNeeded;
    private final TreeSet<TtlDeadline> deadlines = new TreeSet<>();
    private long armedExpiryTime = Micros.NEVER;
    /**
     * Sequence at which the search for messages over the maximum age starts. All earlier messages are deleted or never
     * expire.
     */
    private long ageScanStart = 1;

    private boolean stopped;

    /**
     * Creates the expirer and tracks the TTLs of the messages already stored.
     *
     * @param onRemoved runs after messages have expired
     * @param onMarkerNeeded receives each subject whose last message needs a delete marker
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

    /** Tracks a newly stored message. */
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

    /** Arms the timer for the next expiry, if any message can expire. */
    void arm() {
        long expiryTime = deadlines.isEmpty() ? Micros.NEVER : deadlines.first().timeMicros;
        StoredMessage oldest = maxAge() > 0 ? oldestAgeLimitedMessage() : null;
        if (oldest != null) {
            expiryTime = Math.min(expiryTime, oldest.timeMicros() + maxAge());
        }
        armFor(expiryTime);
    }

    private void armFor(long expiryTime) {
        if (expiryTime < armedExpiryTime && !stopped) {
            armedExpiryTime = expiryTime;
            env.scheduler().schedule(Math.max(expiryTime - env.wallMicros(), 0) + 1, () -> onTimer(expiryTime));
        }
    }

    /** Returns the oldest message that is subject to the maximum age, or null. */
    private @Nullable StoredMessage oldestAgeLimitedMessage() {
        if (!allowsMessageTtl()) {
            return store.messages() == 0 ? null : store.get(store.firstSeq());
        }
        return nextAgeLimitedMessage(store.firstSeq());
    }

    private @Nullable StoredMessage nextAgeLimitedMessage(long from) {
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

    /** Returns whether messages have expired but are not yet deleted. */
    boolean isDue() {
        return !stopped && armedExpiryTime <= env.wallMicros();
    }

    private void onTimer(long expiryTime) {
        if (stopped || expiryTime != armedExpiryTime) {
            return;
        }
        armedExpiryTime = Micros.NEVER;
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
        StoredMessage message = maxAge() > 0 ? nextAgeLimitedMessage(store.firstSeq()) : null;
        while (message != null && message.timeMicros() <= cutoff) {
            awaitsMarker |= !expire(message);
            message = nextAgeLimitedMessage(message.seq() + 1);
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

    /** Deletes the message and returns true, or requests a delete marker for it and returns false. */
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

    /** Builds the delete marker that replaces the expired last message of a subject. */
    static PublishRequest deleteMarker(StreamConfig config, String subject) {
        Headers headers = Headers.of(MARKER_REASON, "MaxAge")
                .with(MessageTtl.HEADER, DurationStrings.format(config.subjectDeleteMarkerTtlNanos()))
                .with(PublishValidator.ROLLUP, "sub");
        return new PublishRequest(subject, headers, Payload.EMPTY, Inbox.NONE);
    }
}
