package wavetank.core.backup;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.stream.store.StoredMessage;

/**
 * The content of a stream backup: configuration, messages and consumers.
 *
 * @param lastSeq the last sequence ever assigned, whose message may have been deleted
 * @param lastTimeMicros wall-clock time of that message, in µs since the start of the run
 * @param messages in sequence order
 */
public record StreamBackup(
        StreamConfig config,
        Instant created,
        long lastSeq,
        long lastTimeMicros,
        List<StoredMessage> messages,
        List<Consumer> consumers) {
    /** Returns the number of sequences from the first message to the last sequence, including deleted ones. */
    public long span() {
        return messages.isEmpty() ? 0 : lastSeq - messages.get(0).seq() + 1;
    }

    /** The configuration and state of one consumer. */
    public record Consumer(String name, ConsumerConfig config, Instant created, ConsumerSnapshot state) {}
}
