package wavetank.core.server.env;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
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

/**
 * The stream and consumer files in a server's store directory, with the faults that can affect them. The files survive
 * process restarts.
 *
 * <p>Methods that return <em>groups</em> identify each stream or consumer by the name of its Raft group, which is
 * assigned even if it is not replicated.
 */
public final class ServerDisk {
    /** The files of one stream: its messages and the states of its consumers. */
    public static final class StreamFiles implements NameIndex.Item {
        /** The account and stream name, in the format of {@link ServerDisk#key}. */
        private final String name;

        private StreamStore store;
        private final MessageBlockCorruption blockCorruption = new MessageBlockCorruption();

        /** Whether a readable block index was written when the process last exited. */
        private boolean hasValidIndex;

        /**
         * The configuration whose metadata file is corrupted, or null. Rewriting the file with a new configuration
         * repairs it.
         */
        private @Nullable StreamConfig corruptedConfig;

        /** Whether a power failure has lost messages. */
        private boolean lostMessagesInPowerFailure;

        private final Storage storage;
        private AssetIdentity identity;
        private final SortedMap<String, ConsumerFiles> consumers = new TreeMap<>();

        /**
         * The position of this store in the creation order on this disk. It selects the random values that are drawn
         * for the store.
         */
        private final long storeNumber;

        StreamFiles(StreamAssignment stream, StreamStore store, long storeNumber) {
            this.name = key(stream.account(), stream.name());
            this.storage = stream.config().storage();
            this.identity = stream.identity();
            this.store = store;
            this.storeNumber = storeNumber;
        }

        @Override
        public String name() {
            return name;
        }

        public StreamStore store() {
            return store;
        }

        /** Returns the stream's creation time and the name of its Raft group. */
        public AssetIdentity identity() {
            return identity;
        }

        /** Returns a test for the sequences that a starting process would drop because they are corrupt. */
        public LongPredicate unreadableSequences() {
            return blockCorruption.unreadableSequences(store, hasValidIndex);
        }

        /**
         * Returns the stored state of a consumer, or a new state if there is none or it belongs to an earlier consumer
         * of the same name.
         */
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

        /** Adds the group names of the stream and of its unreplicated consumers. */
        private void collectGroups(List<String> groupNames) {
            groupNames.add(identity.group());
            collectUnreplicatedConsumerGroups(groupNames);
        }

        private void collectUnreplicatedConsumerGroups(List<String> groupNames) {
            for (ConsumerFiles consumer : consumers.values()) {
                if (consumer.isUnreplicated) {
                    groupNames.add(consumer.identity.group());
                }
            }
        }

        private void collectMemoryConsumerGroups(List<String> groupNames) {
            for (ConsumerFiles consumer : consumers.values()) {
                if (consumer.isUnreplicated && consumer.storage == Storage.MEMORY) {
                    groupNames.add(consumer.identity.group());
                }
            }
        }

        /** Reads the consumer states at startup, and reports unreadable ones to {@code warnings}. */
        private void recoverConsumers(boolean discardCorrupt, String stream, Consumer<String> warnings) {
            consumers.forEach((name, files) -> {
                ConsumerStateFile corruptedStateFile = files.corruptedStateFile;
                ConsumerState recovered =
                        corruptedStateFile == null ? files.state : corruptedStateFile.read(files.state);
                if (recovered == null) {
                    warnings.accept("Error adding consumer '" + stream + " > " + name
                            + "': error creating store for consumer: corrupt state file (10104)");
                }
                files.corruptedStateFile = null;
                files.state = recovered == null || (discardCorrupt && recovered != files.state)
                        ? new ConsumerState()
                        : recovered;
            });
        }

        /**
         * Rewinds unreplicated consumers whose delivered sequence is beyond the end of a stream that lost messages, so
         * that they do not skip new messages that reuse those sequence numbers. Replicated streams recover the lost
         * messages instead.
         */
        private void rewindConsumers(String stream, Consumer<String> warnings) {
            consumers.forEach((name, files) -> {
                long delivered = files.state.deliveredStreamSeq();
                if (files.isUnreplicated && delivered > store.lastSeq()) {
                    warnings.accept("JetStream consumer '" + stream + " > " + name + "' delivered sequence " + delivered
                            + " past last stream sequence of " + store.lastSeq());
                    files.state.truncateTo(store.lastSeq());
                }
            });
        }

        /**
         * Drops the consumer state that does not survive a process exit: memory-based consumers, and the activity times
         * of unreplicated ones.
         *
         * @param killedAt virtual time (µs) of the kill, or {@link Micros#NEVER} after a clean exit
         * @param affectedGroups receives the groups of the consumers that lost unwritten state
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

        /** Records the stream's current Raft group name, which changes when the stream is scaled up. */
        public void updateIdentity(StreamAssignment stream) {
            identity = new AssetIdentity(identity.created(), stream.group().name());
        }

        /** Deletes a consumer's state, and returns whether it existed. */
        public boolean remove(String consumer) {
            return consumers.remove(consumer) != null;
        }

        /** Returns the names of the consumers with stored state. */
        public List<String> consumers() {
            return List.copyOf(consumers.keySet());
        }

        /**
         * Returns whether a stored consumer that is not in {@code runningConsumers} matches the subject. A restarted
         * server loads its consumers before it recovers their assignments.
         */
        public boolean hasInterest(String subject, Set<String> runningConsumers) {
            return consumers.entrySet().stream()
                    .anyMatch(entry -> !runningConsumers.contains(entry.getKey())
                            && Subjects.matchesAny(entry.getValue().config.filters(), subject));
        }

        /**
         * Returns whether a stored consumer that is not in {@code runningConsumers} has not yet delivered the message
         * or has not yet received its acknowledgment.
         */
        public boolean needsMessage(String subject, long seq, Set<String> runningConsumers) {
            return consumers.entrySet().stream()
                    .anyMatch(entry -> !runningConsumers.contains(entry.getKey())
                            && Subjects.matchesAny(entry.getValue().config.filters(), subject)
                            && entry.getValue()
                                    .state
                                    .needsAck(seq, entry.getValue().config.ackPolicy()));
        }
    }

    private static final class ConsumerFiles {
        private AssetIdentity identity;
        private ConsumerConfig config;
        private boolean isUnreplicated;
        private Storage storage = Storage.FILE;
        private ConsumerState state;
        private @Nullable ConsumerStateFile corruptedStateFile;

        ConsumerFiles(AssetIdentity identity, ConsumerConfig config, ConsumerState state) {
            this.identity = identity;
            this.config = config;
            this.state = state;
        }
    }

    /** Provides the sync schedule that a message store follows from virtual time {@code now} (µs) on. */
    public interface StoreSyncPolicy {
        SyncSchedule scheduleFor(long storeNumber, long now);
    }

    /**
     * Source of uniform random numbers in [0, 1). Each value is determined by the store number and the value's position
     * in that store's sequence.
     */
    public interface FaultRandom {
        double draw(long store, long draw);
    }

    private static final String SEPARATOR = " > ";

    /** Error text of a write to a full disk. */
    public static final String NO_SPACE = "no space left on device";

    private final NameIndex<StreamFiles> streams = new NameIndex<>();
    private boolean full;
    private StoreSyncPolicy syncPolicy = (storeNumber, now) -> SyncSchedule.NONE;
    private long storesCreated;

    /** Returns the files of all streams, by {@link #key}. */
    public NameIndex<StreamFiles> streams() {
        return streams;
    }

    public static String key(String account, String stream) {
        return account + SEPARATOR + stream;
    }

    /** Returns whether there are files of any stream with this name. */
    public boolean contains(String account, String stream) {
        return streams.get(key(account, stream)) != null;
    }

    /** Returns whether there are files of this stream, as opposed to an earlier stream of the same name. */
    public boolean contains(StreamAssignment stream) {
        return find(stream) != null;
    }

    private @Nullable StreamFiles find(StreamAssignment stream) {
        StreamFiles existing = streams.get(key(stream.account(), stream.name()));
        return existing == null || stream.identity().isDifferentAsset(existing.identity) ? null : existing;
    }

    /**
     * Returns the files of a stream. Creates them if there are none or they belong to an earlier stream of the same
     * name.
     *
     * @param clock virtual time in µs
     */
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
        files.store.setSyncSchedule(syncPolicy.scheduleFor(files.storeNumber, clock.getAsLong()));
    }

    public void setFull(boolean isFull) {
        full = isFull;
    }

    public boolean isFull() {
        return full;
    }

    /** Applies a sync schedule to all current and future stores, from virtual time {@code now} (µs) on. */
    public void setSyncPolicy(long now, StoreSyncPolicy policy) {
        syncPolicy = policy;
        for (StreamFiles files : streams.sorted()) {
            files.store.setSyncSchedule(policy.scheduleFor(files.storeNumber, now));
        }
    }

    /** Suspends syncs while the process is paused. */
    public void pauseSyncs() {
        streams.sorted().forEach(files -> files.store.pauseSyncs());
    }

    /** Resumes syncs, and performs those that fell due during the pause. */
    public void resumeSyncs() {
        streams.sorted().forEach(files -> files.store.resumeSyncs());
    }

    /**
     * Returns the groups of the memory-based streams and unreplicated consumers, whose data is lost when the process
     * exits.
     */
    public List<String> groupsWithMemoryStorage() {
        List<String> groupNames = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.storage == Storage.MEMORY) {
                files.collectGroups(groupNames);
            } else {
                files.collectMemoryConsumerGroups(groupNames);
            }
        }
        return groupNames;
    }

    /**
     * Drops everything that was held in memory.
     *
     * @param cleanExit whether the process flushed its buffers before it exited
     * @return the groups of the consumers that lost state
     */
    public List<String> onProcessExit(boolean cleanExit, long now) {
        List<String> affectedGroups = new ArrayList<>();
        streams.removeIf(files -> files.storage == Storage.MEMORY);
        for (StreamFiles files : streams.sorted()) {
            files.hasValidIndex = cleanExit;
            files.dropVolatileConsumerState(cleanExit ? Micros.NEVER : now, affectedGroups);
            if (cleanExit) {
                files.store.flush();
            } else {
                files.store.onProcessKilled();
            }
        }
        return affectedGroups;
    }

    /**
     * Applies a power failure. Call it after {@link #onProcessExit}. Consumer states are lost unless every write is
     * synced or the policy keeps unsynced writes.
     *
     * @param syncAlways whether every write is synced
     * @param random random bits by store number
     * @return the groups of the streams and consumers that lost data
     */
    public List<String> powerOff(UnsyncedWritePolicy policy, boolean syncAlways, LongUnaryOperator random) {
        List<String> affectedGroups = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            files.lostMessagesInPowerFailure = files.store.powerOff(policy, random.applyAsLong(files.storeNumber));
            if (files.lostMessagesInPowerFailure) {
                affectedGroups.add(files.identity.group());
            }
            if (!syncAlways && policy != UnsyncedWritePolicy.KEEP) {
                files.collectUnreplicatedConsumerGroups(affectedGroups);
                files.consumers.clear();
            }
        }
        return affectedGroups;
    }

    /**
     * Corrupts the message blocks of every file-based stream.
     *
     * @return the groups that may be affected
     */
    public List<String> corruptMessages(FileCorruption corruption, FaultRandom random) {
        List<String> affectedGroups = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.storage == Storage.FILE && files.store.messages() > 0) {
                long[] draw = {0};
                files.blockCorruption.corrupt(files.store, corruption, () -> random.draw(files.storeNumber, draw[0]++));
                files.collectGroups(affectedGroups);
            }
        }
        return affectedGroups;
    }

    /**
     * Corrupts the state files of the consumers of every file-based stream.
     *
     * @return the groups of those consumers and of their streams
     */
    public List<String> corruptConsumerStates(FileCorruption corruption, FaultRandom random) {
        List<String> affectedGroups = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.storage == Storage.FILE && !files.consumers.isEmpty()) {
                long[] draw = {0};
                affectedGroups.add(files.identity.group());
                for (ConsumerFiles consumer : files.consumers.values()) {
                    consumer.corruptedStateFile = ConsumerStateFile.corrupt(
                            consumer.state, corruption, () -> random.draw(files.storeNumber, draw[0]++));
                    affectedGroups.add(consumer.identity.group());
                }
            }
        }
        return affectedGroups;
    }

    /** Corrupts the streams' metadata files, so that their checksums no longer match. */
    public void corruptStreamConfigs() {
        streams.sorted().forEach(files -> files.corruptedConfig = files.store.config());
    }

    /** Corrupts the block indexes. A running process rewrites them when it exits cleanly. */
    public void corruptIndexes() {
        streams.sorted().forEach(files -> files.hasValidIndex = false);
    }

    /**
     * Returns the total size of the messages that a starting process must scan because their streams have no valid
     * block index.
     */
    public long bytesWithoutIndex() {
        long sum = 0;
        for (StreamFiles files : streams.sorted()) {
            sum += files.hasValidIndex ? 0 : files.store.bytes();
        }
        return sum;
    }

    /** Totals of the stored data over all accounts. */
    public record DiskSummary(int streams, int consumers, long messages, long bytes) {
        public static final DiskSummary EMPTY = new DiskSummary(0, 0, 0, 0);
    }

    public DiskSummary summary() {
        int consumers = 0;
        long messages = 0;
        long bytes = 0;
        List<StreamFiles> sortedStreams = streams.sorted();
        for (StreamFiles files : sortedStreams) {
            consumers += files.consumers.size();
            messages += files.store.messages();
            bytes += files.store.bytes();
        }
        return new DiskSummary(sortedStreams.size(), consumers, messages, bytes);
    }

    /** Returns the stored message bytes, by account. */
    public SortedMap<String, Long> bytesByAccount() {
        SortedMap<String, Long> bytes = new TreeMap<>();
        for (StreamFiles files : streams.sorted()) {
            String account = files.name.substring(0, files.name.indexOf(SEPARATOR));
            bytes.merge(account, files.store.bytes(), Long::sum);
        }
        return bytes;
    }

    /** Returns the groups of all streams and unreplicated consumers. */
    public List<String> groups() {
        List<String> groupNames = new ArrayList<>();
        streams.sorted().forEach(files -> files.collectGroups(groupNames));
        return groupNames;
    }

    /** Returns the groups of the unreplicated consumers of the given stream groups. */
    public List<String> consumerGroupsOf(List<String> streamGroups) {
        List<String> groupNames = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (streamGroups.contains(files.identity.group())) {
                files.collectUnreplicatedConsumerGroups(groupNames);
            }
        }
        return groupNames;
    }

    /** Makes the next {@code count} syncs of each message store report success without persisting anything. */
    public void loseSyncs(int count) {
        for (StreamFiles files : streams.sorted()) {
            files.store.loseSyncs(count);
        }
    }

    /**
     * Reads the files as a starting process does. In the {@code textbook} profile, a damaged replica of a replicated
     * stream is discarded entirely.
     *
     * @param warnings receives log lines about corrupted metadata and consumer state
     * @return the groups of the discarded streams
     */
    public List<String> recover(RaftProfile profile, LongSupplier clock, Consumer<String> warnings) {
        boolean discardCorrupt = profile.discardsCorruptReplicas();
        List<String> discarded = new ArrayList<>();
        for (StreamFiles files : streams.sorted()) {
            if (files.store.config().equals(files.corruptedConfig)) {
                warnings.accept("Stream metafile of '" + files.name + "': checksums do not match");
            }
            files.recoverConsumers(discardCorrupt, files.name, warnings);
            boolean corrupted = files.blockCorruption.recover(files.store, files.hasValidIndex) > 0
                    || files.lostMessagesInPowerFailure;
            files.lostMessagesInPowerFailure = false;
            if (corrupted && discardCorrupt && files.store.config().numReplicas() > 1) {
                files.store = new StreamStore(files.store.config());
                makePersistent(files, clock);
                discarded.add(files.identity.group());
            } else if (profile.rewindsConsumers() && files.store.config().numReplicas() == 1) {
                files.rewindConsumers(files.name, warnings);
            }
        }
        return discarded;
    }

    /** Deletes all streams and consumers. */
    public void wipe() {
        streams.clear();
    }
}
