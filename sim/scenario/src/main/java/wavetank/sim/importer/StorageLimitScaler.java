package wavetank.sim.importer;

import java.util.List;
import wavetank.core.api.stream.Storage;
import wavetank.sim.importer.CapturedCluster.Server;
import wavetank.sim.model.StreamSpec;

/**
 * Lowers storage limits so that each simulated server has as much free space as the real one, although the simulated
 * streams hold less data. This matters because the meta leader places replicas by free space: the limit minus the
 * larger of reserved and stored bytes (NATS {@code selectPeerGroup}).
 */
final class StorageLimitScaler {
    /** A limit is left unchanged if it would be lowered by less than this. */
    private static final long MIN_ADJUSTMENT_BYTES = 1L << 30;

    private static final long ROUNDING_BYTES = 1L << 20;

    private final List<StreamSpec> streams;
    private final ImportNotes notes;

    StorageLimitScaler(List<StreamSpec> streams, ImportNotes notes) {
        this.streams = streams;
        this.notes = notes;
    }

    /** Returns the server's file storage limit in the scenario, in bytes. */
    long maxFile(Server server) {
        long simulatedBytes = streams.stream()
                .filter(stream -> stream.config().storage() == Storage.FILE
                        && stream.placedOn().contains(server.name()))
                .flatMap(stream -> stream.messages().stream())
                .mapToLong(preload -> preload.count() * preload.sizeBytes())
                .sum();
        long reserved = server.usage().reserved();
        long unsimulatedBytes = Math.max(reserved, server.usage().stored()) - Math.max(reserved, simulatedBytes);
        if (unsimulatedBytes < MIN_ADJUSTMENT_BYTES || unsimulatedBytes >= server.maxFile()) {
            return server.maxFile();
        }
        notes.add(
                "clusters",
                "servers whose max_file was reduced by the bytes that are not simulated, to preserve their free space",
                server.name());
        return Math.max(ROUNDING_BYTES, (server.maxFile() - unsimulatedBytes) / ROUNDING_BYTES * ROUNDING_BYTES);
    }
}
