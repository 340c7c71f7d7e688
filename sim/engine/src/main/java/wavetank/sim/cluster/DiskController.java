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
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.StorageLoss;
import wavetank.sim.net.Latency;

/** What disks do to the files of servers, and how they fail. Damage is noticed when a file is read: at the next start. */
public final class DiskController {
    /** Bytes that are read at once. */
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

    // ---- damage

    /** To the files that messages lie in. */
    public void corruptMessages(SimServer server, FileCorruption corruption) {
        List<String> affected = server.disk()
                .corruptMessages(
                        corruption,
                        (store, draw) -> random.unit(RandomStream.DAMAGE, store << 32 | server.index(), draw, now()));
        runtime.reportLoss(server, affected, StorageLoss.DAMAGED);
    }

    /** To the logs of all RAFT groups. */
    public void corruptLogs(SimServer server, FileCorruption corruption) {
        List<String> affected = new ArrayList<>();
        for (SimServer.StoredGroup file : server.fileBackedGroups()) {
            if (file.storage().corruptLog(corruption, randomNumbers(server, file))) {
                affected.add(file.group());
            }
        }
        runtime.reportLoss(server, affected, StorageLoss.DAMAGED);
    }

    /** To the files with term and vote of all RAFT groups. */
    public void corruptVotes(SimServer server, FileCorruption corruption) {
        for (SimServer.StoredGroup file : server.fileBackedGroups()) {
            file.storage().corruptTermVote(corruption, randomNumbers(server, file));
        }
        runtime.reportLoss(server, server.storedGroupNames(false), StorageLoss.VOTE);
    }

    /** To the files with the peer sets of all RAFT groups. */
    public void corruptPeerFiles(SimServer server, FileCorruption corruption) {
        for (SimServer.StoredGroup file : server.fileBackedGroups()) {
            file.storage().corruptPeers(corruption, randomNumbers(server, file));
        }
        runtime.reportLoss(server, server.storedGroupNames(false), StorageLoss.PEERS);
    }

    /** To the files that consumers' states lie in. */
    public void corruptConsumers(SimServer server, FileCorruption corruption) {
        List<String> affected = server.disk()
                .corruptConsumerStates(
                        corruption,
                        (store, draw) -> random.unit(RandomStream.DAMAGE, store << 32 | server.index(), ~draw, now()));
        runtime.reportLoss(server, affected, StorageLoss.DAMAGED);
    }

    /** To the files with the configurations of streams: their checksums do not match. */
    public void corruptStreamMetadata(SimServer server) {
        server.disk().corruptStreamConfigs();
    }

    /** To the indexes of the files that messages lie in. */
    public void corruptIndexes(SimServer server) {
        server.disk().corruptIndexes();
    }

    /** Numbers in [0, 1), others than those for the files of streams. */
    private DoubleSupplier randomNumbers(SimServer server, SimServer.StoredGroup file) {
        long[] draw = {0};
        long store = -1L - file.storage().number();
        return () -> random.unit(RandomStream.DAMAGE, store << 32 | server.index(), draw[0]++, now());
    }

    /** The snapshots of these groups cannot be read any more; without the meta group's a server may forget any other. */
    public void corruptSnapshots(SimServer server, Predicate<String> names) {
        List<String> affected = new ArrayList<>();
        for (SimServer.StoredGroup file : server.fileBackedGroups()) {
            if (names.test(file.group()) && file.storage().snapshotIndex() > 0) {
                file.storage().corruptSnapshot();
                affected.add(file.group());
            }
        }
        if (affected.contains(MetaGroupFaults.META)) {
            runtime.reportLoss(server, server.storedGroupNames(false), StorageLoss.DAMAGED);
            runtime.reportLoss(server, server.disk().groups(), StorageLoss.DAMAGED);
        } else {
            runtime.reportLoss(server, affected, StorageLoss.DAMAGED);
            runtime.reportLoss(server, server.disk().consumerGroupsOf(affected), StorageLoss.DAMAGED);
        }
    }

    // ---- operations that fail

    /** The next {@code count} syncs of the files that messages lie in report success, and do nothing. */
    public void loseMessageSyncs(SimServer server, int count) {
        server.disk().loseSyncs(count);
    }

    /** The next {@code count} syncs of such files of each RAFT group report success, and do nothing. */
    public void loseSyncs(SimServer server, WriteKind write, int count) {
        forEachStorage(server, storage -> storage.loseSyncs(now(), write, count));
        if (write == WriteKind.VOTE) {
            runtime.reportLoss(server, server.storedGroupNames(false), StorageLoss.VOTE);
        }
    }

    /** The next {@code count} such writes of each RAFT group fail. */
    public void failWrites(SimServer server, WriteKind write, int count) {
        forEachStorage(server, storage -> storage.failNext(write, count));
    }

    private static void forEachStorage(SimServer server, Consumer<RaftStorage> action) {
        server.fileBackedGroups().forEach(file -> action.accept(file.storage()));
    }

    /** Whether that server runs and has all that its groups have, as far as it knows, and none of its damage is still to be found. */
    public boolean isFullyRecovered(SimServer server) {
        return server.isRunning()
                && !server.isPaused()
                && server.fileBackedGroups().stream()
                        .allMatch(file -> file.storage().isIntact())
                && runtime.membersOf(server.index()).stream()
                        .allMatch(member -> member.view().isCurrent(now()));
    }

    // ---- speed

    /** µs until a server that starts has gone through the messages that it has no index of: a process that ends in good order writes one. */
    public long recoveryScanTime(SimServer server, Latency blockLatency) {
        long blocks = server.disk().bytesWithoutIndex() / READ_BLOCK_BYTES;
        return blocks
                * blockLatency.sample(
                        random.bits(RandomStream.DISK, SimCluster.NO_GROUP, server.index(), server.startCount()));
    }

    /** Whether that server's disk is slower than others. */
    public boolean isSlow(SimServer server) {
        return runtime.disk().isSlow(server.index());
    }

    /**
     * From now on each write and sync takes {@code factor} times as long, or, if there is one, a time of {@code latency}.
     *
     * @return ends that
     */
    public Runnable slowDown(SimServer server, double factor, @Nullable Latency latency) {
        return runtime.disk().slowDown(server.index(), factor, latency);
    }
}
