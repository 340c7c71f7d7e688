package wavetank.core.server.env;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.NameIndex;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.subject.Subjects;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.consumer.ConsumerStateFile;
import wavetank.core.kernel.Micros;
import wavetank.core.meta.AssetIdentity;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.storage.FileCorruption;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.stream.store.MessageBlockCorruption;
import wavetank.core.stream.store.StreamStore;

/** The streams and consumers in a server's store directory. It outlives the process. */
public final class ServerDisk {
    /** A stream's messages and its consumers' states. */
    public static final class StreamFiles implements NameIndex.Item {
        /** See {@link ServerDisk#key}. */
        private final String name;

        private StreamStore store;
        private final MessageBlockCorruption blocks = new MessageBlockCorruption();

        /** Whether the index of the blocks was written when the process ended, and can be read. */
        private boolean indexed;

        /** The configuration that the file with it does not say any more; null: it is whole. */
        private @Nullable StreamConfig corruptedConfig;

        /** Whether the power failure took messages. */
        private boolean truncated;

        private final Storage storage;
        private AssetIdentity identity;
        private final SortedMap<String, ConsumerFiles> consumers = new TreeMap<>();

        /** How many came before it on this disk. */
        private final long number;

        StreamFiles(StreamAssignment stream, StreamStore store, long number) {
            this.name = key(stream.account(), stream.name());
            this.storage = stream.config().storage();
            this.identity = stream.identity();
            this.store = store;
            this.number = number;
        }

        @Override
        public String name() {
            return name;
        }

        public StreamStore store() {
            return store;
        }

        /** The state of a consumer: what is there, unless that is of another one of its name. */
        public ConsumerState open(ConsumerAssignment consumer) {
            ConsumerFiles existing = consumers.get(consumer.name());
            if (existing == null || consumer.identity().isDifferentAsset(existing.identity)) {
                existing = new ConsumerFiles(consumer.identity(), consumer.config(), new ConsumerState());
                consumers.put(consumer.name(), existing);
            }
            existing.identity = consumer.identity();
            existing.config = consumer.config();
            existing.isUnreplicated = !consumer.group().isReplicated();
            existing.storage = consumer.group().storage();
            return existing.state;
        }

        /** The groups of the stream, and of those consumers that nobody else has the state of. */
        private void listGroups(List<String> names) {
            names.add(identity.group());
            listConsumers(names);
        }

        private void listConsumers(List<String> names) {
            for (ConsumerFiles consumer : consumers.values()) {
                if (consumer.isUnreplicated) {
                    names.add(consumer.identity.group());
                }
            }
        }

        private void listConsumersInMemory(List<String> names) {
            for (ConsumerFiles consumer : consumers.values()) {
                if (consumer.isUnreplicated && consumer.storage == Storage.MEMORY) {
                    names.add(consumer.identity.group());
                }
            }
        }

        /** A server starts; what it says of consumers that it cannot read goes to {@code warnings}. */
        private void recoverConsumers(boolean discards, String stream, Consumer<String> warnings) {
            consumers.forEach((name, files) -> {
                ConsumerStateFile corrupted = files.corrupted;
                ConsumerState recovered = corrupted == null ? files.state : corrupted.read(files.state);
                if (recovered == null) {
                    warnings.accept("Error adding consumer '" + stream + " > " + name
                            + "': error creating store for consumer: corrupt state file (10104)");
                }
                files.corrupted = null;
                files.state =
                        recovered == null || (discards && recovered != files.state) ? new ConsumerState() : recovered;
            });
        }

        /**
         * The stream may have lost for good what consumers have given out already: those that are alone with it shall not miss what comes in its place. One with
         * replicas gets its end back from them.
         */
        private void rewindConsumers(String stream, Consumer<String> warnings) {
            consumers.forEach((name, files) -> {
                long delivered = files.state.deliveredStream();
                if (files.isUnreplicated && delivered > store.lastSeq()) {
                    warnings.accept("JetStream consumer '" + stream + " > " + name + "' delivered sequence " + delivered
                            + " past last stream sequence of " + store.lastSeq());
                    files.state.truncateTo(store.lastSeq());
                }
            });
        }

        /**
         * What is in memory is gone; when something was last given out or acknowledged is in no file, only in the log of those with replicas. {@code killedAt}: virtual µs, or
         * never; the groups of those whose files were behind then go to {@code affectedGroups}.
         */
        private void dropVolatileConsumerState(long killedAt, List<String> affectedGroups) {
            consumers.values().removeIf(consumer -> consumer.storage == Storage.MEMORY);
            for (ConsumerFiles consumer : consumers.values()) {
                if (consumer.isUnreplicated) {
                    consumer.state.clearActivityTimes();
                    if (killedAt != Micros.NEVER && consumer.state.onProcessKilled(killedAt)) {
                        affectedGroups.add(consumer.identity.group());
                    }
                }
            }
        }

        /** The meta group says something else of the stream: a scale-up renames its group. */
        public void updateIdentity(StreamAssignment stream) {
            identity = new AssetIdentity(identity.created(), stream.group().name());
        }

        /** The consumer is deleted. Gives whether there was anything of it. */
        public boolean remove(String consumer) {
            return consumers.remove(consumer) != null;
        }

        /** Those of which something lies here. */
        public List<String> consumers() {
            return List.copyOf(consumers.keySet());
        }

        /**
         * Whether a consumer that is none of {@code known} would get a message of that subject: a server that starts reads its consumers before the meta group tells of them, or that they are gone.
         */
        public boolean hasInterest(String subject, Set<String> known) {
            return consumers.entrySet().stream()
                    .anyMatch(c -> !known.contains(c.getKey())
                            && Subjects.matchesAny(c.getValue().config.filters(), subject));
        }

        /** As {@link #hasInterest}, of one message: whether it is open there, or still to come. */
        public boolean needs(String subject, long seq, Set<String> known) {
            return consumers.entrySet().stream()
                    .anyMatch(c -> !known.contains(c.getKey())
                            && Subjects.matchesAny(c.getValue().config.filters(), subject)
                            && c.getValue()
                                    .state
                                    .needsAck(seq, c.getValue().config.ackPolicy()));
        }
    }

    private static final class ConsumerFiles {
        private AssetIdentity identity;
        private ConsumerConfig config;
        private boolean isUnreplicated;
        private Storage storage = Storage.FILE;
        private ConsumerState state;
        private @Nullable ConsumerStateFile corrupted;

        ConsumerFiles(AssetIdentity identity, ConsumerConfig config, ConsumerState state) {
            this.identity = identity;
            this.config = config;
            this.state = state;
        }
    }

    /** When a store is synced from {@code now} on. */
    public interface StoreSyncPolicy {
        SyncSchedule find(long number, long now);
    }

    /** Uniform in [0, 1). */
    public interface FaultRandom {
        double find(long store, long draw);
    }

    private static final String SEPARATOR = " > ";

    /** What a write to a full disk says. */
    public static final String NO_SPACE = "no space left on device";

    private final NameIndex<StreamFiles> streams = new NameIndex<>();
    private boolean full;
    private StoreSyncPolicy syncPolicy = (number, now) -> SyncSchedule.NONE;
    private long storesCreated;

    /** By {@link #key}. */
    public NameIndex<StreamFiles> streams() {
        return streams;
    }

    public static String key(String account, String stream) {
        return account + SEPARATOR + stream;
    }

    /** Whether there is something of a stream of that name. */
    public boolean contains(String account, String stream) {
        return streams.get(key(account, stream)) != null;
    }

    /** Whether there are files of that very stream. */
    public boolean contains(StreamAssignment stream) {
        return find(stream) != null;
    }

    private @Nullable StreamFiles find(StreamAssignment stream) {
        StreamFiles existing = streams.get(key(stream.account(), stream.name()));
        return existing == null || stream.identity().isDifferentAsset(existing.identity) ? null : existing;
    }

    /** The files of a stream: what is there, or new ones if that is nothing or another stream's of its name. {@code clock}: virtual µs. */
    public StreamFiles open(StreamAssignment stream, LongSupplier clock) {
        StreamFiles existing = find(stream);
        if (existing != null) {
            existing.updateIdentity(stream);
            return existing;
        }
        StreamFiles files = new StreamFiles(stream, new StreamStore(stream.config()), storesCreated++);
        if (files.storage == Storage.FILE) {
            makePersistent(files, clock);
        }
        streams.put(files);
        return files;
    }

    private void makePersistent(StreamFiles files, LongSupplier clock) {
        files.store.enableJournal(clock);
        files.store.setSyncTimes(syncPolicy.find(files.number, clock.getAsLong()));
    }

    /** Whether nothing more fits on it. */
    public void setFull(boolean isFull) {
        full = isFull;
    }

    public boolean isFull() {
        return full;
    }

    /** From {@code now} on the stores are synced so. */
    public void setSyncPolicy(long now, StoreSyncPolicy times) {
        syncPolicy = times;
        for (StreamFiles files : streams.sorted()) {
            files.store.setSyncTimes(times.find(files.number, now));
        }
    }

    /** The process that syncs is paused. */
    public void pauseSyncs() {
        streams.sorted().forEach(files -> files.store.pauseSyncs());
    }

    /** It goes on: syncs that were due meanwhile are made now. */
    public void resumeSyncs() {
        streams.sorted().forEach(files -> files.store.resumeSyncs());
    }

    /** The groups of streams, and of consumers without replicas, that are gone with the process. */
    public List<String> groupsInMemory() {
        List<String> names = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.storage == Storage.MEMORY) {
                files.listGroups(names);
            } else {
                files.listConsumersInMemory(names);
            }
        }
        return names;
    }

    /**
     * The process has ended: what was in memory is gone. {@code clean}: it had the time to write what was in its buffers.
     *
     * @return the groups of consumers that have lost something
     */
    public List<String> onProcessExit(boolean clean, long now) {
        List<String> affectedGroups = new ArrayList<>();
        streams.removeIf(files -> files.storage == Storage.MEMORY);
        for (StreamFiles files : streams.sorted()) {
            files.indexed = clean;
            files.dropVolatileConsumerState(clean ? Micros.NEVER : now, affectedGroups);
            if (clean) {
                files.store.flush();
            } else {
                files.store.onProcessKilled();
            }
        }
        return affectedGroups;
    }

    /**
     * The power has failed, after the process has ended. Consumer states are never synced (fault model, section 4.1), unless each write is.
     * {@code random}: random bits, by the number of a store.
     *
     * @return the groups of the streams and consumers that have lost something
     */
    public List<String> powerOff(UnsyncedWritePolicy mode, boolean syncAlways, LongUnaryOperator random) {
        List<String> affectedGroups = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            files.truncated = files.store.powerOff(mode, random.applyAsLong(files.number));
            if (files.truncated) {
                affectedGroups.add(files.identity.group());
            }
            if (!syncAlways && mode != UnsyncedWritePolicy.KEEP) {
                files.listConsumers(affectedGroups);
                files.consumers.clear();
            }
        }
        return affectedGroups;
    }

    /**
     * Something happens to the files that messages lie in.
     *
     * @param random numbers in [0, 1), by the number of a store and their own
     * @return the groups of the streams that may be hit
     */
    public List<String> corruptMessages(FileCorruption corruption, FaultRandom random) {
        List<String> affectedGroups = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.storage == Storage.FILE && files.store.messages() > 0) {
                long[] draw = {0};
                files.blocks.corrupt(files.store, corruption, () -> random.find(files.number, draw[0]++));
                files.listGroups(affectedGroups);
            }
        }
        return affectedGroups;
    }

    /**
     * Something happens to the files that consumers' states lie in.
     *
     * @return the groups of these consumers and of their streams
     */
    public List<String> corruptConsumerStates(FileCorruption corruption, FaultRandom random) {
        List<String> affectedGroups = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.storage == Storage.FILE && !files.consumers.isEmpty()) {
                long[] draw = {0};
                affectedGroups.add(files.identity.group());
                for (ConsumerFiles consumer : files.consumers.values()) {
                    consumer.corrupted = ConsumerStateFile.corrupt(
                            consumer.state, corruption, () -> random.find(files.number, draw[0]++));
                    affectedGroups.add(consumer.identity.group());
                }
            }
        }
        return affectedGroups;
    }

    /** The files with the configurations of streams do not match their checksums any more. */
    public void corruptStreamConfigs() {
        streams.sorted().forEach(files -> files.corruptedConfig = files.store.config());
    }

    /** The indexes of the files that messages lie in cannot be read; a running process writes them anew when it ends. */
    public void corruptIndexes() {
        streams.sorted().forEach(files -> files.indexed = false);
    }

    /** Bytes of messages that a process has to go through when it starts. */
    public long bytesWithoutIndex() {
        long sum = 0;
        for (StreamFiles files : streams.sorted()) {
            sum += files.indexed ? 0 : files.store.bytes();
        }
        return sum;
    }

    /** What there is, of all accounts. */
    public record DiskSummary(int streams, int consumers, long messages, long bytes) {
        public static final DiskSummary EMPTY = new DiskSummary(0, 0, 0, 0);
    }

    public DiskSummary summary() {
        int consumers = 0;
        long messages = 0;
        long bytes = 0;
        List<StreamFiles> all = streams.sorted();
        for (StreamFiles files : all) {
            consumers += files.consumers.size();
            messages += files.store.messages();
            bytes += files.store.bytes();
        }
        return new DiskSummary(all.size(), consumers, messages, bytes);
    }

    /** Bytes of messages, by account. */
    public SortedMap<String, Long> bytes() {
        SortedMap<String, Long> bytes = new TreeMap<>();
        for (StreamFiles files : streams.sorted()) {
            String account = files.name.substring(0, files.name.indexOf(SEPARATOR));
            bytes.merge(account, files.store.bytes(), Long::sum);
        }
        return bytes;
    }

    /** The groups of all streams, and of those consumers that nobody else has the state of. */
    public List<String> groups() {
        List<String> names = new ArrayList<>();
        streams.sorted().forEach(files -> files.listGroups(names));
        return names;
    }

    /** The groups of such consumers of these streams, which are groups, too. */
    public List<String> consumerGroupsOf(List<String> streamGroups) {
        List<String> names = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (streamGroups.contains(files.identity.group())) {
                files.listConsumers(names);
            }
        }
        return names;
    }

    /** The next {@code count} syncs of the files that messages lie in report success, and do nothing. */
    public void loseSyncs(int count) {
        for (StreamFiles files : streams.sorted()) {
            files.store.loseSyncs(count);
        }
    }

    /**
     * A process of that version starts and reads the files. A careful one gives up what is damaged as a whole, if there are others to get it from.
     *
     * @param warnings are told what it finds damaged besides messages
     * @return the groups of the streams that it has given up
     */
    public List<String> recover(RaftProfile profile, LongSupplier clock, Consumer<String> warnings) {
        boolean discards = profile.discardsCorruptReplicas();
        List<String> discarded = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.store.config().equals(files.corruptedConfig)) {
                warnings.accept("Stream metafile of '" + files.name + "': checksums do not match");
            }
            files.recoverConsumers(discards, files.name, warnings);
            boolean corrupted = files.blocks.recover(files.store, files.indexed) > 0 || files.truncated;
            files.truncated = false;
            if (corrupted && discards && files.store.config().numReplicas() > 1) {
                files.store = new StreamStore(files.store.config());
                makePersistent(files, clock);
                discarded.add(files.identity.group());
            } else if (profile.rewindsConsumers() && files.store.config().numReplicas() == 1) {
                files.rewindConsumers(files.name, warnings);
            }
        }
        return discarded;
    }

    /** The store directory is deleted. */
    public void wipe() {
        streams.clear();
    }
}
