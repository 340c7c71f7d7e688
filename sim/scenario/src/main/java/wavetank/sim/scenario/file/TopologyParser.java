package wavetank.sim.scenario.file;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.conf.ClusterConfReader;
import wavetank.sim.scenario.conf.ConfEnvironment;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.phrase.TopologySpecParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.NodeSchema;
import wavetank.sim.scenario.yaml.ParsedFields;
import wavetank.sim.scenario.yaml.YamlNode;

/** Parser for the {@code servers} and {@code clusters} sections. */
final class TopologyParser {
    /** The value of a {@code servers} key: either a count or an explicit list. */
    record ServerList(int count, List<Topology.Server> listedServers, YamlNode node) {}

    private static final int MAX_PORT = 65_535;

    private static final NodeParser<String> SERVER_NAME =
            CommonParsers.nameDeclaration(NameKind.SERVER, text -> NameParser.validateServerName("server", text));
    static final NodeParser<List<String>> TAGS = NodeParsers.oneOrMore(NodeParsers.text("ssd", "az:a"));

    private static final Key<String> NAME = Key.required("name", SERVER_NAME, "Server name.");
    private static final Key<List<String>> TAG_LIST = Key.optional("tags", TAGS, "Placement tags.");
    private static final Key<Long> MAX_MEMORY =
            Key.optional("max_memory", CommonParsers.SIZE, "JetStream memory limit. Default: 1GiB.");
    private static final Key<Long> MAX_FILE =
            Key.optional("max_file", CommonParsers.SIZE, "JetStream file storage limit. Default: 10GiB.");

    private static final Key<ServerConfig> CONFIG = Key.optional(
            "config", ServerConfigParser.CONFIG, "Options for this server, which override the top-level 'config'.");
    private static final Key<Integer> PORT =
            Key.optional("port", NodeParsers.intRange(1, MAX_PORT), "Client port for 'wavetank serve'.");
    private static final Key<Integer> HTTP =
            Key.optional("http", NodeParsers.intRange(1, MAX_PORT), "Monitoring port for 'wavetank serve'.");

    private static final MapParser<Topology.Server> SERVER = MapParser.of(
                    fields -> new Topology.Server(
                            fields.get(NAME),
                            fields.get(TAG_LIST, List.of()),
                            fields.get(MAX_MEMORY, Topology.DEFAULT_MAX_MEMORY),
                            fields.get(MAX_FILE, Topology.DEFAULT_MAX_FILE),
                            fields.get(CONFIG, ServerConfig.NONE),
                            new Topology.Ports(optionalInt(fields, PORT), optionalInt(fields, HTTP))),
                    NAME,
                    TAG_LIST,
                    MAX_MEMORY,
                    MAX_FILE,
                    CONFIG,
                    PORT,
                    HTTP)
            .withShorthand(NAME);

    private static final NodeParser<List<Topology.Server>> SERVER_LIST = NodeParsers.list(SERVER);
    private static final NodeParser<Integer> SERVER_COUNT = NodeParsers.intRange(1, TopologySpecParser.MAX_SERVERS);

    static final NodeParser<ServerList> SERVERS = NodeParsers.of(
            TopologyParser::servers, new NodeSchema.AnyOf(List.of(SERVER_COUNT.schema(), SERVER_LIST.schema())));

    private static final Key<List<String>> CONFIG_FILES = Key.required(
            "config",
            NodeParsers.oneOrMore(NodeParsers.text("n1.conf", "SERVER_NAME=n1 nats.conf")),
            "One nats-server configuration file per server.");
    private static final MapParser<List<String>> FILES = MapParser.of(fields -> fields.get(CONFIG_FILES), CONFIG_FILES);

    /** The top-level {@code servers} key: a count, a list, or configuration files (see {@link #readConfFiles}). */
    static final NodeParser<ServerList> SERVERS_OR_FILES = NodeParsers.mapNodeOrElse(
            NodeParsers.of(value -> new ServerList(0, List.of(), value), FILES.schema()), SERVERS);

    static final NodeParser<String> CLUSTER_NAME =
            NodeParsers.parsed(text -> NameParser.validateServerName("cluster", text), "C1");
    private static final Key<String> CLUSTER = Key.required(
            "name",
            CommonParsers.nameDeclaration(NameKind.CLUSTER, text -> NameParser.validateServerName("cluster", text)),
            "Cluster name.");
    private static final Key<ServerList> CLUSTER_SERVERS =
            Key.required("servers", SERVERS, "A count or a list of servers.");
    static final NodeParser<List<Topology.Cluster>> CLUSTERS =
            NodeParsers.list(MapParser.of(TopologyParser::cluster, CLUSTER, CLUSTER_SERVERS));

    private TopologyParser() {}

    private static ServerList servers(YamlNode value) {
        if (value.isScalar()) {
            return new ServerList(SERVER_COUNT.parse(value), List.of(), value);
        }
        List<Topology.Server> listedServers = SERVER_LIST.parse(value);
        if (listedServers.isEmpty()) {
            throw value.error("at least one server is required");
        }
        return new ServerList(0, listedServers, value);
    }

    /** Creates a single-cluster topology. Servers given as a count are named n1, n2 and so on. */
    static Topology singleCluster(String cluster, ServerList servers) {
        List<Topology.Server> clusterServers = servers.listedServers();
        if (clusterServers.isEmpty()) {
            clusterServers = Topology.ofServers(servers.count()).servers();
            declare(clusterServers, servers.node());
        }
        return new Topology(List.of(new Topology.Cluster(cluster, clusterServers)));
    }

    private static Topology.Cluster cluster(ParsedFields fields) {
        ServerList servers = fields.get(CLUSTER_SERVERS);
        if (!servers.listedServers().isEmpty()) {
            return new Topology.Cluster(fields.get(CLUSTER), servers.listedServers());
        }
        Topology.Cluster cluster = Topology.cluster(fields.get(CLUSTER), servers.count());
        declare(cluster.servers(), fields.nodeOf(CLUSTER));
        return cluster;
    }

    /** Reads the configuration files listed under {@code servers}, or returns empty if it lists none. */
    static Optional<ClusterDefinition> readConfFiles(YamlNode servers) {
        if (!servers.isMap()) {
            return Optional.empty();
        }
        List<String> configFileArguments = FILES.parse(servers);
        if (configFileArguments.isEmpty()) {
            throw servers.error("at least one configuration file is required");
        }
        try {
            ConfEnvironment environment = ConfEnvironment.onDisk(new TreeMap<>());
            return Optional.of(ClusterConfReader.read(
                    configFileArguments, servers.context().file(), environment));
        } catch (SyntaxException e) {
            throw servers.error(String.valueOf(e.getMessage()));
        }
    }

    private static void declare(List<Topology.Server> servers, YamlNode value) {
        servers.forEach(s -> value.context().declare(NameKind.SERVER, s.name(), value.location()));
    }

    static OptionalLong optionalLong(ParsedFields fields, Key<Long> key) {
        Optional<Long> value = fields.find(key);
        return value.isPresent() ? OptionalLong.of(value.get()) : OptionalLong.empty();
    }

    static OptionalInt optionalInt(ParsedFields fields, Key<Integer> key) {
        Optional<Integer> value = fields.find(key);
        return value.isPresent() ? OptionalInt.of(value.get()) : OptionalInt.empty();
    }
}
