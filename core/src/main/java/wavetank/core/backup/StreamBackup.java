package wavetank.core.backup;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.stream.store.StoredMessage;

/**
 * A stream with its messages and consumers.
 *
 * @param lastSeq the last sequence that was ever given to a message, which need not be there any more
 * @param lastTimeMicros when that was stored, wall time as µs since the epoch of the run
 * @param messages in order
 */
public record StreamBackup(
        StreamConfig config,
        Instant created,
        long lastSeq,
        long lastTimeMicros,
        List<StoredMessage> messages,
        List<Consumer> consumers) {
    /** How many sequences there are from the first message on, deleted ones included. */
    public long span() {
        return messages.isEmpty() ? 0 : lastSeq - messages.get(0).seq() + 1;
    }

    /** How a consumer is configured, and how far it is. */
    public record Consumer(String name, ConsumerConfig config, Instant created, ConsumerSnapshot state) {}
}
