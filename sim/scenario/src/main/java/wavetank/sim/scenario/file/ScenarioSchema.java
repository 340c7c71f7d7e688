package wavetank.sim.scenario.file;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import wavetank.sim.model.AllowedAnomaly;
import wavetank.sim.model.CheckSettings;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.NatsCommandLine;
import wavetank.sim.model.NemesisSpec;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioBuilder;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.SettleSpec;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.model.topology.DiskSpec;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.model.topology.TimingProfile;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.phrase.SeedRangeParser;
import wavetank.sim.scenario.phrase.TopologySpecParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParseContext;
import wavetank.sim.scenario.yaml.ParsedFields;

/** The top-level keys of a scenario file, in their conventional order. */
final class ScenarioSchema {
    private static final Key<String> TITLE = Key.required("scenario", NodeParsers.text(), "One-line title.");
    private static final Key<String> ABOUT = Key.optional("about", NodeParsers.text(), "Free-form description.");
    private static final Key<String> VERSION = Key.optional(
            "version", NodeParsers.parsed(ScenarioSchema::version, "1"), "Version of the file format. Default: 1.");
    private static final Key<ServerProfile> SERVER = Key.optional(
            "server",
            CommonParsers.PROFILE,
            "The nats-server version to simulate, or textbook for Raft as in the paper. Default: 2.14.5.");
    private static final Key<TimingProfile> TIMING = Key.optional(
            "timing",
            NodeParsers.choice("timing", TimingProfile.class),
            "Raft timeouts of a production server or of the nats-server test suite. Default: production.");
    private static final Key<Seeds> SEED = Key.optional(
            "seed",
            NodeParsers.map(
                    NodeParsers.oneOrMore(NodeParsers.parsed(SeedRangeParser::parse, "42", "1..100")), Seeds::new),
            "Random seeds; the scenario runs once per seed. Default: 1.");
    private static final Key<Instant> EPOCH = Key.optional(
            "epoch",
            CommonParsers.TIME,
            "Wall-clock time at which the simulation starts. Default: 2026-01-01T00:00:00Z.");
    private static final Key<ZoneId> ZONE = Key.optional(
            "zone",
            NodeParsers.parsed(ScenarioSchema::zone, "UTC", "Europe/Vienna"),
            "Time zone of reports. Default: UTC.");
    static final Key<TopologyParser.ServerList> SERVERS = Key.optional(
            "servers",
            TopologyParser.SERVERS_OR_FILES,
            "The servers of a single cluster: a count, a list, or their configuration files.");
    private static final Key<String> CLUSTER =
            Key.optional("cluster", TopologyParser.CLUSTER_NAME, "Name of the single cluster. Default: C1.");
    private static final Key<List<Topology.Cluster>> CLUSTERS =
            Key.optional("clusters", TopologyParser.CLUSTERS, "The clusters of a supercluster, instead of 'servers'.");
    private static final Key<String> META_LEADER = Key.optional(
            "meta leader",
            CommonParsers.nameReference(NameKind.SERVER),
            "Server that leads the meta group at time zero.");
    static final Key<List<AccountSpec>> ACCOUNTS =
            Key.optional("accounts", AccountParser.ACCOUNTS, "Accounts. APP and $SYS always exist.");
    private static final Key<String> USER = Key.optional(
            "user",
            NodeParsers.text("app"),
            "User for commands that specify none. Default: the first user of the first JetStream account.");
    private static final Key<ServerConfig> CONFIG =
            Key.optional("config", NodeParsers.lazy(() -> ServerConfigParser.CONFIG), "Options for all servers.");
    private static final Key<NetworkSpec> NETWORK = Key.optional(
            "network", NodeParsers.lazy(() -> NetworkSpecParser.NETWORK), "Network latency, loss and bandwidth.");
    private static final Key<DiskSpec> DISK = Key.optional(
            "disk", NodeParsers.lazy(() -> NetworkSpecParser.DISK), "Disk latencies and the limit on disk faults.");
    private static final Key<List<StreamSpec>> STREAMS = Key.optional(
            "streams", NodeParsers.lazy(() -> StreamSpecParser.STREAMS), "Streams that are created before time zero.");
    private static final Key<List<WorkloadSpec>> WORKLOAD =
            Key.optional("workload", NodeParsers.lazy(() -> WorkloadParser.WORKLOADS), "Client load.");
    static final Key<List<TimelineEntry>> TIMELINE =
            Key.optional("timeline", NodeParsers.lazy(() -> TimelineParser.TIMELINE), "Actions to perform, in order.");
    private static final Key<List<TimelineEntry>> FAULTS = Key.optional(
            "faults",
            NodeParsers.lazy(() -> TimelineParser.FAULTS),
            "Faults at fixed times, independent of the timeline.");
    private static final Key<NemesisSpec> NEMESIS =
            Key.optional("nemesis", NodeParsers.lazy(() -> VerificationParser.NEMESIS), "Random faults.");
    private static final Key<Long> RUN_FOR = Key.optional(
            "run for",
            CommonParsers.DURATION,
            "Length of the run from time zero. Default: until 30s after the last timeline entry.");
    private static final Key<SettleSpec> SETTLE = Key.optional(
            "settle",
            NodeParsers.lazy(() -> VerificationParser.SETTLE),
            "Whether to revert faults and check recovery at the end. Default: yes.");
    private static final Key<CheckSettings> CHECKS = Key.optional(
            "checks", NodeParsers.lazy(() -> VerificationParser.CHECKS), "Settings of the invariant checker.");
    private static final Key<List<AllowedAnomaly>> ALLOW = Key.optional(
            "allow",
            NodeParsers.lazy(() -> VerificationParser.ALLOW),
            "Invariants whose anomalies do not fail the run.");
    private static final Key<List<DeclaredExpectation>> EXPECT = Key.optional(
            "expect",
            NodeParsers.lazy(() -> VerificationParser.EXPECT),
            "Expectations evaluated at the end of the run.");
    private static final Key<List<NatsCommandLine>> SHOW = Key.optional(
            "show",
            NodeParsers.oneOrMore(CommonParsers.COMMAND),
            "Commands whose output is printed at the end of 'run for'.");

    static final MapParser<Scenario> SCENARIO = MapParser.of(
                    ScenarioSchema::scenario,
                    TITLE,
                    ABOUT,
                    VERSION,
                    SERVER,
                    TIMING,
                    SEED,
                    EPOCH,
                    ZONE,
                    SERVERS,
                    CLUSTER,
                    CLUSTERS,
                    META_LEADER,
                    ACCOUNTS,
                    USER,
                    CONFIG,
                    NETWORK,
                    DISK,
                    STREAMS,
                    WORKLOAD,
                    TIMELINE,
                    FAULTS,
                    NEMESIS,
                    RUN_FOR,
                    SETTLE,
                    CHECKS,
                    ALLOW,
                    EXPECT,
                    SHOW)
            .hint("seeds", "use 'seed', which also accepts ranges")
            .hint("name", "use 'scenario' for the title")
            .hint("title", "use 'scenario' for the title");

    private ScenarioSchema() {}

    private static Scenario scenario(ParsedFields fields) {
        Topology topology = fields.context()
                .clusterDefinition()
                .map(definition -> topologyFromConfFiles(fields, definition))
                .orElseGet(() -> topology(fields));
        TopologySpecParser.checkSize(topology).ifPresent(problem -> {
            throw fields.error(fields.has(CLUSTERS) ? CLUSTERS : SERVERS, problem);
        });
        ScenarioBuilder builder = Scenario.builder(fields.get(TITLE), topology)
                .file(fields.context().file());
        builder.description(fields.get(ABOUT, builder.description()));
        builder.profile(fields.get(SERVER, builder.profile()));
        builder.timing(fields.get(TIMING, builder.timing()));
        builder.seeds(fields.get(SEED, builder.seeds()));
        builder.epoch(fields.get(EPOCH, builder.epoch()));
        builder.zone(fields.get(ZONE, builder.zone()));
        builder.metaLeader(fields.find(META_LEADER));
        builder.accounts(accounts(fields));
        builder.user(user(fields, builder.accounts()));
        builder.warnings(fields.context()
                .clusterDefinition()
                .map(ClusterDefinition::warnings)
                .orElse(List.of()));
        builder.config(fields.get(CONFIG, builder.config()));
        builder.network(fields.get(NETWORK, builder.network()));
        builder.disk(fields.get(DISK, builder.disk()));
        builder.streams(fields.get(STREAMS, builder.streams()));
        builder.workloads(fields.get(WORKLOAD, builder.workloads()));
        builder.timeline(fields.get(TIMELINE, builder.timeline()));
        builder.faults(fields.get(FAULTS, builder.faults()));
        builder.nemesis(fields.find(NEMESIS));
        builder.runForMicros(TopologyParser.optionalLong(fields, RUN_FOR));
        builder.settle(fields.get(SETTLE, builder.settle()));
        builder.checks(fields.get(CHECKS, builder.checks()));
        builder.allow(fields.get(ALLOW, builder.allow()));
        builder.expect(fields.get(EXPECT, builder.expect()));
        builder.show(fields.get(SHOW, builder.show()));
        return builder.build();
    }

    private static Topology topology(ParsedFields fields) {
        fields.requireExclusive(SERVERS, CLUSTERS, " (list the servers inside each cluster)");
        fields.requireExclusive(CLUSTER, CLUSTERS, "");
        if (fields.has(CLUSTERS)) {
            if (fields.get(CLUSTERS).isEmpty()) {
                throw fields.error(CLUSTERS, "at least one cluster is required");
            }
            return new Topology(fields.get(CLUSTERS));
        }
        if (!fields.has(SERVERS)) {
            throw fields.node().error("missing required key 'servers' or 'clusters'");
        }
        String cluster = fields.get(CLUSTER, "C1");
        fields.context().declare(NameKind.CLUSTER, cluster, fields.location(CLUSTER));
        return TopologyParser.singleCluster(cluster, fields.get(SERVERS));
    }

    /** Returns the topology from configuration files. The scenario's {@code config} overrides their options. */
    private static Topology topologyFromConfFiles(ParsedFields fields, ClusterDefinition definition) {
        ParseContext context = fields.context();
        boolean isFromFiles = fields.has(SERVERS) && fields.nodeOf(SERVERS).isMap();
        for (Key<?> key : List.of(SERVERS, CLUSTER, CLUSTERS, ACCOUNTS)) {
            if (isFromFiles && !key.equals(SERVERS)) {
                fields.requireExclusive(SERVERS, key, " (the configuration files define it)");
            }
            if (fields.has(key)) {
                context.undeclareWithin(new ParseContext.Span(
                        fields.nodeOf(key).location(), fields.nodeOf(key).endLocation()));
            }
        }
        for (Topology.Cluster cluster : definition.topology().clusters()) {
            context.declare(NameKind.CLUSTER, cluster.name(), fields.location(SERVERS));
            cluster.servers().forEach(s -> context.declare(NameKind.SERVER, s.name(), fields.location(SERVERS)));
        }
        definition.accounts().forEach(a -> context.declare(NameKind.ACCOUNT, a.name(), fields.location(SERVERS)));
        return definition.topology().withOverrides(fields.get(CONFIG, ServerConfig.NONE));
    }

    private static String user(ParsedFields fields, List<AccountSpec> accounts) {
        String defaultUser = fields.context()
                .clusterDefinition()
                .map(ClusterDefinition::user)
                .orElseGet(() -> AccountSpec.defaultUser(accounts));
        String user = fields.get(USER, defaultUser);
        if (fields.has(USER)) {
            AccountParser.checkUser(accounts, user).ifPresent(problem -> {
                throw fields.error(USER, problem);
            });
        }
        return user;
    }

    private static List<AccountSpec> accounts(ParsedFields fields) {
        if (!fields.context().isDeclared(NameKind.ACCOUNT, AccountSpec.APP)) {
            fields.context().declare(NameKind.ACCOUNT, AccountSpec.APP, fields.location(ACCOUNTS));
        }
        return AccountParser.withDefaultAccount(fields.context()
                .clusterDefinition()
                .map(ClusterDefinition::accounts)
                .orElseGet(() -> fields.get(ACCOUNTS, List.of())));
    }

    private static String version(String text) {
        if (!text.equals("1")) {
            throw new SyntaxException(0, "unsupported format version " + text + ": expected 1");
        }
        return text;
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new SyntaxException(
                    0, "unknown time zone '" + text + "': expected a name such as UTC or Europe/Vienna");
        }
    }
}
