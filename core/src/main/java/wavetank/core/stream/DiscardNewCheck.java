package wavetank.core.stream;

import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * The limit check for streams with the discard-new policy. Its methods return the NATS error text, or an empty string
 * if the message fits.
 */
final class DiscardNewCheck {
    private static final String MAX_MESSAGES_ERROR = "maximum messages exceeded";
    private static final String MAX_BYTES_ERROR = "maximum bytes exceeded";
    private static final String MAX_PER_SUBJECT_ERROR = "maximum messages per subject exceeded";

    private final StreamStore store;

    DiscardNewCheck(StreamStore store) {
        this.store = store;
    }

    /** Checks a message on a replicated stream, counting proposed messages and earlier messages of its batch. */
    String check(StreamConfig config, PublishRequest publish, InflightMessages proposed, InflightMessages batch) {
        if (config.discard() != Discard.NEW) {
            return "";
        }
        long messages = store.messages() + proposed.messages() + batch.messages() + 1;
        long bytes = store.bytes() + proposed.bytes() + batch.bytes() + size(config, publish);
        if (config.maxMsgs() > 0 && messages > config.maxMsgs()) {
            return MAX_MESSAGES_ERROR;
        }
        if (config.maxBytes() > 0 && bytes > config.maxBytes()) {
            return MAX_BYTES_ERROR;
        }
        String subject = publish.subject();
        int inflight = proposed.countFor(subject) + batch.countFor(subject);
        return config.discardNewPerSubject() && isSubjectFull(config, subject, publish.headers(), inflight)
                ? MAX_PER_SUBJECT_ERROR
                : "";
    }

    /** Checks a message on an unreplicated stream, where it may replace an older message on its subject. */
    String checkUnreplicated(StreamConfig config, PublishRequest publish) {
        if (config.discard() != Discard.NEW) {
            return "";
        }
        boolean replacesOldest = isSubjectFull(config, publish.subject(), Headers.NONE, 0);
        if (config.discardNewPerSubject() && isSubjectFull(config, publish.subject(), publish.headers(), 0)) {
            return MAX_PER_SUBJECT_ERROR;
        }
        if (config.maxMsgs() > 0 && store.messages() >= config.maxMsgs() && !replacesOldest) {
            return MAX_MESSAGES_ERROR;
        }
        int size = size(config, publish);
        boolean fits = config.maxBytes() <= 0 || store.bytes() + size <= config.maxBytes();
        return fits || (replacesOldest && store.firstMessageSize(publish.subject()) >= size) ? "" : MAX_BYTES_ERROR;
    }

    /** Returns whether the per-subject limit is reached. A rollup is exempt because it frees its own space. */
    private boolean isSubjectFull(StreamConfig config, String subject, Headers headers, int inflight) {
        return config.maxMsgsPerSubject() > 0
                && PublishValidator.rollup(headers).isEmpty()
                && store.messageCount(subject) + inflight + 1 > config.maxMsgsPerSubject();
    }

    private static int size(StreamConfig config, PublishRequest publish) {
        return StoredMessage.size(config.storage(), publish.subject(), publish.headers(), publish.payload());
    }
}
