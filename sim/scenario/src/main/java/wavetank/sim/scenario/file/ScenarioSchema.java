package wavetank.sim.scenario.file;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import wavetank.sim.scenario.AllowedAnomaly;
import wavetank.sim.scenario.CheckSettings;
import wavetank.sim.scenario.DeclaredExpectation;
import wavetank.sim.scenario.NatsCommandLine;
import wavetank.sim.scenario.NemesisSpec;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.ScenarioBuilder;
import wavetank.sim.scenario.Seeds;
import wavetank.sim.scenario.SettleSpec;
import wavetank.sim.scenario.StreamSpec;
import wavetank.sim.scenario.TimelineEntry;
import wavetank.sim.scenario.WorkloadSpec;
import wavetank.sim.scenario.phrase.SeedRangeParser;
import wavetank.sim.scenario.phrase.TopologySpecParser;
import wavetank.sim.scenario.text.SyntaxException;
import wavetank.sim.scenario.topology.AccountSpec;
import wavetank.sim.scenario.topology.ClusterDefinition;
import wavetank.sim.scenario.topology.DiskSpec;
import wavetank.sim.scenario.topology.NetworkSpec;
import wavetank.sim.scenario.topology.ServerConfig;
import wavetank.sim.scenario.topology.ServerProfile;
import wavetank.sim.scenario.topology.TimingProfile;
import wavetank.sim.scenario.topology.Topology;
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
            NodeParsers.parsed(ScenarioSchema::epoch, "2026-01-01T00:00:00Z"),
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
            "meta leader", CommonParsers.nameReference(NameKind.SERVER), "Server that leads the meta group at t0.");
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
            "streams", NodeParsers.lazy(() -> StreamSpecParser.STREAMS), "Streams that are created before t0.");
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
            CommonParsers.POSITIVE_DURATION,
            "Length of the run from t0. Default: until 30s after the last timeline entry.");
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

    private static Scenario scenario(ParsedFields f) {
        Topology topology = f.context()
                .clusterDefinition()
                .map(definition -> externalTopology(f, definition))
                .orElseGet(() -> topology(f));
        TopologySpecParser.checkSize(topology).ifPresent(problem -> {
            throw f.error(f.has(CLUSTERS) ? CLUSTERS : SERVERS, problem);
        });
        ScenarioBuilder builder =
                Scenario.builder(f.get(TITLE), topology).file(f.context().file());
        builder.description(f.get(ABOUT, builder.description()));
        builder.profile(f.get(SERVER, builder.profile()));
        builder.timing(f.get(TIMING, builder.timing()));
        builder.seeds(f.get(SEED, builder.seeds()));
        builder.epoch(f.get(EPOCH, builder.epoch()));
        builder.zone(f.get(ZONE, builder.zone()));
        builder.metaLeader(f.find(META_LEADER));
        builder.accounts(accounts(f));
        builder.user(user(f, builder.accounts()));
        builder.warnings(
                f.context().clusterDefinition().map(ClusterDefinition::warnings).orElse(List.of()));
        builder.config(f.get(CONFIG, builder.config()));
        builder.network(f.get(NETWORK, builder.network()));
        builder.disk(f.get(DISK, builder.disk()));
        builder.streams(f.get(STREAMS, builder.streams()));
        builder.workloads(f.get(WORKLOAD, builder.workloads()));
        builder.timeline(f.get(TIMELINE, builder.timeline()));
        builder.faults(f.get(FAULTS, builder.faults()));
        builder.nemesis(f.find(NEMESIS));
        builder.runForMicros(TopologyParser.optionalLong(f, RUN_FOR));
        builder.settle(f.get(SETTLE, builder.settle()));
        builder.checks(f.get(CHECKS, builder.checks()));
        builder.allow(f.get(ALLOW, builder.allow()));
        builder.expect(f.get(EXPECT, builder.expect()));
        builder.show(f.get(SHOW, builder.show()));
        return builder.build();
    }

    private static Topology topology(ParsedFields f) {
        f.requireExclusive(SERVERS, CLUSTERS, " (list the servers inside each cluster)");
        f.requireExclusive(CLUSTER, CLUSTERS, "");
        if (f.has(CLUSTERS)) {
            if (f.get(CLUSTERS).isEmpty()) {
                throw f.error(CLUSTERS, "at least one cluster is required");
            }
            return new Topology(f.get(CLUSTERS));
        }
        if (!f.has(SERVERS)) {
            throw f.node().error("missing required key 'servers' or 'clusters'");
        }
        String cluster = f.get(CLUSTER, "C1");
        f.context().declare(NameKind.CLUSTER, cluster, f.location(CLUSTER));
        return TopologyParser.singleCluster(cluster, f.get(SERVERS));
    }

    /** Returns the topology from configuration files. The scenario's {@code config} overrides their options. */
    private static Topology externalTopology(ParsedFields f, ClusterDefinition definition) {
        ParseContext context = f.context();
        boolean isFromFiles = f.has(SERVERS) && f.nodeOf(SERVERS).isMap();
        for (Key<?> key : List.of(SERVERS, CLUSTER, CLUSTERS, ACCOUNTS)) {
            if (isFromFiles && !key.equals(SERVERS)) {
                f.requireExclusive(SERVERS, key, " (the configuration files define it)");
            }
            if (f.has(key)) {
                context.undeclareWithin(new ParseContext.Span(
                        f.nodeOf(key).location(), f.nodeOf(key).endLocation()));
            }
        }
        for (Topology.Cluster cluster : definition.topology().clusters()) {
            context.declare(NameKind.CLUSTER, cluster.name(), f.location(SERVERS));
            cluster.servers().forEach(s -> context.declare(NameKind.SERVER, s.name(), f.location(SERVERS)));
        }
        definition.accounts().forEach(a -> context.declare(NameKind.ACCOUNT, a.name(), f.location(SERVERS)));
        return definition.topology().withOverrides(f.get(CONFIG, ServerConfig.NONE));
    }

    private static String user(ParsedFields f, List<AccountSpec> accounts) {
        String defaultUser = f.context()
                .clusterDefinition()
                .map(ClusterDefinition::user)
                .orElseGet(() -> AccountSpec.defaultUser(accounts));
        String user = f.get(USER, defaultUser);
        if (f.has(USER)) {
            AccountParser.checkUser(accounts, user).ifPresent(problem -> {
                throw f.error(USER, problem);
            });
        }
        return user;
    }

    private static List<AccountSpec> accounts(ParsedFields f) {
        if (!f.context().isDeclared(NameKind.ACCOUNT, AccountSpec.APP)) {
            f.context().declare(NameKind.ACCOUNT, AccountSpec.APP, f.location(ACCOUNTS));
        }
        return AccountParser.withDefaultAccount(f.context()
                .clusterDefinition()
                .map(ClusterDefinition::accounts)
                .orElseGet(() -> f.get(ACCOUNTS, List.of())));
    }

    private static String version(String text) {
        if (!text.equals("1")) {
            throw new SyntaxException(0, "unsupported format version " + text + ": expected 1");
        }
        return text;
    }

    private static Instant epoch(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw new SyntaxException(
                    0, "invalid time '" + text + "': expected RFC 3339, such as 2026-01-01T00:00:00Z");
        }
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
