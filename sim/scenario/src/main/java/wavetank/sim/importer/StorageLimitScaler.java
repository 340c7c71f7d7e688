package wavetank.sim.importer;

import java.util.List;
import wavetank.core.api.stream.Storage;
import wavetank.sim.importer.CapturedCluster.Server;
import wavetank.sim.scenario.StreamSpec;

/**
 * Servers with as much free room as in reality, though their streams store less here: by it the meta leader chooses where replicas go
 * (NATS {@code selectPeerGroup}: the limit less what is reserved, or stored where that is more).
 */
final class StorageLimitScaler {
    /** Less is no matter. */
    private static final long MIN_ADJUSTMENT_BYTES = 1L << 30;

    private static final long ROUNDING_BYTES = 1L << 20;

    private final List<StreamSpec> streams;
    private final ImportNotes notes;

    StorageLimitScaler(List<StreamSpec> streams, ImportNotes notes) {
        this.streams = streams;
        this.notes = notes;
    }

    /** The server's limit in the scenario, bytes. */
    long maxFile(Server server) {
        long simulatedBytes = streams.stream()
                .filter(stream -> stream.config().storage() == Storage.FILE
                        && stream.placedOn().contains(server.name()))
                .flatMap(stream -> stream.messages().stream())
                .mapToLong(fill -> fill.count() * fill.sizeBytes())
                .sum();
        long reserved = server.usage().reserved();
        long missing = Math.max(reserved, server.usage().stored()) - Math.max(reserved, simulatedBytes);
        if (missing < MIN_ADJUSTMENT_BYTES || missing >= server.maxFile()) {
            return server.maxFile();
        }
        notes.add(
                "clusters",
                "max_file is less than in reality by what streams do not store here, so that as much is free",
                server.name());
        return Math.max(ROUNDING_BYTES, (server.maxFile() - missing) / ROUNDING_BYTES * ROUNDING_BYTES);
    }
}
