package wavetank.sim.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.storage.FileCorruption;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.WriteKind;
import wavetank.core.server.meta.MetaGroup;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.StorageLoss;
import wavetank.sim.net.Latency;

/**
 * Injects disk faults: corruption, failed writes, syncs that persist nothing, and high latency. Corruption is detected
 * only when the server next starts and reads the file.
 */
public final class DiskController {
    /** Bytes per read during recovery. */
    private static final long READ_BLOCK_BYTES = 64 << 10;

    private final MultiRaftRuntime runtime;
    private final RandomSource random;

    DiskController(MultiRaftRuntime runtime, RandomSource random) {
        this.runtime = runtime;
        this.random = random;
    }

    private long now() {
        return runtime.now();
    }

    // ---- corruption

    /** Corrupts the server's message files. */
    public void corruptMessages(SimServer server, FileCorruption corruption) {
        List<String> affected = server.disk()
                .corruptMessages(
                        corruption,
                        (store, draw) ->
                                random.uniformDouble(RandomStream.DAMAGE, store << 32 | server.index(), draw, now()));
        server.reportLoss(affected, StorageLoss.DAMAGED);
    }

    /** Corrupts the logs of all Raft groups on the server. */
    public void corruptLogs(SimServer server, FileCorruption corruption) {
        List<String> affected = new ArrayList<>();
        for (SimServer.StoredGroup stored : server.fileBackedGroups()) {
            if (stored.storage().corruptLog(corruption, randomNumbers(server, stored))) {
                affected.add(stored.group());
            }
        }
        server.reportLoss(affected, StorageLoss.DAMAGED);
    }

    /** Corrupts the term and vote files of all Raft groups on the server. */
    public void corruptTermAndVoteFiles(SimServer server, FileCorruption corruption) {
        for (SimServer.StoredGroup stored : server.fileBackedGroups()) {
            stored.storage().corruptTermVote(corruption, randomNumbers(server, stored));
        }
        server.reportLoss(server.storedGroupNames(false), StorageLoss.VOTE);
    }

    /** Corrupts the peer files of all Raft groups on the server. */
    public void corruptPeerFiles(SimServer server, FileCorruption corruption) {
        for (SimServer.StoredGroup stored : server.fileBackedGroups()) {
            stored.storage().corruptPeers(corruption, randomNumbers(server, stored));
        }
        server.reportLoss(server.storedGroupNames(false), StorageLoss.PEERS);
    }

    /** Corrupts the server's consumer state files. */
    public void corruptConsumers(SimServer server, FileCorruption corruption) {
        List<String> affected = server.disk()
                .corruptConsumerStates(
                        corruption,
                        (store, draw) ->
                                random.uniformDouble(RandomStream.DAMAGE, store << 32 | server.index(), ~draw, now()));
        server.reportLoss(affected, StorageLoss.DAMAGED);
    }

    /** Corrupts the stream configuration files, so that their checksums do not match. */
    public void corruptStreamMetadata(SimServer server) {
        server.disk().corruptStreamConfigs();
    }

    /** Corrupts the indexes of the message files. */
    public void corruptIndexes(SimServer server) {
        server.disk().corruptIndexes();
    }

    /**
     * Returns a source of random numbers in [0, 1) for corrupting one Raft group's files. The numbers are independent
     * of those used for stream files.
     */
    private DoubleSupplier randomNumbers(SimServer server, SimServer.StoredGroup stored) {
        long[] draw = {0};
        long store = -1L - stored.storage().storeNumber();
        return () -> random.uniformDouble(RandomStream.DAMAGE, store << 32 | server.index(), draw[0]++, now());
    }

    /**
     * Makes the snapshots of the matching groups unreadable. If the meta group's snapshot is among them, the server may
     * also lose its data for any other group, because that snapshot holds the stream and consumer assignments.
     */
    public void corruptSnapshots(SimServer server, Predicate<String> groupFilter) {
        List<String> affected = new ArrayList<>();
        for (SimServer.StoredGroup stored : server.fileBackedGroups()) {
            if (groupFilter.test(stored.group()) && stored.storage().snapshotIndex() > 0) {
                stored.storage().corruptSnapshot();
                affected.add(stored.group());
            }
        }
        if (affected.contains(MetaGroup.NAME)) {
            server.reportLoss(server.storedGroupNames(false), StorageLoss.DAMAGED);
            server.reportLoss(server.disk().groups(), StorageLoss.DAMAGED);
        } else {
            server.reportLoss(affected, StorageLoss.DAMAGED);
            server.reportLoss(server.disk().consumerGroupsOf(affected), StorageLoss.DAMAGED);
        }
    }

    // ---- failing operations

    /** Makes the next {@code count} syncs of message files report success without persisting anything. */
    public void loseMessageSyncs(SimServer server, int count) {
        server.disk().loseSyncs(count);
    }

    /**
     * Makes the next {@code count} syncs of this file type, in each Raft group, report success without persisting
     * anything.
     */
    public void loseSyncs(SimServer server, WriteKind write, int count) {
        forEachStorage(server, storage -> storage.loseSyncs(now(), write, count));
        if (write == WriteKind.VOTE) {
            server.reportLoss(server.storedGroupNames(false), StorageLoss.VOTE);
        }
    }

    /** Makes the next {@code count} writes of this type fail in each Raft group. */
    public void failWrites(SimServer server, WriteKind write, int count) {
        forEachStorage(server, storage -> storage.failNext(write, count));
    }

    private static void forEachStorage(SimServer server, Consumer<RaftStorage> action) {
        server.fileBackedGroups().forEach(stored -> action.accept(stored.storage()));
    }

    /**
     * Returns whether the server is running, considers itself current in all of its groups, and has no undetected
     * corruption.
     */
    public boolean isFullyRecovered(SimServer server) {
        return server.isRunning()
                && !server.isPaused()
                && server.fileBackedGroups().stream()
                        .allMatch(stored -> stored.storage().isIntact())
                && runtime.membersOf(server.index()).stream()
                        .allMatch(member -> member.view().isCurrent(now()));
    }

    // ---- speed

    /**
     * Returns the time in µs that a starting server needs to scan the message files that no index file covers. A clean
     * shutdown writes the index file.
     */
    public long recoveryScanTime(SimServer server, Latency blockLatency) {
        long blocks = server.disk().bytesWithoutIndex() / READ_BLOCK_BYTES;
        return blocks
                * blockLatency.sample(
                        random.bits(RandomStream.DISK, Host.NO_GROUP, server.index(), server.incarnation()));
    }

    /** Returns whether a slow-disk fault is active on the server. */
    public boolean isSlow(SimServer server) {
        return runtime.disk().isSlow(server.index());
    }

    /**
     * Makes each write and sync take {@code latency} if it is given, otherwise {@code factor} times as long.
     *
     * @return an action that ends the slowdown
     */
    public Runnable slowDown(SimServer server, double factor, @Nullable Latency latency) {
        return runtime.disk().slowDown(server.index(), factor, latency);
    }
}
