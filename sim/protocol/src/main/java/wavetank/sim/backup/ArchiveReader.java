package wavetank.sim.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.backup.BackupFormat;
import wavetank.core.backup.StreamBackup;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.consumer.ConsumerStateFile;
import wavetank.core.kernel.WallClock;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.BackupJson;

/** Reader for backup archives. It accepts what nats-server accepts and reports the same errors. */
final class ArchiveReader implements BackupFormat.Reader {
    private static final String NO_FILE = ": no such file or directory";
    private static final String INVALID_TAR = "archive/tar: invalid tar header";

    /** The state of a consumer that has not delivered any message. */
    private static final ConsumerSnapshot INITIAL_CONSUMER_STATE =
            new ConsumerSnapshot(0, 0, 0, 0, Collections.emptySortedMap(), Collections.emptySortedMap());

    private final WallClock clock;
    private final S2Reader compressed = new S2Reader();

    ArchiveReader(WallClock clock) {
        this.clock = clock;
    }

    @Override
    public String accept(byte[] bytes) {
        return compressed.feed(bytes);
    }

    @Override
    public BackupFormat.Content finish() {
        String error = compressed.finish();
        if (!error.isEmpty()) {
            return new BackupFormat.Content.Corrupt(error);
        }
        try {
            return read(StoreDirectory.read(compressed.content()));
        } catch (IOException e) {
            return new BackupFormat.Content.Corrupt(INVALID_TAR);
        } catch (JsonException e) {
            return new BackupFormat.Content.Corrupt(String.valueOf(e.getMessage()));
        }
    }

    private BackupFormat.Content read(SortedMap<String, byte[]> files) {
        byte[] meta = files.get(StoreDirectory.META_FILE);
        if (meta == null) {
            return new BackupFormat.Content.Corrupt("open " + StoreDirectory.META_FILE + NO_FILE);
        }
        BackupJson.StreamMeta stream = BackupJson.readStreamMeta(meta);
        String name = stream.config().name();
        MessageBlockCodec.Recovered recovered = recoverMessages(name, files);
        List<StreamBackup.Consumer> consumers = new ArrayList<>();
        for (String consumer : consumerNames(files)) {
            String error = validateConsumer(consumer, files);
            if (!error.isEmpty()) {
                return new BackupFormat.Content.Corrupt("error restoring consumer [\"" + consumer + "\"]: " + error);
            }
            consumers.add(readConsumer(consumer, files));
        }
        return new BackupFormat.Content.Valid(new StreamBackup(
                stream.config(),
                stream.created(),
                recovered.lastSeq(),
                new MessageBlockCodec(name, clock).toVirtualMicros(recovered.lastTimeNanos()),
                recovered.messages(),
                consumers));
    }

    private MessageBlockCodec.Recovered recoverMessages(String stream, SortedMap<String, byte[]> files) {
        SortedMap<Integer, byte[]> blocks = new TreeMap<>();
        files.forEach((path, file) -> {
            String number = between(path, StoreDirectory.MESSAGES_DIR, StoreDirectory.BLOCK_SUFFIX);
            if (number.matches("[0-9]{1,9}")) {
                blocks.put(Integer.parseInt(number), file);
            }
        });
        byte[] indexFile = files.get(StoreDirectory.INDEX_FILE);
        BlockIndex index = indexFile == null ? null : BlockIndex.read(stream, indexFile);
        boolean isIndexCurrent = index != null && index.matches(blocks);
        return new MessageBlockCodec(stream, clock).read(blocks, isIndexCurrent ? index : null);
    }

    /** Returns the part of a path between a prefix and a suffix, or an empty string if either does not match. */
    private static String between(String path, String prefix, String suffix) {
        boolean matches =
                path.startsWith(prefix) && path.endsWith(suffix) && path.length() >= prefix.length() + suffix.length();
        return matches ? path.substring(prefix.length(), path.length() - suffix.length()) : "";
    }

    private static List<String> consumerNames(SortedMap<String, byte[]> files) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(StoreDirectory.CONSUMERS_DIR))
                .map(path ->
                        path.substring(StoreDirectory.CONSUMERS_DIR.length()).split("/", 2)[0])
                .distinct()
                .toList();
    }

    private static String validateConsumer(String consumer, SortedMap<String, byte[]> files) {
        String directory = StoreDirectory.CONSUMERS_DIR + consumer + "/";
        for (String required : List.of(StoreDirectory.META_FILE, StoreDirectory.META_CHECKSUM_FILE)) {
            if (!files.containsKey(directory + required)) {
                return "stat " + directory + required + NO_FILE;
            }
        }
        byte[] state = files.get(directory + StoreDirectory.CONSUMER_STATE_FILE);
        return state == null || ConsumerStateFile.decode(state, 0) != null ? "" : "corrupt state file";
    }

    private StreamBackup.Consumer readConsumer(String name, SortedMap<String, byte[]> files) {
        String directory = StoreDirectory.CONSUMERS_DIR + name + "/";
        BackupJson.ConsumerMeta meta =
                BackupJson.readConsumerMeta(requireFile(files, directory + StoreDirectory.META_FILE));
        byte[] state = files.get(directory + StoreDirectory.CONSUMER_STATE_FILE);
        long epochSeconds = clock.instant(0).getEpochSecond();
        @Nullable ConsumerSnapshot snapshot = state == null ? null : ConsumerStateFile.decode(state, epochSeconds);
        return new StreamBackup.Consumer(
                name, meta.config(), meta.created(), snapshot == null ? INITIAL_CONSUMER_STATE : snapshot);
    }

    private static byte[] requireFile(SortedMap<String, byte[]> files, String path) {
        byte[] file = files.get(path);
        assert file != null : path;
        return file;
    }
}
