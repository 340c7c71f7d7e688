package wavetank.core.raft;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What of one member lies on its server's disk: term and vote, peer set, log, last snapshot. It outlives the node: a restarted server
 * makes a new {@link RaftNode} over it. Members see the log as the operating system has it in its page cache; what of it is on the disk is
 * known too ({@link #syncedBy}). A killed process loses nothing, {@link #powerOff} what is not synced; {@link #wipe} and other damage is
 * up to whoever owns it.
 */
public final class RaftStorage {
    /** Cluster size where there is no peer set (NATS {@code peers.idx} is not there). */
    static final int MISSING = -1;

    long term;
    byte vote = RaftView.NOBODY;
    long peers;
    int clusterSize = MISSING;

    @Nullable
    RaftSnapshot snapshot;

    final RaftLog log;

    /** Whether that snapshot cannot be read. */
    boolean snapshotDamaged;

    /** Whether a member has been here from its first day on, so that an empty log is none that was lost. */
    boolean begun;

    /** Whether the log was lost and the member is not known to be whole again; only careful profiles keep this mark. */
    boolean incomplete;

    /** Writes that fail; null = none does. */
    private @Nullable WriteFaults writeFaults;

    final SyncTimer syncs = new SyncTimer();

    /** What is damaged and has not been noticed yet; null = nothing. */
    private @Nullable HiddenDamage damage;

    /** Whether its log lies on the disk, too, not in the memory of the process. */
    private boolean isFile = true;

    /** How many stores came before it on its server: a coordinate of what chance does to it. */
    private int number;

    RaftStorage(RaftLog log) {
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
    public void place(int newNumber, boolean newIsFile) {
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
    public void share(long index, @Nullable RaftStorage[] group) {
        if (LogPage.lineOf(index) == 0) {
            log.page(index, group);
        }
    }

    // ---- when what is written is durable; term, vote, peer set and snapshots always are

    /** Called before the log is written, and before anybody asks: all that was there at the last sync is durable. */
    void settle(long now) {
        if (syncs.isDue(now)) {
            sync(now);
        }
    }

    private void sync(long now) {
        if (syncs.hasFired(now, log.unsynced() > 0)) {
            log.synced();
        }
    }

    /** From {@code now} on the log is synced then. */
    public void syncedBy(long now, SyncTimes times) {
        settle(now);
        syncs.set(now, times);
    }

    /** The process that syncs is paused. */
    public void freezeSyncs(long now) {
        settle(now);
        syncs.freeze();
    }

    /** It goes on: a sync that was due meanwhile is made now. */
    public void thawSyncs(long now) {
        syncs.thaw(now);
    }

    /** Entries that a power failure would take. */
    public long unsynced(long now) {
        settle(now);
        return log.unsynced();
    }

    /**
     * The machine stops. {@code draw}: random bits, for the modes that keep some of what is not synced.
     *
     * @return how many entries are lost, one that is torn among them
     */
    public long powerOff(long now, Unsynced mode, long draw) {
        settle(now);
        long pending = log.unsynced();
        long kept = mode.keeps(pending, draw);
        boolean torn = mode == Unsynced.TORN && log.lastsWithEntry(kept);
        long lost = pending > 0 ? log.loseUnsynced(kept) : 0;
        syncs.set(now, SyncTimes.NONE);
        forgetDamageBehindLog();
        if (torn) {
            damage().hit(log.last());
        }
        if (damage != null && mode != Unsynced.KEEP) {
            damage.shortened |= lost > 0;
            damage.powerOff();
        }
        return torn ? lost + 1 : lost;
    }

    /** What comes behind the last entry is written anew. */
    private void forgetDamageBehindLog() {
        if (damage != null) {
            damage.cutAfter(log.last());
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
        snapshotDamaged = false;
    }

    /** The snapshot, if there is one, cannot be read: its checksum does not match. */
    public void damageSnapshot() {
        snapshotDamaged = snapshot != null;
    }

    /** Something happens to the file that the log lies in; whether an entry is hit. */
    public boolean harmLog(Harm harm, DoubleSupplier chance) {
        int[] hits = {0};
        harm.strike(log, chance, (index, part) -> {
            damage().hit(index);
            hits[0]++;
        });
        return hits[0] > 0;
    }

    /** Something happens to the file with term and vote. */
    public void harmVote(Harm harm, DoubleSupplier chance) {
        damage().misread = new Ballot(term, vote).after(harm, chance);
    }

    /** Something happens to the file with the peer set. */
    public void harmPeers(Harm harm, DoubleSupplier chance) {
        damage().misreadPeers = new PeerFile(peers, clusterSize).after(harm, chance);
    }

    /** A server is about to start a member: a peer set that cannot be read is written anew (NATS {@code createRaftGroup}, {@code setupMetaGroup}). */
    public void mendPeers(long assignedPeers, int assignedSize) {
        if (damage != null && PeerFile.UNREADABLE.equals(damage.misreadPeers)) {
            writePeers(assignedPeers, assignedSize);
        }
    }

    /** The next {@code count} syncs of such a file report success, and do nothing: what they were for is in the disk's cache. */
    public void loseSyncs(long now, Write what, int count) {
        switch (what) {
            case LOG -> {
                settle(now);
                damage(); // so that a careful member notices what it loses
                syncs.loseNext(count);
            }
            case VOTE -> damage().lostVoteSyncs += count;
            case SNAPSHOT -> throw new IllegalArgumentException("snapshots are not looked at that closely");
        }
    }

    /** Whether nothing is damaged, and nothing that was lost is still to be fetched. */
    public boolean isWhole() {
        return !incomplete
                && !snapshotDamaged
                && firstUnreadable() == 0
                && !syncs.isLosing()
                && (damage == null || damage.isOver());
    }

    /** Whether no fault has left a trace on it. */
    boolean isPlain() {
        return damage == null && writeFaults == null && isWhole();
    }

    private HiddenDamage damage() {
        HiddenDamage all = damage == null ? new HiddenDamage() : damage;
        damage = all;
        return all;
    }

    /**
     * A node starts and reads the files. {@code careful}: it has written down elsewhere what must be there, so that it notices whatever is not, and gives up what it has.
     */
    void read(boolean careful) {
        HiddenDamage found = damage;
        if (found == null) {
            return;
        }
        Ballot misread = found.misread;
        found.misread = null;
        if (misread != null) {
            term = careful ? 0 : misread.term();
            vote = careful ? RaftView.NOBODY : misread.vote();
        }
        PeerFile misreadPeers = found.misreadPeers;
        found.misreadPeers = null;
        if (misreadPeers != null && !careful) {
            peers = misreadPeers.peers();
            clusterSize = misreadPeers.clusterSize();
        }
        if (careful && (misread != null || misreadPeers != null || found.shortened || firstUnreadable() != 0)) {
            discard();
        }
        found.shortened = false;
    }

    /** Index of the first entry that cannot be read; 0 = there is none. */
    long firstUnreadable() {
        long index = damage == null ? 0 : damage.firstFrom(log.first());
        return log.holds(index) ? index : 0;
    }

    void writeVote(long newTerm, byte newVote) {
        if (damage != null) {
            damage.voteWritten(new Ballot(term, vote));
        }
        term = newTerm;
        vote = newVote;
    }

    void writePeers(long newPeers, int newClusterSize) {
        peers = newPeers;
        clusterSize = newClusterSize;
        if (damage != null) {
            damage.misreadPeers = null;
        }
    }

    /** The log loses what it has above {@code index}. */
    void truncateLog(long index) {
        log.truncateAfter(index);
        if (damage != null) {
            damage.cutAfter(index);
        }
    }

    /** Log and snapshot are given up, since what they belong to is damaged; the member knows that it had more. Term, vote and peer set stay. */
    public void discard() {
        loseMemory();
        incomplete = true;
    }

    /** The snapshot if it can be read. */
    @Nullable
    RaftSnapshot readableSnapshot() {
        return snapshotDamaged ? null : snapshot;
    }

    /** The process that kept the log in memory has ended: log and snapshot are gone, vote and peer set are files. */
    public void loseMemory() {
        loseSnapshot();
        log.clear();
        if (damage != null) {
            damage.cutAfter(0);
        }
    }

    public void loseVote() {
        term = 0;
        vote = RaftView.NOBODY;
    }

    /** All is gone; {@link #isEmpty} is true. */
    public void wipe() {
        loseVote();
        peers = 0;
        clusterSize = MISSING;
        loseSnapshot();
        log.clear();
        incomplete = false;
        begun = false;
        damage = null;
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
    public void failNext(Write what, int count) {
        writeFaults().failNext(what, count);
    }

    private WriteFaults writeFaults() {
        WriteFaults all = writeFaults == null ? new WriteFaults() : writeFaults;
        writeFaults = all;
        return all;
    }

    /** Why nothing can be written, or null. */
    @Nullable
    String writeError() {
        return writeFaults == null ? null : writeFaults.error;
    }

    /** Whether no write fails. */
    boolean isSound() {
        return writeFaults == null || writeFaults.isOver();
    }

    /** A write of that kind is made, after which none is if it fails. */
    void attempt(Write what) {
        if (writeFaults != null) {
            writeFaults.attempt(what);
        }
    }

    /** Whether a write of that kind that is made now fails. */
    boolean fails(Write what) {
        return writeFaults != null && writeFaults.fails(what);
    }

    public RaftStorage copy() {
        RaftStorage copy = bootstrap(peers, clusterSize);
        copy.term = term;
        copy.vote = vote;
        copy.snapshot = snapshot;
        copy.log.copyFrom(log);
        copy.snapshotDamaged = snapshotDamaged;
        copy.incomplete = incomplete;
        copy.begun = begun;
        copy.syncs.copyFrom(syncs);
        copy.damage = damage == null ? null : damage.copy();
        copy.writeFaults = writeFaults == null ? null : writeFaults.copy();
        copy.place(number, isFile);
        return copy;
    }
}
