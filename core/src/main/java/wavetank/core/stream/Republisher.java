package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.Outbox;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.subject.SubjectMapping;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.WallClock;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Republishes stored messages to core NATS subscribers, with headers that give their position in the stream (NATS
 * {@code RePublish}).
 */
final class Republisher {
    private final Outbox outbox;
    private final String account;
    private final StreamStore store;

    /** The configuration from which the cached mapping was compiled. */
    private @Nullable Republish cachedConfig;

    private @Nullable SubjectMapping mapping;

    Republisher(Outbox outbox, String account, StreamStore store) {
        this.outbox = outbox;
        this.account = account;
        this.store = store;
    }

    /**
     * Republishes a stored message if it matches the configuration. {@code previousSubjectSeq} is the previous sequence
     * on its subject, or 0.
     */
    void onStored(StoredMessage message, long previousSubjectSeq, WallClock clock) {
        Republish republish = store.config().republish();
        if (republish == null || !Subjects.matches(republish.src(), message.subject())) {
            return;
        }
        Headers headers = message.headers()
                .with("Nats-Stream", store.config().name())
                .with("Nats-Subject", message.subject())
                .with("Nats-Sequence", Long.toString(message.seq()))
                .with("Nats-Time-Stamp", ApiTime.format(clock.instant(message.timeMicros())))
                .with("Nats-Last-Sequence", Long.toString(previousSubjectSeq));
        Payload payload = message.payload();
        if (republish.headersOnly()) {
            headers = headers.with("Nats-Msg-Size", Integer.toString(payload.size()));
            payload = Payload.EMPTY;
        }
        outbox.publish(account, mapping(republish).map(message.subject()), headers, payload);
    }

    private SubjectMapping mapping(Republish republish) {
        SubjectMapping cached = mapping;
        if (cached != null && republish.equals(cachedConfig)) {
            return cached;
        }
        SubjectMapping compiled = new SubjectMapping(new SubjectTransform(republish.src(), republish.dest()));
        cachedConfig = republish;
        mapping = compiled;
        return compiled;
    }
}
