package wavetank.sim.model.writer;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import wavetank.core.api.AccountLimits;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.DiskSpec;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.Topology;

/** Formats the servers, accounts, network and disks of a scenario. */
final class TopologyWriter {
    private TopologyWriter() {}

    /**
     * Formats the {@code servers} or {@code clusters} key, and the {@code accounts} and {@code user} keys if they differ
     * from the defaults.
     */
    static String formatServersAndAccounts(Scenario scenario) {
        StringBuilder text = new StringBuilder(formatServers(scenario.topology()));
        if (!scenario.accounts().equals(List.of(AccountSpec.named(AccountSpec.APP)))) {
            text.append("accounts:\n");
            scenario.accounts().forEach(account -> text.append("  - " + formatAccount(account) + "\n"));
        }
        return text
                + new YamlMap()
                        .string("user", scenario.user(), AccountSpec.defaultUser(scenario.accounts()))
                        .block("");
    }

    private static String formatServers(Topology topology) {
        if (topology.equals(Topology.ofServers(topology.servers().size()))) {
            return "servers: " + topology.servers().size() + "\n";
        }
        StringBuilder text = new StringBuilder("clusters:\n");
        for (Topology.Cluster cluster : topology.clusters()) {
            int count = cluster.servers().size();
            text.append("  - name: " + YamlText.string(cluster.name()) + "\n    servers:");
            if (cluster.equals(Topology.cluster(cluster.name(), count))) {
                text.append(" " + count + "\n");
            } else {
                text.append('\n');
                cluster.servers().forEach(server -> text.append("      - " + formatServer(server) + "\n"));
            }
        }
        return text.toString();
    }

    private static String formatServer(Topology.Server server) {
        return new YamlMap()
                .string("name", server.name())
                .strings("tags", server.tags())
                .size("max_memory", server.maxMemory(), Topology.DEFAULT_MAX_MEMORY)
                .size("max_file", server.maxFile(), Topology.DEFAULT_MAX_FILE)
                .integer("port", server.ports().clients())
                .integer("http", server.ports().monitoring())
                .putAll(config(server.config()))
                .flow("name");
    }

    /** Returns a map with the {@code config} key, or an empty map if no option is set. */
    static YamlMap config(ServerConfig config) {
        YamlMap options = new YamlMap()
                .optional(
                        "sync_interval",
                        config.sync(),
                        sync -> sync.always() ? "always" : DurationFormat.formatCompact(sync.intervalMicros()))
                .duration("ping_interval", config.pingIntervalMicros())
                .duration("lame_duck_duration", config.lameDuckDurationMicros())
                .duration("lame_duck_grace_period", config.lameDuckGracePeriodMicros())
                .integer("max_ha_assets", config.maxHaAssets())
                .string("unique_tag", config.uniqueTag())
                .integer("meta_compact", config.metaCompact())
                .optional("meta_compact_size", config.metaCompactSize(), SizeFormat::format);
        return options.isEmpty() ? options : new YamlMap().map("config", options);
    }

    private static String formatAccount(AccountSpec account) {
        YamlMap map = new YamlMap().string("name", account.name());
        if (account.name().equals(AccountSpec.SYSTEM)
                || !account.users().equals(AccountSpec.named(account.name()).users())) {
            map.yaml("users", YamlText.list(account.users(), TopologyWriter::formatUser));
        }
        if (!account.jetStream()) {
            map.yaml("jetstream", "no");
        }
        if (!account.limits().equals(AccountLimits.UNLIMITED)) {
            map.map("limits", limits(account.limits()));
        }
        return map.flow("name");
    }

    private static String formatUser(AccountSpec.User user) {
        return new YamlMap()
                .string("user", user.user())
                .string("password", user.password())
                .flow();
    }

    /** Formats the limits. Every negative value means unlimited. */
    private static YamlMap limits(AccountLimits limits) {
        return new YamlMap()
                .size("max_memory", Math.max(-1, limits.maxMemory()), -1)
                .size("max_file", Math.max(-1, limits.maxStorage()), -1)
                .integer("max_streams", Math.max(-1, limits.maxStreams()), -1)
                .integer("max_consumers", Math.max(-1, limits.maxConsumers()), -1)
                .integer("max_ack_pending", Math.max(-1, limits.maxAckPending()), -1)
                .size("memory_max_stream_bytes", Math.max(-1, limits.memoryMaxStreamBytes()), -1)
                .size("disk_max_stream_bytes", Math.max(-1, limits.storageMaxStreamBytes()), -1)
                .flag("max_bytes_required", limits.maxBytesRequired());
    }

    static String formatNetwork(NetworkSpec network) {
        YamlMap map = new YamlMap().keyword("transport", network.transport(), NetworkSpec.Transport.TCP);
        putRule(map, "route", network.route(), NetworkSpec.DEFAULT_ROUTE);
        putRule(map, "gateway", network.gateway(), NetworkSpec.DEFAULT_GATEWAY);
        putRule(map, "client", network.client(), NetworkSpec.DEFAULT_CLIENT);
        Map<List<String>, LinkRule> links = new LinkedHashMap<>();
        for (NetworkSpec.PairRule pair : network.pairs()) {
            links.merge(List.of(pair.from(), pair.to()), pair.rule(), (earlier, later) -> later.withDefaults(earlier));
        }
        Set<List<String>> written = new LinkedHashSet<>();
        links.forEach((link, rule) -> {
            List<String> reverse = List.of(link.get(1), link.get(0));
            boolean isSymmetric = rule.equals(links.get(reverse));
            if (!isSymmetric || !written.contains(reverse)) {
                putRule(map, String.join(isSymmetric ? " <-> " : " -> ", link), rule, LinkRule.EMPTY);
                written.add(link);
            }
        });
        return map.isEmpty() ? "" : "network:\n" + map.block("  ");
    }

    private static void putRule(YamlMap network, String key, LinkRule rule, LinkRule defaults) {
        YamlMap map = new YamlMap()
                .optional(
                        "latency",
                        rule.latency().filter(unused -> !rule.latency().equals(defaults.latency())),
                        YamlText::latency)
                .decimal("loss", rule.loss())
                .decimal("duplicate", rule.duplicate())
                .decimal("reorder", rule.reorder())
                .optional("bandwidth", rule.bandwidth(), SizeFormat::formatBandwidth)
                .integer("capacity", rule.capacity());
        if (!map.isEmpty()) {
            network.map(key, map);
        }
    }

    static String formatDisk(DiskSpec disk) {
        YamlMap map = new YamlMap();
        putLatency(map, "write", disk.write(), DiskSpec.DEFAULT.write());
        putLatency(map, "fsync", disk.fsync(), DiskSpec.DEFAULT.fsync());
        putLatency(map, "read", disk.read(), DiskSpec.DEFAULT.read());
        map.keyword("budget", disk.budget(), DiskSpec.DEFAULT.budget());
        return map.isEmpty() ? "" : new YamlMap().map("disk", map).block("");
    }

    private static void putLatency(YamlMap map, String key, LatencySpec latency, LatencySpec defaultLatency) {
        if (!latency.equals(defaultLatency)) {
            map.yaml(key, YamlText.latency(latency));
        }
    }
}
