package wavetank.core.raft.storage;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.log.RaftLog;

/**
 * The persistent state of one member: term, vote, peer set, log and latest snapshot. It outlives the node; a restarted
 * server creates a new node from it.
 *
 * <p>A node reads the log including unsynced writes, as it would through the page cache. This class also tracks which
 * writes are durable (see {@link #setSyncSchedule}). Killing the process loses nothing, while {@link #powerOff} can
 * lose unsynced writes. All other disk faults are also injected through this class.
 */
public final class RaftStorage implements RaftLog.Owner {
    private long term;
    private byte vote = NO_PEER;
    private long peers;
    private int clusterSize = PeerFile.MISSING;

    private @Nullable RaftSnapshot snapshot;

    private final RaftLog log;

    /** Whether the snapshot is unreadable. */
    private boolean snapshotCorrupt;

    /** Whether the member has belonged to the group from the start, so that an empty log does not suggest data loss. */
    private boolean foundingMember;

    /**
     * Whether the log was lost and the member has not yet recovered. Only the {@code textbook} profile uses this flag.
     */
    private boolean logLost;

    /** Injected write failures, or null if there are none. */
    private @Nullable WriteFaults writeFaults;

    private final SyncTimer syncTimer = new SyncTimer();

    /** Undetected corruption, or null if there is none. */
    private @Nullable LatentCorruption latentCorruption;

    /** Whether the log is file-backed rather than in memory. */
    private boolean isFileBacked = true;

    /**
     * The number that identifies this store among those of its server. It selects the random values that are drawn for
     * this store.
     */
    private int storeNumber;

    public RaftStorage(RaftLog log) {
        this.log = log;
    }

    /**
     * Returns the storage of a member that starts for the first time.
     *
     * @param clusterSize the size from which the quorum is computed
     */
    public static RaftStorage bootstrap(long peers, int clusterSize) {
        RaftStorage storage = new RaftStorage(new RaftLog());
        storage.peers = peers;
        storage.clusterSize = clusterSize;
        return storage;
    }

    /** Returns the empty storage of a server that has never been a member. */
    public static RaftStorage missing() {
        return new RaftStorage(new RaftLog());
    }

    /**
     * Returns whether the peer file is missing, so that the member must be bootstrapped before it starts. An empty peer
     * set does not count as missing.
     */
    public boolean needsBootstrap() {
        return clusterSize == PeerFile.MISSING;
    }

    /**
     * Assigns this storage to a server's disk.
     *
     * @param newNumber the number that identifies this store among those of that server
     * @param fileBacked whether the log is file-backed
     */
    public void assignToDisk(int newNumber, boolean fileBacked) {
        storeNumber = newNumber;
        isFileBacked = fileBacked;
    }

    public int storeNumber() {
        return storeNumber;
    }

    /** Returns whether the log is file-backed. The term, vote and peer set always are. */
    public boolean isFileBacked() {
        return isFileBacked;
    }

    public long term() {
        return term;
    }

    public int vote() {
        return vote;
    }

    /** Returns whether corruption has turned the vote into an id that matches no server. */
    public boolean hasVotedForUnknownPeer() {
        return vote == TermVoteFile.UNKNOWN_PEER;
    }

    public long peers() {
        return peers;
    }

    public int clusterSize() {
        return clusterSize;
    }

    /** Returns the latest snapshot, even if it is corrupt, or null if there is none. */
    public @Nullable RaftSnapshot snapshot() {
        return snapshot;
    }

    public boolean isSnapshotCorrupt() {
        return snapshotCorrupt;
    }

    @Override
    public RaftLog log() {
        return log;
    }

    public SyncTimer syncTimer() {
        return syncTimer;
    }

    public long firstIndex() {
        return log.first();
    }

    /** Returns the last index in the log, or {@code firstIndex() - 1} if the log is empty. */
    public long lastIndex() {
        return log.last();
    }

    /** Returns the index of the snapshot, or 0 if there is none. */
    public long snapshotIndex() {
        RaftSnapshot latest = snapshot;
        return latest == null ? 0 : latest.index();
    }

    /**
     * Lets the entries before the applied {@code index} share memory with identical entries of other replicas. This
     * affects only heap usage.
     *
     * @param group the storage of each replica, including this one
     */
    public void sharePages(long index, @Nullable RaftStorage[] group) {
        if (RaftLog.isFirstIndexOfPage(index)) {
            log.moveToPages(index, group);
        }
    }

    // ---- reads and writes by the node

    /**
     * Reads the files when a node starts, which makes latent corruption take effect.
     *
     * @param detectCorruption whether the node detects all corruption and then discards its log and snapshot
     */
    public void load(boolean detectCorruption) {
        LatentCorruption corruption = latentCorruption;
        if (corruption == null) {
            return;
        }
        TermVoteFile termVote = corruption.corruptTermVote;
        corruption.corruptTermVote = null;
        if (termVote != null) {
            term = detectCorruption ? 0 : termVote.term();
            vote = detectCorruption ? NO_PEER : termVote.vote();
        }
        PeerFile peerFile = corruption.corruptPeers;
        corruption.corruptPeers = null;
        if (peerFile != null && !detectCorruption) {
            peers = peerFile.peers();
            clusterSize = peerFile.clusterSize();
        }
        if (detectCorruption
                && (termVote != null || peerFile != null || corruption.logShortened || firstUnreadableIndex() != 0)) {
            discardCorruptLogAndSnapshot();
        }
        corruption.logShortened = false;
    }

    /** Returns the index of the first unreadable entry, or 0 if there is none. */
    public long firstUnreadableIndex() {
        long index = latentCorruption == null ? 0 : latentCorruption.firstUnreadableFrom(log.first());
        return log.contains(index) ? index : 0;
    }

    /** Prepares the log for a starting node. An in-memory store restarts without log and snapshot. */
    public void openLog() {
        log.setRecordOverhead(isFileBacked ? RaftLog.FILE_RECORD_OVERHEAD : RaftLog.MEMORY_RECORD_OVERHEAD);
        if (!isFileBacked) {
            loseLogAndSnapshot();
        }
    }

    public void writeSnapshot(RaftSnapshot newSnapshot) {
        snapshot = newSnapshot;
        snapshotCorrupt = false;
    }

    public void writeVote(long newTerm, byte newVote) {
        if (latentCorruption != null) {
            latentCorruption.onTermVoteWritten(new TermVoteFile(term, vote));
        }
        term = newTerm;
        vote = newVote;
    }

    public void writePeers(long newPeers, int newClusterSize) {
        peers = newPeers;
        clusterSize = newClusterSize;
        if (latentCorruption != null) {
            latentCorruption.corruptPeers = null;
        }
    }

    /** Removes the log entries after {@code index}. */
    public void truncateLog(long index) {
        log.truncateAfter(index);
        if (latentCorruption != null) {
            latentCorruption.truncateAfter(index);
        }
    }

    // ---- log loss

    public boolean isFoundingMember() {
        return foundingMember;
    }

    public void markFoundingMember() {
        foundingMember = true;
    }

    public boolean isLogLost() {
        return logLost;
    }

    public void markLogLost() {
        logLost = true;
    }

    /** Records that the member has recovered from log loss and is treated as a founding member from now on. */
    public void markLogRecovered() {
        logLost = false;
        foundingMember = true;
    }

    // ---- log durability (term, vote, peer set and snapshots are synced on write)

    /** Performs the periodic sync if it is due. Must be called before each log write and each durability query. */
    public void syncIfDue(long now) {
        if (syncTimer.isDue(now)) {
            sync(now);
        }
    }

    private void sync(long now) {
        if (syncTimer.poll(now, log.unsyncedCount() > 0)) {
            log.markSynced();
        }
    }

    /** Replaces the log's sync schedule from {@code now} on. */
    public void setSyncSchedule(long now, SyncSchedule schedule) {
        syncIfDue(now);
        syncTimer.set(now, schedule);
    }

    /** Suspends syncing while the process is paused. */
    public void pauseSyncs(long now) {
        syncIfDue(now);
        syncTimer.pause();
    }

    /** Resumes syncing. A sync that became due during the pause happens now. */
    public void resumeSyncs(long now) {
        syncTimer.resume(now);
    }

    /** Returns the number of log writes that a power failure could lose. */
    public long unsyncedCount(long now) {
        syncIfDue(now);
        return log.unsyncedCount();
    }

    /**
     * Simulates a power failure.
     *
     * @param randomBits random bits for the policies that keep some unsynced writes
     * @return the number of entries lost, including a torn entry
     */
    public long powerOff(long now, UnsyncedWritePolicy policy, long randomBits) {
        syncIfDue(now);
        long unsyncedWrites = log.unsyncedCount();
        long survivingWrites = policy.survivingWrites(unsyncedWrites, randomBits);
        boolean torn = policy == UnsyncedWritePolicy.TORN && log.survivingWritesIncludeEntry(survivingWrites);
        long lostEntries = unsyncedWrites > 0 ? log.discardUnsyncedWrites(survivingWrites) : 0;
        syncTimer.set(now, SyncSchedule.NONE);
        clearCorruptionBeyondLastIndex();
        if (torn) {
            getOrCreateLatentCorruption().markUnreadable(log.last());
        }
        if (latentCorruption != null && policy != UnsyncedWritePolicy.KEEP) {
            latentCorruption.logShortened |= lostEntries > 0;
            latentCorruption.powerOff();
        }
        return torn ? lostEntries + 1 : lostEntries;
    }

    /** Clears the corruption of entries beyond the end of the log, which will be rewritten. */
    private void clearCorruptionBeyondLastIndex() {
        if (latentCorruption != null) {
            latentCorruption.truncateAfter(log.last());
        }
    }

    // ---- fault injection; the node must be stopped unless a method says otherwise

    /** Drops the log entries after {@code index}, as if they had never reached the disk. */
    public void loseEntriesAfter(long index) {
        if (index < log.last()) {
            log.truncateAfter(index);
        }
    }

    /** Deletes the snapshot. The log is left unchanged, even if it was compacted. */
    public void loseSnapshot() {
        snapshot = null;
        snapshotCorrupt = false;
    }

    /** Makes the snapshot, if there is one, fail its checksum. */
    public void corruptSnapshot() {
        snapshotCorrupt = snapshot != null;
    }

    /** Corrupts the log file and returns whether any entry was damaged. */
    public boolean corruptLog(FileCorruption corruption, DoubleSupplier random) {
        boolean[] damaged = {false};
        corruption.apply(new LogFile(log), random, (index, position) -> {
            getOrCreateLatentCorruption().markUnreadable(index);
            damaged[0] = true;
        });
        return damaged[0];
    }

    /** Corrupts the term and vote file. */
    public void corruptTermVote(FileCorruption corruption, DoubleSupplier random) {
        getOrCreateLatentCorruption().corruptTermVote = new TermVoteFile(term, vote).corrupt(corruption, random);
    }

    /** Corrupts the peer file. */
    public void corruptPeers(FileCorruption corruption, DoubleSupplier random) {
        getOrCreateLatentCorruption().corruptPeers = new PeerFile(peers, clusterSize).corrupt(corruption, random);
    }

    /**
     * Rewrites an unreadable peer file with the assigned peers before the member starts (NATS {@code createRaftGroup},
     * {@code setupMetaGroup}).
     */
    public void rewriteUnreadablePeers(long assignedPeers, int assignedSize) {
        if (latentCorruption != null && PeerFile.UNREADABLE.equals(latentCorruption.corruptPeers)) {
            writePeers(assignedPeers, assignedSize);
        }
    }

    /**
     * Makes the next {@code count} syncs of the given file report success while leaving the data in the disk's cache.
     *
     * @throws IllegalArgumentException for {@link WriteKind#SNAPSHOT}
     */
    public void loseSyncs(long now, WriteKind kind, int count) {
        switch (kind) {
            case LOG -> {
                syncIfDue(now);
                // // The textbook profile can detect the lost writes only if a LatentCorruption exists to record them.
                getOrCreateLatentCorruption();
                syncTimer.loseNext(count);
            }
            case VOTE -> getOrCreateLatentCorruption().lostVoteSyncs += count;
            case SNAPSHOT -> throw new IllegalArgumentException("lost syncs of snapshots are not simulated");
        }
    }

    /**
     * Returns whether the storage has no corruption, no pending fault injected by {@link #loseSyncs} and no unrecovered
     * log loss.
     */
    public boolean isIntact() {
        return !logLost
                && !snapshotCorrupt
                && firstUnreadableIndex() == 0
                && !syncTimer.losesNextSync()
                && (latentCorruption == null || latentCorruption.isLimitedToUnreadableEntries());
    }

    /** Returns whether the storage is intact and holds no record of current or past corruption or write faults. */
    public boolean isFaultFree() {
        return latentCorruption == null && writeFaults == null && isIntact();
    }

    private LatentCorruption getOrCreateLatentCorruption() {
        LatentCorruption result = latentCorruption == null ? new LatentCorruption() : latentCorruption;
        latentCorruption = result;
        return result;
    }

    /**
     * Discards the log and snapshot after corruption and records that the log was lost. The term, vote and peer set are
     * kept.
     */
    public void discardCorruptLogAndSnapshot() {
        loseLogAndSnapshot();
        logLost = true;
    }

    /** Returns the snapshot, or null if it is missing or corrupt. */
    public @Nullable RaftSnapshot readableSnapshot() {
        return snapshotCorrupt ? null : snapshot;
    }

    /**
     * Drops the log and snapshot, as when a process with an in-memory log exits. The term, vote and peer set are kept.
     */
    public void loseLogAndSnapshot() {
        loseSnapshot();
        log.clear();
        if (latentCorruption != null) {
            latentCorruption.truncateAfter(0);
        }
    }

    public void loseTermAndVote() {
        term = 0;
        vote = NO_PEER;
    }

    /** Erases everything, so that {@link #needsBootstrap} returns true. */
    public void wipe() {
        loseTermAndVote();
        peers = 0;
        clusterSize = PeerFile.MISSING;
        loseSnapshot();
        log.clear();
        logLost = false;
        foundingMember = false;
        latentCorruption = null;
        failWrites(null);
    }

    /** Sets the initial peer set of a wiped member, as {@link #bootstrap} does. */
    public void rebootstrap(long newPeers, int newClusterSize) {
        assert needsBootstrap();
        peers = newPeers;
        clusterSize = newClusterSize;
    }

    /**
     * Makes all further writes fail with {@code error}, or succeed again if it is null. May be called while the node
     * runs.
     */
    public void failWrites(@Nullable String error) {
        if (error != null || writeFaults != null) {
            writeFaults().error = error;
        }
    }

    /** Makes the next {@code count} writes of the given kind fail. May be called while the node runs. */
    public void failNext(WriteKind kind, int count) {
        writeFaults().failNext(kind, count);
    }

    private WriteFaults writeFaults() {
        WriteFaults result = writeFaults == null ? new WriteFaults() : writeFaults;
        writeFaults = result;
        return result;
    }

    /** Returns the error with which all writes fail, or null. */
    public @Nullable String writeError() {
        return writeFaults == null ? null : writeFaults.error;
    }

    /** Returns whether no write failure is active or pending. */
    public boolean hasNoWriteFaults() {
        return writeFaults == null || writeFaults.allowsAllWrites();
    }

    /** Attempts a write of the given kind. If it fails, all later writes fail too. */
    public void attemptWrite(WriteKind kind) {
        if (writeFaults != null) {
            writeFaults.attempt(kind);
        }
    }

    /** Returns whether a write of the given kind fails now, consuming one injected failure. */
    public boolean nextWriteFails(WriteKind kind) {
        return writeFaults != null && writeFaults.nextWriteFails(kind);
    }

    public RaftStorage copy() {
        RaftStorage copy = bootstrap(peers, clusterSize);
        copy.term = term;
        copy.vote = vote;
        copy.snapshot = snapshot;
        copy.log.copyFrom(log);
        copy.snapshotCorrupt = snapshotCorrupt;
        copy.logLost = logLost;
        copy.foundingMember = foundingMember;
        copy.syncTimer.copyFrom(syncTimer);
        copy.latentCorruption = latentCorruption == null ? null : latentCorruption.copy();
        copy.writeFaults = writeFaults == null ? null : writeFaults.copy();
        copy.assignToDisk(storeNumber, isFileBacked);
        return copy;
    }

    /** The log as a file with one record per index. */
    private record LogFile(RaftLog log) implements FileCorruption.RecordFile {
        @Override
        public long first() {
            return log.first();
        }

        @Override
        public long last() {
            return log.last();
        }

        @Override
        public long size(long index) {
            return log.recordSize(index);
        }

        @Override
        public long size() {
            return log.bytes();
        }
    }
}
