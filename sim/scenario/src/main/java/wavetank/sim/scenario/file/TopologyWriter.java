package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import wavetank.core.api.AccountLimits;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;
import wavetank.sim.scenario.yaml.YamlWriter;

/** Formats a scenario's servers and accounts as YAML, so that the scenario does not depend on configuration files. */
public final class TopologyWriter {
    private static final List<String> REPLACED_KEYS = List.of("servers", "cluster", "clusters", "accounts", "user");

    private static final Pattern PLAIN_SCALAR = Pattern.compile("[A-Za-z$][A-Za-z0-9_.$*>-]*");
    private static final Pattern YAML_KEYWORDS = Pattern.compile("(?i)null|true|false|yes|no|on|off|y|n");

    private TopologyWriter() {}

    /** Formats a scenario file that contains only the title, servers and accounts. */
    public static String format(Scenario scenario) {
        return "scenario: " + quote(scenario.title()) + "\n" + formatTopologyKeys(scenario);
    }

    /**
     * Returns the scenario file {@code text} in self-contained form. The servers and accounts are inlined if they come
     * from configuration files or if the caller has replaced them ({@code overridden}); otherwise the text is returned
     * unchanged.
     */
    public static String inlineTopology(String text, Scenario scenario, boolean overridden) {
        YamlNode root = YamlReader.read(scenario.file(), text).orElseThrow();
        if (!overridden && !root.find("servers").map(YamlNode::isMap).orElse(false)) {
            return text;
        }
        YamlNode generated =
                YamlReader.read(scenario.file(), formatTopologyKeys(scenario)).orElseThrow();
        Map<String, YamlNode> keys = new LinkedHashMap<>();
        generated.pairs().forEach(pair -> keys.put(pair.key().keyText(), pair.value()));
        return YamlWriter.write(root, REPLACED_KEYS, keys);
    }

    /**
     * Formats the {@code clusters} key, and the {@code accounts} and {@code user} keys if they differ from the
     * defaults.
     */
    static String formatTopologyKeys(Scenario scenario) {
        StringBuilder text = new StringBuilder("clusters:\n");
        for (Topology.Cluster cluster : scenario.topology().clusters()) {
            int count = cluster.servers().size();
            boolean isDefault = cluster.equals(Topology.cluster(cluster.name(), count));
            text.append("  - name: ").append(quote(cluster.name())).append("\n    servers:");
            text.append(isDefault ? " " + count + "\n" : "\n");
            if (!isDefault) {
                cluster.servers()
                        .forEach(s ->
                                text.append("      - ").append(formatServer(s)).append('\n'));
            }
        }
        if (!scenario.accounts().equals(List.of(AccountSpec.named(AccountSpec.APP)))) {
            text.append("accounts:\n");
            scenario.accounts()
                    .forEach(a -> text.append("  - ").append(formatAccount(a)).append('\n'));
        }
        if (!scenario.user().equals(AccountSpec.defaultUser(scenario.accounts()))) {
            text.append("user: ").append(quote(scenario.user())).append('\n');
        }
        return text.toString();
    }

    private static String formatServer(Topology.Server server) {
        List<String> parts = new ArrayList<>();
        parts.add("name: " + quote(server.name()));
        if (!server.tags().isEmpty()) {
            parts.add("tags: "
                    + flowList(server.tags().stream().map(TopologyWriter::quote).toList()));
        }
        parts.add("max_memory: " + SizeFormat.format(server.maxMemory()));
        parts.add("max_file: " + SizeFormat.format(server.maxFile()));
        add(parts, "port", server.ports().clients());
        add(parts, "http", server.ports().monitoring());
        if (!server.config().equals(ServerConfig.NONE)) {
            parts.add("config: " + formatConfig(server.config()));
        }
        return flowMap(parts);
    }

    static String formatConfig(ServerConfig config) {
        List<String> parts = new ArrayList<>();
        config.sync()
                .ifPresent(s -> parts.add("sync_interval: "
                        + (s.always() ? "always" : DurationFormat.formatCompact(s.intervalMicros()))));
        addDuration(parts, "ping_interval", config.pingIntervalMicros());
        addDuration(parts, "lame_duck_duration", config.lameDuckDurationMicros());
        addDuration(parts, "lame_duck_grace_period", config.lameDuckGracePeriodMicros());
        add(parts, "max_ha_assets", config.maxHaAssets());
        config.uniqueTag().ifPresent(tag -> parts.add("unique_tag: " + quote(tag)));
        config.metaCompact().ifPresent(n -> parts.add("meta_compact: " + n));
        config.metaCompactSize().ifPresent(n -> parts.add("meta_compact_size: " + SizeFormat.format(n)));
        return flowMap(parts);
    }

    private static String formatAccount(AccountSpec account) {
        List<String> users = account.users().stream()
                .map(u -> flowMap(List.of("user: " + quote(u.user()), "password: " + quote(u.password()))))
                .toList();
        List<String> parts = new ArrayList<>();
        parts.add("name: " + quote(account.name()));
        if (!account.users().equals(AccountSpec.named(account.name()).users())) {
            parts.add("users: " + flowList(users));
        }
        if (!account.jetStream()) {
            parts.add("jetstream: no");
        }
        AccountLimits limits = account.limits();
        if (!limits.equals(AccountLimits.UNLIMITED)) {
            parts.add("limits: " + formatLimits(limits));
        }
        return parts.size() == 1 ? quote(account.name()) : flowMap(parts);
    }

    private static String formatLimits(AccountLimits limits) {
        List<String> parts = new ArrayList<>();
        addSize(parts, "max_memory", limits.maxMemory());
        addSize(parts, "max_file", limits.maxStorage());
        add(parts, "max_streams", emptyIfUnlimited(limits.maxStreams()));
        add(parts, "max_consumers", emptyIfUnlimited(limits.maxConsumers()));
        add(parts, "max_ack_pending", emptyIfUnlimited(limits.maxAckPending()));
        addSize(parts, "memory_max_stream_bytes", limits.memoryMaxStreamBytes());
        addSize(parts, "disk_max_stream_bytes", limits.storageMaxStreamBytes());
        if (limits.maxBytesRequired()) {
            parts.add("max_bytes_required: yes");
        }
        return flowMap(parts);
    }

    private static OptionalInt emptyIfUnlimited(int count) {
        return count < 0 ? OptionalInt.empty() : OptionalInt.of(count);
    }

    private static void add(List<String> parts, String key, OptionalInt number) {
        number.ifPresent(n -> parts.add(key + ": " + n));
    }

    private static void addDuration(List<String> parts, String key, OptionalLong micros) {
        micros.ifPresent(m -> parts.add(key + ": " + DurationFormat.formatCompact(m)));
    }

    private static void addSize(List<String> parts, String key, long bytes) {
        if (bytes >= 0) {
            parts.add(key + ": " + SizeFormat.format(bytes));
        }
    }

    static String flowMap(List<String> parts) {
        return "{" + String.join(", ", parts) + "}";
    }

    static String flowList(List<String> items) {
        return "[" + String.join(", ", items) + "]";
    }

    /** Returns the string as a YAML scalar, in double quotes unless it is a plain word or subject. */
    static String quote(String text) {
        if (PLAIN_SCALAR.matcher(text).matches() && !YAML_KEYWORDS.matcher(text).matches()) {
            return text;
        }
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                quoted.append('\\').append((char) c);
            } else if (c < ' ' || c > '~') {
                quoted.append(String.format(Locale.ROOT, c > 0xFFFF ? "\\U%08X" : "\\u%04X", c));
            } else {
                quoted.append((char) c);
            }
        });
        return quoted.append('"').toString();
    }
}
