package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import wavetank.core.kernel.Micros;
import wavetank.sim.importer.CapturedCluster.ConfigOrigin;
import wavetank.sim.importer.CapturedCluster.Server;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioBuilder;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.phrase.TopologySpecParser;

/** Converts a captured cluster into a scenario. */
final class ScenarioConverter {
    private static final String NEWER_PROFILE_VERSION = "2.14";

    /** The server's default options. */
    private static final ServerConfig DEFAULT_CONFIG = new ServerConfig(
            Optional.of(new ServerConfig.Sync(false, 2 * Micros.MINUTE)),
            OptionalLong.of(2 * Micros.MINUTE),
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());

    private static final Map<ConfigOrigin, String> ORIGIN_NOTES = new EnumMap<>(Map.of(
            ConfigOrigin.PEERS, "servers that did not respond; tags, limits and options were copied from their peers",
            ConfigOrigin.GUESSED_PEERS,
                    "servers that did not respond; cluster guessed, options copied from their peers",
            ConfigOrigin.DEFAULTS, "servers with default options because the capture has no server information"));

    private static final String CLUSTERS = "clusters";

    private final CapturedCluster captured;
    private final ImportNotes notes;

    ScenarioConverter(CapturedCluster captured, ImportNotes notes) {
        this.captured = captured;
        this.notes = notes;
    }

    Scenario convert(String title) {
        noteEstimatedServers();
        ServerConfig common = commonConfig();
        List<StreamSpec> streams = new StreamConverter(captured, notes).streams();
        ScenarioBuilder builder = Scenario.builder(title, topology(common, new StorageLimitScaler(streams, notes)));
        TopologySpecParser.checkSize(builder.topology()).ifPresent(problem -> {
            throw new CaptureException(problem);
        });
        builder.profile(profile());
        builder.metaLeader(captured.metaLeader().filter(leader -> captured.servers().stream()
                .anyMatch(server -> server.name().equals(leader))));
        builder.accounts(
                captured.accounts().isEmpty()
                        ? builder.accounts()
                        : captured.accounts().stream()
                                .map(account -> account(account))
                                .toList());
        builder.user(AccountSpec.defaultUser(builder.accounts()));
        builder.config(common.difference(DEFAULT_CONFIG));
        builder.network(new NetworkConverter(captured, notes).network());
        builder.streams(streams);
        builder.workloads(new WorkloadConverter(captured, streams, notes).workloads());
        return builder.build();
    }

    private static AccountSpec account(CapturedCluster.Account account) {
        AccountSpec defaults = AccountSpec.named(account.name());
        return new AccountSpec(defaults.name(), defaults.users(), true, account.limits());
    }

    // ---- servers

    private void noteEstimatedServers() {
        for (Server server : captured.servers()) {
            String note = ORIGIN_NOTES.get(server.origin());
            if (note != null) {
                notes.add(CLUSTERS, note, server.name());
            }
        }
    }

    private Topology topology(ServerConfig common, StorageLimitScaler scaler) {
        LinkedHashMap<String, List<Topology.Server>> clusters = new LinkedHashMap<>();
        captured.clusters().forEach(name -> clusters.put(name, new ArrayList<>()));
        for (Server server : captured.servers()) {
            clusters.computeIfAbsent(server.cluster(), name -> new ArrayList<>())
                    .add(new Topology.Server(
                            server.name(),
                            server.tags(),
                            server.maxMemory(),
                            scaler.maxFile(server),
                            server.config().difference(common),
                            Topology.Ports.NONE));
        }
        return new Topology(clusters.entrySet().stream()
                .map(cluster -> new Topology.Cluster(cluster.getKey(), cluster.getValue()))
                .toList());
    }

    /** Returns the most common server configuration. */
    private ServerConfig commonConfig() {
        LinkedHashMap<ServerConfig, Integer> counts = new LinkedHashMap<>();
        captured.servers().forEach(server -> counts.merge(server.config(), 1, Integer::sum));
        return counts.entrySet().stream()
                .reduce((best, other) -> other.getValue() > best.getValue() ? other : best)
                .map(Map.Entry::getKey)
                .orElse(ServerConfig.NONE);
    }

    private ServerProfile profile() {
        SortedSet<String> versions = new TreeSet<>();
        captured.servers().stream()
                .filter(server -> !server.version().isEmpty())
                .forEach(server -> versions.add(server.version()));
        boolean isOlder = !versions.isEmpty()
                && versions.stream()
                        .allMatch(version -> NaturalOrder.COMPARATOR.compare(version, NEWER_PROFILE_VERSION) < 0);
        ServerProfile profile = isOlder ? ServerProfile.V2_12_1 : ServerProfile.V2_14_5;
        versions.remove(profile.keyword());
        versions.forEach(version ->
                notes.add("server", "simulated as " + profile.keyword() + ", but the captured servers run", version));
        return profile;
    }
}
