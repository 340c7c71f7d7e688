package wavetank.sim.harness.fault;

import java.util.List;
import java.util.Optional;
import wavetank.core.raft.storage.FileCorruption;
import wavetank.core.raft.storage.WriteKind;
import wavetank.sim.cluster.DiskController;
import wavetank.sim.cluster.MetaGroupFaults;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterSpecFactory;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.net.Latency;

/** Injects disk faults: file corruption, I/O errors, lost fsyncs and slow disks. */
final class DiskFaultInjector {

    private final DiskController disks;
    private final Latency readLatency;

    /**
     * Creates an injector.
     *
     * @param readLatency time to read 64 KiB
     */
    DiskFaultInjector(DiskController disks, Latency readLatency) {
        this.disks = disks;
        this.readLatency = readLatency;
    }

    /**
     * Returns the time in µs that a starting server needs to scan the stored data that its index files do not cover.
     */
    long recoveryReadMicros(SimServer server) {
        return disks.recoveryScanTime(server, readLatency);
    }

    /** Returns whether the action is a disk fault that can be simulated for its kind of file. */
    static boolean supports(Action action) {
        if (action instanceof Action.IoError error) {
            return supportsIoError(error.file(), error.operation());
        }
        if (action instanceof Action.LoseFsync lost) {
            return supportsIoError(lost.file(), DiskOperation.SYNC);
        }
        if (action instanceof Action.MisdirectWrites || action instanceof Action.StaleChunks) {
            return ((Action.DiskFault) action).file().isAppendOnly();
        }
        return action instanceof Action.DiskFault || action instanceof Action.SlowDisk;
    }

    /**
     * Returns whether an I/O error can be simulated for this kind of file and operation. A read error is simulated only
     * for Raft logs: the first record is unreadable at the next start, so the whole log is lost.
     */
    private static boolean supportsIoError(FileKind file, DiskOperation operation) {
        return switch (operation) {
            case READ -> file == FileKind.RAFT_LOG;
            case WRITE -> file == FileKind.RAFT_LOG || file == FileKind.VOTE_FILE || file == FileKind.RAFT_SNAPSHOT;
            case SYNC -> file.isAppendOnly() || file == FileKind.VOTE_FILE;
        };
    }

    /**
     * Injects the fault on each server and returns the action that undoes it, or empty if it is irreversible. A Raft
     * node whose write failed stays closed until its server restarts.
     */
    Optional<Runnable> apply(Action action, List<SimServer> servers) {
        if (action instanceof Action.SlowDisk slow) {
            List<Runnable> undoActions = servers.stream()
                    .map(s -> disks.slowDown(
                            s,
                            slow.factor(),
                            slow.latency()
                                    .map(ClusterSpecFactory::toLatencyTable)
                                    .orElse(null)))
                    .toList();
            return Optional.of(() -> undoActions.forEach(Runnable::run));
        }
        servers.forEach(s -> apply((Action.DiskFault) action, s));
        return action instanceof Action.IoError error && error.operation() == DiskOperation.WRITE
                ? Optional.of(() -> servers.forEach(s -> disks.failWrites(s, toWriteKind(error.file()), 0)))
                : Optional.empty();
    }

    private void apply(Action.DiskFault action, SimServer server) {
        if (action instanceof Action.LoseFsync lost) {
            loseSyncs(server, lost.file(), lost.count());
        } else if (action instanceof Action.IoError error) {
            injectIoError(server, error);
        } else {
            corrupt(server, action.file(), toCorruption(action));
        }
    }

    private static FileCorruption toCorruption(Action.DiskFault action) {
        if (action instanceof Action.FlipBits flip) {
            long record =
                    switch (flip.region()) {
                        case RANDOM -> 0;
                        case HEAD -> 1;
                        case TAIL -> -1;
                        case RECORD -> flip.record().orElseThrow();
                    };
            return new FileCorruption.BitFlips(flip.bits(), record);
        }
        if (action instanceof Action.Truncate truncate) {
            return new FileCorruption.Truncation(truncate.bytes().orElse(0));
        }
        if (action instanceof Action.StaleChunks stale) {
            return new FileCorruption.StaleChunks(stale.chunkBytes(), stale.probability());
        }
        if (action instanceof Action.MisdirectWrites misdirect) {
            return new FileCorruption.MisdirectedWrites(misdirect.writes());
        }
        assert action instanceof Action.TearTail : action;
        return new FileCorruption.TornTail();
    }

    private void corrupt(SimServer server, FileKind file, FileCorruption corruption) {
        switch (file) {
            case MESSAGE_BLOCKS -> disks.corruptMessages(server, corruption);
            case RAFT_LOG -> disks.corruptLogs(server, corruption);
            case VOTE_FILE -> disks.corruptTermAndVoteFiles(server, corruption);
            case RAFT_SNAPSHOT -> disks.corruptSnapshots(server, group -> !group.equals(MetaGroupFaults.META));
            case META_SNAPSHOT -> disks.corruptSnapshots(server, group -> group.equals(MetaGroupFaults.META));
            case PEERS_FILE -> disks.corruptPeerFiles(server, corruption);
            case CONSUMER_STATE -> disks.corruptConsumers(server, corruption);
            case STREAM_META -> disks.corruptStreamMetadata(server);
            case STREAM_INDEX -> disks.corruptIndexes(server);
        }
    }

    private void injectIoError(SimServer server, Action.IoError error) {
        switch (error.operation()) {
            case READ -> disks.corruptLogs(server, new FileCorruption.BitFlips(1, 1));
            case WRITE -> disks.failWrites(server, toWriteKind(error.file()), error.count());
            case SYNC -> loseSyncs(server, error.file(), error.count());
        }
    }

    private void loseSyncs(SimServer server, FileKind file, int count) {
        if (file == FileKind.MESSAGE_BLOCKS) {
            disks.loseMessageSyncs(server, count);
        } else {
            disks.loseSyncs(server, toWriteKind(file), count);
        }
    }

    private static WriteKind toWriteKind(FileKind file) {
        return switch (file) {
            case RAFT_LOG -> WriteKind.LOG;
            case VOTE_FILE -> WriteKind.VOTE;
            case RAFT_SNAPSHOT -> WriteKind.SNAPSHOT;
            default -> throw new AssertionError(file);
        };
    }
}
