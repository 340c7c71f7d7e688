package wavetank.sim.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.compress.compressors.lz77support.Parameters;
import org.apache.commons.compress.compressors.snappy.FramedSnappyCompressorOutputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorOutputStream;
import wavetank.core.backup.BackupFormat;
import wavetank.core.backup.StreamBackup;
import wavetank.core.consumer.ConsumerStateFile;
import wavetank.core.kernel.WallClock;
import wavetank.core.stream.store.StoredMessage;
import wavetank.sim.json.BackupJson;

/**
 * The stream backup format of nats-server 2.14 (NATS {@code fileStore.streamSnapshot}, {@code Account.RestoreStream}).
 */
public final class BackupArchive implements BackupFormat {
    @Override
    public Iterator<byte[]> write(StreamBackup backup, WallClock clock, long now) {
        List<Supplier<byte[]>> parts = new Writer(backup, clock, clock.at(now)).parts();
        return parts.stream().map(part -> compress(part.get())).iterator();
    }

    /**
     * Compresses bytes as a framed Snappy stream. S2 is a superset of that format and allows streams to be
     * concatenated, so each part of the archive is compressed only when it is needed.
     */
    static byte[] compress(byte[] bytes) {
        Parameters parameters = SnappyCompressorOutputStream.createParameterBuilder(
                        SnappyCompressorInputStream.DEFAULT_BLOCK_SIZE)
                .tunedForSpeed()
                .build();
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new FramedSnappyCompressorOutputStream(compressed, parameters)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }

    @Override
    public Reader reader(WallClock clock) {
        return new ArchiveReader(clock);
    }

    /** Returns the uncompressed size in bytes of the readable part of an archive. */
    public static long uncompressedSize(byte[] archive) {
        S2Reader reader = new S2Reader();
        reader.feed(archive);
        return reader.size();
    }

    private record Writer(StreamBackup backup, WallClock clock, Instant now) {
        List<Supplier<byte[]>> parts() {
            String stream = backup.config().name();
            List<Supplier<byte[]>> parts = new ArrayList<>();
            byte[] meta = BackupJson.write(new BackupJson.StreamMeta(backup.created(), backup.config()));
            addMeta(parts, "", stream, meta);
            addMessages(parts);
            backup.consumers().forEach(consumer -> addConsumer(parts, consumer));
            parts.add(StoreDirectory::tarTrailer);
            return parts;
        }

        private void add(List<Supplier<byte[]>> parts, String name, Supplier<byte[]> content) {
            parts.add(() -> StoreDirectory.tarEntry(name, content.get(), now));
        }

        private void addMeta(List<Supplier<byte[]>> parts, String directory, String hashKey, byte[] meta) {
            String checksum = HexFormat.of().formatHex(new HighwayHash(hashKey).checksum(meta));
            add(parts, directory + StoreDirectory.META_FILE, () -> meta);
            add(parts, directory + StoreDirectory.META_CHECKSUM_FILE, () -> checksum.getBytes(US_ASCII));
        }

        private void addMessages(List<Supplier<byte[]>> parts) {
            MessageBlockCodec codec = new MessageBlockCodec(backup.config().name(), clock);
            List<List<StoredMessage>> files = MessageBlockCodec.splitIntoBlocks(backup.messages());
            for (int i = 0; i < files.size(); i++) {
                int number = i + 1;
                List<StoredMessage> messages = files.get(i);
                long lastSeq = number == files.size() ? backup.lastSeq() : 0;
                add(
                        parts,
                        StoreDirectory.MESSAGES_DIR + number + StoreDirectory.BLOCK_SUFFIX,
                        () -> codec.writeBlock(number, messages, lastSeq, backup.lastTimeMicros()));
            }
        }

        private void addConsumer(List<Supplier<byte[]>> parts, StreamBackup.Consumer consumer) {
            String directory = StoreDirectory.CONSUMERS_DIR + consumer.name() + "/";
            byte[] meta = BackupJson.write(
                    new BackupJson.ConsumerMeta(consumer.created(), consumer.name(), consumer.config()));
            addMeta(parts, directory, backup.config().name() + "/" + consumer.name(), meta);
            long epochSeconds = clock.instant(0).getEpochSecond();
            add(
                    parts,
                    directory + StoreDirectory.CONSUMER_STATE_FILE,
                    () -> ConsumerStateFile.encode(consumer.state(), epochSeconds));
        }
    }
}
