package wavetank.sim.scenario.conf;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerConfig.Sync;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.conf.ConfSection.SectionValues;
import wavetank.sim.scenario.conf.ConfValue.Block;
import wavetank.sim.scenario.conf.ConfValue.BooleanValue;
import wavetank.sim.scenario.conf.ConfValue.ListValue;
import wavetank.sim.scenario.conf.ConfValue.StringValue;
import wavetank.sim.scenario.phrase.NameParser;

/**
 * Extracts the simulated settings from one server's configuration and rejects what nats-server would reject (NATS
 * {@code opts.go}, {@code validateOptions}).
 */
final class ServerConfReader {
    /** The minimum that NATS allows for {@code lame_duck_duration}. */
    private static final long MIN_LAME_DUCK_DURATION = 30 * Micros.SECOND;

    private final ConfWarnings warnings;

    private ServerConfReader(ConfWarnings warnings) {
        this.warnings = warnings;
    }

    static ServerFile read(Block file, ConfWarnings warnings) {
        return new ServerConfReader(warnings).readServer(file);
    }

    private ServerFile readServer(Block file) {
        SectionValues topLevel = ConfSchema.TOP_LEVEL.read(file, warnings);
        String name = topLevel.string("server_name")
                .orElseThrow(() -> file.location().error("missing 'server_name', which a JetStream cluster requires"));
        SectionValues cluster = readSection(topLevel, "cluster", ConfSchema.CLUSTER);
        SectionValues gateway = readSection(topLevel, "gateway", ConfSchema.GATEWAY);
        SectionValues jetStream = readJetStream(topLevel);
        Topology.Server server = new Topology.Server(
                validateName("server", name, topLevel.location("server_name")),
                topLevel.strings("server_tags"),
                readLimit(jetStream, "max_mem", Topology.DEFAULT_MAX_MEMORY),
                readLimit(jetStream, "max_file", Topology.DEFAULT_MAX_FILE),
                readConfig(topLevel, jetStream),
                new Topology.Ports(port(topLevel, "listen", "port"), port(topLevel, "http", "http_port")));
        return new ServerFile(
                topLevel.location("server_name"),
                server,
                jetStream.bool("enabled").orElse(topLevel.find("jetstream").isPresent()),
                clusterName(topLevel, cluster, gateway),
                readRoutes(cluster),
                readGateways(gateway),
                new AccountReader(warnings).read(topLevel));
    }

    /** Reads a nested block. A missing block is treated as empty. */
    private SectionValues readSection(SectionValues outer, String key, ConfSection section) {
        return section.read(outer.block(key).orElse(new Block(outer.location(), Map.of())), warnings);
    }

    private static String validateName(String kind, String name, ConfLocation location) {
        if (name.contains(" ")) {
            throw location.error("invalid " + kind + " name '" + name + "': must not contain spaces");
        }
        try {
            return NameParser.validateServerName(kind, name);
        } catch (SyntaxException e) {
            throw location.error(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> clusterName(SectionValues topLevel, SectionValues cluster, SectionValues gateway) {
        Optional<String> name = cluster.string("name");
        Optional<String> gatewayName = gateway.string("name");
        if (name.isPresent() && gatewayName.isPresent() && !name.equals(gatewayName)) {
            throw gateway.location("name")
                    .error("the gateway name '" + gatewayName.get() + "' must match the cluster name '" + name.get()
                            + "'");
        }
        boolean isClustered = topLevel.find("cluster").isPresent();
        if (isClustered && name.isEmpty() && gatewayName.isEmpty()) {
            throw cluster.location().error("the cluster has no 'name', which JetStream requires");
        }
        if (isClustered
                && cluster.find("port").isEmpty()
                && cluster.find("listen").isEmpty()) {
            warnings.add(
                    cluster.location(), "the cluster has no 'listen' or 'port'; a real server would run standalone");
        }
        ConfLocation location = name.isPresent() ? cluster.location("name") : gateway.location("name");
        return name.or(() -> gatewayName).map(text -> validateName("cluster", text, location));
    }

    private static ServerFile.Routes readRoutes(SectionValues cluster) {
        int count = cluster.find("routes")
                .map(value -> Math.toIntExact(((ListValue) value)
                        .values().stream()
                                .map(ServerConfReader::routeUrl)
                                .distinct()
                                .count()))
                .orElse(0);
        return new ServerFile.Routes(cluster.location("routes"), count);
    }

    private static String routeUrl(ConfValue value) {
        ConfType.URL.checkValue("routes", value);
        return ((StringValue) value).text().strip();
    }

    private List<ServerFile.Gateway> readGateways(SectionValues gateway) {
        List<ServerFile.Gateway> gateways = new ArrayList<>();
        List<ConfValue> values =
                gateway.find("gateways").map(v -> ((ListValue) v).values()).orElse(List.of());
        for (ConfValue value : values) {
            ConfType.BLOCK.checkValue("gateways", value);
            SectionValues remote = ConfSchema.REMOTE_GATEWAY.read((Block) value, warnings);
            String name =
                    remote.string("name").orElseThrow(() -> value.location().error("this gateway has no 'name'"));
            if (remote.find("url").isEmpty() && remote.find("urls").isEmpty()) {
                throw value.location().error("the gateway '" + name + "' has no 'url'");
            }
            remote.find("urls")
                    .ifPresent(
                            urls -> ((ListValue) urls).values().forEach(url -> ConfType.URL.checkValue("urls", url)));
            gateways.add(new ServerFile.Gateway(value.location(), name));
        }
        return gateways;
    }

    private static OptionalInt port(SectionValues topLevel, String addressKey, String portKey) {
        int port = topLevel.find(portKey)
                .or(() -> topLevel.find(addressKey))
                .map(ConfType::port)
                .orElse(-1);
        return port > 0 && port <= 65_535 ? OptionalInt.of(port) : OptionalInt.empty();
    }

    // JetStream

    /** Reads {@code jetstream: enabled} or a {@code jetstream} block, which also enables JetStream. */
    private SectionValues readJetStream(SectionValues topLevel) {
        Optional<ConfValue> value = topLevel.find("jetstream");
        if (value.isPresent() && !(value.get() instanceof Block)) {
            return new SectionValues(
                    topLevel.location("jetstream"),
                    Map.of("enabled", new BooleanValue(value.get().location(), isEnabled(value.get()))));
        }
        return readSection(topLevel, "jetstream", ConfSchema.JETSTREAM);
    }

    /** Parses a boolean or one of the words {@code enabled}, {@code enable}, {@code disabled} and {@code disable}. */
    static boolean isEnabled(ConfValue value) {
        if (value instanceof BooleanValue flag) {
            return flag.value();
        }
        return switch (value instanceof StringValue text ? text.text().toLowerCase(Locale.ROOT) : "") {
            case "enabled", "enable" -> true;
            case "disabled", "disable" -> false;
            default ->
                throw value.location()
                        .error("'jetstream' must be enabled, disabled or a block { }, but is " + value.describe());
        };
    }

    private long readLimit(SectionValues jetStream, String key, long defaultValue) {
        Optional<Long> bytes = jetStream.bytes(key).filter(b -> b >= 0);
        if (bytes.isEmpty()) {
            warnings.add(
                    jetStream.location(),
                    "'" + key + "' is not set; assuming " + SizeFormat.formatRounded(defaultValue)
                            + " (a real server uses 75% of what the machine has)");
        }
        return bytes.orElse(defaultValue);
    }

    private ServerConfig readConfig(SectionValues topLevel, SectionValues jetStream) {
        SectionValues limits = readSection(jetStream, "limits", ConfSchema.LIMITS);
        ServerConfig config = new ServerConfig(
                jetStream.find("sync_interval").map(ServerConfReader::readSync),
                toOptionalLong(topLevel.micros("ping_interval").filter(micros -> micros > 0)),
                toOptionalLong(topLevel.micros("lame_duck_duration")),
                toOptionalLong(topLevel.micros("lame_duck_grace_period")),
                limits.integer("max_ha_assets")
                        .map(n -> OptionalInt.of((int) Math.min(Math.max(n, 0), Integer.MAX_VALUE)))
                        .orElse(OptionalInt.empty()),
                jetStream
                        .string("unique_tag")
                        .map(tag -> tag.strip().toLowerCase(Locale.ROOT))
                        .filter(tag -> !tag.isEmpty()),
                toOptionalLong(jetStream.integer("meta_compact")),
                toOptionalLong(jetStream.bytes("meta_compact_size")));
        if (config.lameDuckDurationMicros().orElse(MIN_LAME_DUCK_DURATION) < MIN_LAME_DUCK_DURATION) {
            throw topLevel.location("lame_duck_duration").error("'lame_duck_duration' must be at least 30s");
        }
        config.validate().ifPresent(problem -> {
            boolean hasGracePeriod = topLevel.find("lame_duck_grace_period").isPresent();
            throw topLevel.location(hasGracePeriod ? "lame_duck_grace_period" : "lame_duck_duration")
                    .error(problem);
        });
        return config;
    }

    private static Sync readSync(ConfValue value) {
        if (value instanceof StringValue text
                && text.text().toLowerCase(Locale.ROOT).equals("always")) {
            return Sync.ALWAYS;
        }
        ConfType.DURATION.checkValue("sync_interval", value);
        long micros = ConfType.micros(value);
        if (micros < Micros.MILLISECOND) {
            throw value.location().error("'sync_interval' must be at least 1ms, or \"always\"");
        }
        return new Sync(false, micros);
    }

    private static OptionalLong toOptionalLong(Optional<Long> value) {
        return value.isPresent() ? OptionalLong.of(value.get()) : OptionalLong.empty();
    }
}
