package wavetank.core.raft.storage;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.LogPage;
import wavetank.core.raft.log.RaftLog;

/**
 * What of one member lies on its server's disk: term and vote, peer set, log, last snapshot. It outlives the node: a restarted server
 * makes a new {@link wavetank.core.raft.node.RaftNode} over it. Members see the log as the operating system has it in its page cache; what of it is on the disk is
 * known too ({@link #setSyncSchedule}). A killed process loses nothing, {@link #powerOff} what is not synced; {@link #wipe} and other damage is
 * up to whoever owns it.
 */
public final class RaftStorage {
    /** Cluster size where there is no peer set (NATS {@code peers.idx} is not there). */
    static final int MISSING = -1;

    public long term;
    public byte vote = RaftView.NO_PEER;
    public long peers;
    public int clusterSize = MISSING;

    public @Nullable RaftSnapshot snapshot;

    public final RaftLog log;

    /** Whether that snapshot cannot be read. */
    public boolean snapshotCorrupt;

    /** Whether a member has been here from its first day on, so that an empty log is none that was lost. */
    public boolean foundingMember;

    /** Whether the log was lost and the member is not known to be whole again; only careful profiles keep this mark. */
    public boolean logLost;

    /** Writes that fail; null = none does. */
    private @Nullable WriteFaults writeFaults;

    public final SyncTimer syncTimer = new SyncTimer();

    /** What is damaged and has not been noticed yet; null = nothing. */
    private @Nullable LatentCorruption latentCorruption;

    /** Whether its log lies on the disk, too, not in the memory of the process. */
    private boolean isFile = true;

    /** How many stores came before it on its server: a coordinate of what chance does to it. */
    private int number;

    public RaftStorage(RaftLog log) {
        this.log = log;
    }

    /** Storage of a member that starts for the first time. {@code clusterSize}: what quorums are counted with. */
    public static RaftStorage bootstrap(long peers, int clusterSize) {
        RaftStorage storage = new RaftStorage(new RaftLog());
        storage.peers = peers;
        storage.clusterSize = clusterSize;
        return storage;
    }

    /** Storage of a server that was never a member. */
    public static RaftStorage missing() {
        return new RaftStorage(new RaftLog());
    }

    /**
     * Whether the peer set is missing, so that the member has to be bootstrapped before it can start. A set from which all were removed is not missing.
     */
    public boolean isEmpty() {
        return clusterSize == MISSING;
    }

    /** It lies on a server's disk from now on. {@code newNumber}: how many have come before it there. */
    public void assignToDisk(int newNumber, boolean newIsFile) {
        number = newNumber;
        isFile = newIsFile;
    }

    public int number() {
        return number;
    }

    /** Whether its log is a file; term, vote and peer set always are. */
    public boolean isFile() {
        return isFile;
    }

    public long term() {
        return term;
    }

    public int vote() {
        return vote;
    }

    public long firstIndex() {
        return log.first();
    }

    /** Index of the last append entry of the log itself; {@code firstIndex() − 1} when it has none. */
    public long lastIndex() {
        return log.last();
    }

    /** Index of the snapshot, 0 = none. */
    public long snapshotIndex() {
        RaftSnapshot last = snapshot;
        return last == null ? 0 : last.index();
    }

    /**
     * Its member has applied that index. What lies before it is kept once for all logs of the group that agree on it; nothing but the heap shows that.
     *
     * @param group what servers have of the group, this one among them
     */
    public void sharePages(long index, @Nullable RaftStorage[] group) {
        if (LogPage.positionOf(index) == 0) {
            log.moveToPages(index, group);
        }
    }

    // ---- when what is written is durable; term, vote, peer set and snapshots always are

    /** Called before the log is written, and before anybody asks: all that was there at the last sync is durable. */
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

    /** From {@code now} on the log is synced then. */
    public void setSyncSchedule(long now, SyncSchedule schedule) {
        syncIfDue(now);
        syncTimer.set(now, schedule);
    }

    /** The process that syncs is paused. */
    public void pauseSyncs(long now) {
        syncIfDue(now);
        syncTimer.pause();
    }

    /** It goes on: a sync that was due meanwhile is made now. */
    public void resumeSyncs(long now) {
        syncTimer.resume(now);
    }

    /** Entries that a power failure would take. */
    public long unsyncedCount(long now) {
        syncIfDue(now);
        return log.unsyncedCount();
    }

    /**
     * The machine stops. {@code randomBits}: random bits, for the modes that keep some of what is not synced.
     *
     * @return how many entries are lost, one that is torn among them
     */
    public long powerOff(long now, UnsyncedWritePolicy mode, long randomBits) {
        syncIfDue(now);
        long pending = log.unsyncedCount();
        long kept = mode.survivingWrites(pending, randomBits);
        boolean torn = mode == UnsyncedWritePolicy.TORN && log.keepsUnsyncedEntry(kept);
        long lost = pending > 0 ? log.loseUnsynced(kept) : 0;
        syncTimer.set(now, SyncSchedule.NONE);
        clearCorruptionAfterLog();
        if (torn) {
            ensureCorruption().markUnreadable(log.last());
        }
        if (latentCorruption != null && mode != UnsyncedWritePolicy.KEEP) {
            latentCorruption.logShortened |= lost > 0;
            latentCorruption.powerOff();
        }
        return torn ? lost + 1 : lost;
    }

    /** What comes behind the last entry is written anew. */
    private void clearCorruptionAfterLog() {
        if (latentCorruption != null) {
            latentCorruption.truncateAfter(log.last());
        }
    }

    // ---- what disks do; only while no node runs over it

    /** The log loses its entries above {@code index}: they had not reached the disk. */
    public void loseAfter(long index) {
        if (index < log.last()) {
            log.truncateAfter(index);
        }
    }

    /** The snapshot is gone; a log that goes on from it no longer joins anything. */
    public void loseSnapshot() {
        snapshot = null;
        snapshotCorrupt = false;
    }

    /** The snapshot, if there is one, cannot be read: its checksum does not match. */
    public void corruptSnapshot() {
        snapshotCorrupt = snapshot != null;
    }

    /** Something happens to the file that the log lies in; whether an entry is hit. */
    public boolean corruptLog(FileCorruption corruption, DoubleSupplier random) {
        int[] hits = {0};
        corruption.apply(log, random, (index, position) -> {
            ensureCorruption().markUnreadable(index);
            hits[0]++;
        });
        return hits[0] > 0;
    }

    /** Something happens to the file with term and vote. */
    public void corruptTermVote(FileCorruption corruption, DoubleSupplier random) {
        ensureCorruption().corruptTermVote = new TermVoteFile(term, vote).corrupt(corruption, random);
    }

    /** Something happens to the file with the peer set. */
    public void corruptPeers(FileCorruption corruption, DoubleSupplier random) {
        ensureCorruption().corruptPeers = new PeerFile(peers, clusterSize).corrupt(corruption, random);
    }

    /** A server is about to start a member: a peer set that cannot be read is written anew (NATS {@code createRaftGroup}, {@code setupMetaGroup}). */
    public void rewriteUnreadablePeers(long assignedPeers, int assignedSize) {
        if (latentCorruption != null && PeerFile.UNREADABLE.equals(latentCorruption.corruptPeers)) {
            writePeers(assignedPeers, assignedSize);
        }
    }

    /** The next {@code count} syncs of such a file report success, and do nothing: what they were for is in the disk's cache. */
    public void loseSyncs(long now, WriteKind kind, int count) {
        switch (kind) {
            case LOG -> {
                syncIfDue(now);
                ensureCorruption(); // so that a careful member notices what it loses
                syncTimer.loseNext(count);
            }
            case VOTE -> ensureCorruption().lostVoteSyncs += count;
            case SNAPSHOT -> throw new IllegalArgumentException("snapshots are not looked at that closely");
        }
    }

    /** Whether nothing is damaged, and nothing that was lost is still to be fetched. */
    public boolean isIntact() {
        return !logLost
                && !snapshotCorrupt
                && firstUnreadable() == 0
                && !syncTimer.losesNextSync()
                && (latentCorruption == null || latentCorruption.isClean());
    }

    /** Whether no fault has left a trace on it. */
    public boolean isFaultFree() {
        return latentCorruption == null && writeFaults == null && isIntact();
    }

    private LatentCorruption ensureCorruption() {
        LatentCorruption result = latentCorruption == null ? new LatentCorruption() : latentCorruption;
        latentCorruption = result;
        return result;
    }

    /**
     * A node starts and reads the files. {@code verify}: it has written down elsewhere what must be there, so that it notices whatever is not, and gives up what it has.
     */
    public void load(boolean verify) {
        LatentCorruption corruption = latentCorruption;
        if (corruption == null) {
            return;
        }
        TermVoteFile termVote = corruption.corruptTermVote;
        corruption.corruptTermVote = null;
        if (termVote != null) {
            term = verify ? 0 : termVote.term();
            vote = verify ? RaftView.NO_PEER : termVote.vote();
        }
        PeerFile peerFile = corruption.corruptPeers;
        corruption.corruptPeers = null;
        if (peerFile != null && !verify) {
            peers = peerFile.peers();
            clusterSize = peerFile.clusterSize();
        }
        if (verify && (termVote != null || peerFile != null || corruption.logShortened || firstUnreadable() != 0)) {
            discard();
        }
        corruption.logShortened = false;
    }

    /** Index of the first entry that cannot be read; 0 = there is none. */
    public long firstUnreadable() {
        long index = latentCorruption == null ? 0 : latentCorruption.firstUnreadableFrom(log.first());
        return log.contains(index) ? index : 0;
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

    /** The log loses what it has above {@code index}. */
    public void truncateLog(long index) {
        log.truncateAfter(index);
        if (latentCorruption != null) {
            latentCorruption.truncateAfter(index);
        }
    }

    /** Log and snapshot are given up, since what they belong to is damaged; the member knows that it had more. Term, vote and peer set stay. */
    public void discard() {
        loseMemory();
        logLost = true;
    }

    /** The snapshot if it can be read. */
    public @Nullable RaftSnapshot readableSnapshot() {
        return snapshotCorrupt ? null : snapshot;
    }

    /** The process that kept the log in memory has ended: log and snapshot are gone, vote and peer set are files. */
    public void loseMemory() {
        loseSnapshot();
        log.clear();
        if (latentCorruption != null) {
            latentCorruption.truncateAfter(0);
        }
    }

    public void loseVote() {
        term = 0;
        vote = RaftView.NO_PEER;
    }

    /** All is gone; {@link #isEmpty} is true. */
    public void wipe() {
        loseVote();
        peers = 0;
        clusterSize = MISSING;
        loseSnapshot();
        log.clear();
        logLost = false;
        foundingMember = false;
        latentCorruption = null;
        failWrites(null);
    }

    /** A wiped member is given its first peer set again, as {@link #bootstrap} does. */
    public void rebootstrap(long newPeers, int newClusterSize) {
        assert isEmpty();
        peers = newPeers;
        clusterSize = newClusterSize;
    }

    /** From now on all writes fail with that error, also while a node runs; null: they succeed again. */
    public void failWrites(@Nullable String error) {
        if (error != null || writeFaults != null) {
            writeFaults().error = error;
        }
    }

    /** The next {@code count} writes of that kind fail. */
    public void failNext(WriteKind kind, int count) {
        writeFaults().failNext(kind, count);
    }

    private WriteFaults writeFaults() {
        WriteFaults result = writeFaults == null ? new WriteFaults() : writeFaults;
        writeFaults = result;
        return result;
    }

    /** Why nothing can be written, or null. */
    public @Nullable String writeError() {
        return writeFaults == null ? null : writeFaults.error;
    }

    /** Whether no write fails. */
    public boolean hasNoWriteFaults() {
        return writeFaults == null || writeFaults.isClear();
    }

    /** A write of that kind is made, after which none is if it fails. */
    public void attemptWrite(WriteKind kind) {
        if (writeFaults != null) {
            writeFaults.attempt(kind);
        }
    }

    /** Whether a write of that kind that is made now fails. */
    public boolean nextWriteFails(WriteKind kind) {
        return writeFaults != null && writeFaults.fails(kind);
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
        copy.assignToDisk(number, isFile);
        return copy;
    }
}
