package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import wavetank.sim.importer.CapturedCluster.Server;
import wavetank.sim.model.topology.ServerConfig;

/**
 * Drops server options that existing streams violate. Such options were set after the streams were created, and would
 * prevent the scenario from creating the streams on the same servers.
 */
final class ViolatedOptionFilter {
    private static final String SECTION = "config";

    private final CapturedCluster captured;
    private final ImportNotes notes;

    ViolatedOptionFilter(CapturedCluster captured, ImportNotes notes) {
        this.captured = captured;
        this.notes = notes;
    }

    /** Returns the cluster without the violated options. */
    CapturedCluster apply() {
        boolean keepUniqueTag = captured.streams().stream().noneMatch(this::violatesUniqueTag);
        boolean keepMaxHaAssets = captured.servers().stream().noneMatch(ViolatedOptionFilter::exceedsMaxHaAssets);
        if (!keepUniqueTag) {
            notes.add(SECTION, "omitted unique_tag because some streams have two replicas in one zone");
        }
        if (!keepMaxHaAssets) {
            notes.add(SECTION, "omitted max_ha_assets because some servers exceed it");
        }
        List<Server> changed = new ArrayList<>();
        captured.servers()
                .forEach(server -> changed.add(
                        server.withConfig(withoutViolatedOptions(server.config(), keepUniqueTag, keepMaxHaAssets))));
        return new CapturedCluster(
                captured.time(),
                changed,
                captured.metaLeader(),
                captured.accounts(),
                captured.streams(),
                captured.latencies());
    }

    private static ServerConfig withoutViolatedOptions(
            ServerConfig config, boolean keepUniqueTag, boolean keepMaxHaAssets) {
        return new ServerConfig(
                config.sync(),
                config.pingIntervalMicros(),
                config.lameDuckDurationMicros(),
                config.lameDuckGracePeriodMicros(),
                keepMaxHaAssets ? config.maxHaAssets() : OptionalInt.empty(),
                keepUniqueTag ? config.uniqueTag() : Optional.empty(),
                config.metaCompact(),
                config.metaCompactSize());
    }

    /**
     * Returns whether the stream violates {@code unique_tag}: two replicas are in the same zone, or a replica's server
     * has no zone. A server's zone is its first tag with the {@code unique_tag} prefix.
     */
    private boolean violatesUniqueTag(CapturedCluster.Stream stream) {
        List<String> zones = new ArrayList<>();
        captured.servers().stream()
                .filter(server -> stream.servers().contains(server.name()))
                .forEach(server -> server.config().uniqueTag().ifPresent(prefix -> zones.add(zone(server, prefix))));
        return zones.size() > 1 && (zones.contains("") || new TreeSet<>(zones).size() < zones.size());
    }

    private static String zone(Server server, String prefix) {
        return server.tags().stream()
                .filter(tag -> tag.startsWith(prefix))
                .findFirst()
                .orElse("");
    }

    /**
     * Returns whether the server has more HA assets than its limit allows. One extra is tolerated, because the last
     * asset may have been created when the server was exactly at the limit.
     */
    private static boolean exceedsMaxHaAssets(Server server) {
        return server.usage().haAssets() - 1L > server.config().maxHaAssets().orElse(Integer.MAX_VALUE);
    }
}
