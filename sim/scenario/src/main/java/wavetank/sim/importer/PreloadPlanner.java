package wavetank.sim.importer;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.text.SizeFormat;

/**
 * Chooses the number and size of the messages preloaded into each stream of an imported scenario. The captured byte
 * count is preserved where possible; a stream with a very high message count gets fewer, larger messages.
 */
final class PreloadPlanner {
    /** Maximum number of preloaded messages over all streams. Storing this many takes a few seconds. */
    private static final long MAX_TOTAL_MESSAGES = 50_000;

    private static final int MAX_PAYLOAD_BYTES = 1 << 20;
    private static final int DEFAULT_PAYLOAD_BYTES = 256;

    /** Per-message overhead in bytes that servers count on top of subject and payload, by storage type. */
    private static final long FILE_OVERHEAD_BYTES = 30;

    private static final long MEMORY_OVERHEAD_BYTES = 16;

    private final long maxPerStream;
    private final ImportNotes notes;

    PreloadPlanner(List<CapturedCluster.Stream> streams, ImportNotes notes) {
        this.maxPerStream = fairShare(streams.stream()
                .map(CapturedCluster.Stream::messages)
                .filter(messages -> messages > 0)
                .sorted()
                .toList());
        this.notes = notes;
    }

    /**
     * Returns the per-stream message limit that divides {@link #MAX_TOTAL_MESSAGES} among the streams by max-min
     * fairness.
     *
     * @param counts the message count of each stream, in ascending order
     */
    private static long fairShare(List<Long> counts) {
        long remaining = MAX_TOTAL_MESSAGES;
        for (int i = 0; i < counts.size(); i++) {
            long share = Math.max(1, remaining / (counts.size() - i));
            if (counts.get(i) > share) {
                return share;
            }
            remaining -= counts.get(i);
        }
        return Long.MAX_VALUE;
    }

    Optional<StreamSpec.Preload> forStream(CapturedCluster.Stream stream, StreamConfig config) {
        boolean isMirrorOrSource = config.mirror() != null || !config.sources().isEmpty();
        if (stream.messages() <= 0 || isMirrorOrSource) {
            return Optional.empty();
        }
        if (!acceptsPlainPublishes(config)) {
            notes.add(
                    "streams",
                    "streams left empty because they hold counters or do not acknowledge publishes",
                    config.name());
            return Optional.empty();
        }
        long maxPerSubject = config.maxMsgsPerSubject() > 0 ? config.maxMsgsPerSubject() : Long.MAX_VALUE;
        long count = Math.min(stream.messages(), Math.min(maxPerStream, maxPerSubject));
        long size = meanPayloadBytes(stream, config, count);
        int maxPayload = maxPayloadBytes(config);
        if (size > maxPayload) {
            addNote(stream, config, "streams with fewer messages and bytes than captured, to keep runs short");
        } else if (count == maxPerSubject && count < stream.messages()) {
            addNote(
                    stream,
                    config,
                    "streams with fewer, larger messages than captured, because all messages use one subject");
        } else if (count < stream.messages()) {
            addNote(stream, config, "streams with fewer, larger messages than captured, to keep runs short");
        }
        return Optional.of(new StreamSpec.Preload(count, (int) Math.min(size, maxPayload)));
    }

    private void addNote(CapturedCluster.Stream stream, StreamConfig config, String note) {
        notes.add("streams", note, config.name());
        String count = String.format(Locale.ROOT, "%,d", stream.messages());
        notes.addInline(
                "messages of " + config.name(), "captured: " + count + ", " + SizeFormat.formatRounded(stream.bytes()));
    }

    /**
     * Returns false for counter streams, which reject non-numeric messages, and for no-ack streams, where publishers
     * would retry.
     */
    static boolean acceptsPlainPublishes(StreamConfig config) {
        return !config.allowMsgCounter() && !config.noAck();
    }

    /** Returns the real mean payload size in bytes, or the default size if the stream is empty. */
    static int meanPayloadBytes(CapturedCluster.Stream stream, StreamConfig config) {
        return stream.messages() <= 0
                ? DEFAULT_PAYLOAD_BYTES
                : (int) Math.min(meanPayloadBytes(stream, config, stream.messages()), maxPayloadBytes(config));
    }

    private static long meanPayloadBytes(CapturedCluster.Stream stream, StreamConfig config, long count) {
        long overhead = publishSubject(config).length()
                + (config.storage() == Storage.FILE ? FILE_OVERHEAD_BYTES : MEMORY_OVERHEAD_BYTES);
        return Math.max(0, stream.bytes() / count - overhead);
    }

    private static int maxPayloadBytes(StreamConfig config) {
        return config.maxMsgSize() > 0 ? Math.min(MAX_PAYLOAD_BYTES, config.maxMsgSize()) : MAX_PAYLOAD_BYTES;
    }

    /** Returns the subject that the scenario publishes to. */
    static String publishSubject(StreamConfig config) {
        String firstSubject =
                config.subjects().isEmpty() ? config.name() : config.subjects().get(0);
        return firstSubject.replace(">", "new").replace("*", "new");
    }
}
