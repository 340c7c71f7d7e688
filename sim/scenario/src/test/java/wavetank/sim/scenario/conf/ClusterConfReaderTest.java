package wavetank.sim.scenario.conf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.Topology;

final class ClusterConfReaderTest {
    private static final String CLUSTER_SETTINGS =
            "jetstream { max_mem: 1GB, max_file: 1GB }\ncluster { name: C1, port: 6222 }\n";

    static Stream<ConfSamples.Sample> samples() {
        return ConfSamples.all().stream();
    }

    /**
     * Checks that a sample is accepted exactly if nats-server accepted it, according to recorded results.
     * {@link RealServerConfTest} performs the comparison with a real nats-server binary.
     */
    @ParameterizedTest
    @MethodSource("samples")
    void acceptsWhatNatsServerAccepts(ConfSamples.Sample sample) {
        String problem = ConfSamples.validate(sample.text());
        assertThat(problem.isEmpty() || ConfSamples.isWavetankOnlyError(problem))
                .as(problem)
                .isEqualTo(sample.valid());
    }

    @Test
    void readsServerOptions() {
        ClusterDefinition result = new InMemoryConfEnvironment()
                .withFile(
                        "east/n1.conf",
                        """
                        server_name: n1
                        listen: 0.0.0.0:4300
                        http: 8300
                        server_tags: [az:a, ssd]
                        ping_interval: "5s"
                        lame_duck_duration: "1m"
                        jetstream {
                          max_mem: 2GB, max_file: "5G"
                          sync_interval: always, unique_tag: "AZ:"
                          limits { max_ha_assets: 20 }
                        }
                        cluster { name: east, port: 6222 }
                        """)
                .readAsTwoServers("east/n1.conf");
        assertThat(result.warnings()).isEmpty();
        Topology.Server server = result.topology().clusters().get(0).servers().get(0);
        assertThat(result.topology().clusters().get(0).name()).isEqualTo("east");
        assertThat(server.name()).isEqualTo("n1");
        assertThat(server.tags()).containsExactly("az:a", "ssd");
        assertThat(server.maxMemory()).isEqualTo(2L << 30);
        assertThat(server.maxFile()).isEqualTo(5L << 30);
        assertThat(server.ports()).isEqualTo(Topology.Ports.NONE);
        ServerConfig config = server.config();
        assertThat(config.sync()).contains(ServerConfig.Sync.ALWAYS);
        assertThat(config.pingIntervalMicros()).isEqualTo(OptionalLong.of(5_000_000));
        assertThat(config.lameDuckDurationMicros()).isEqualTo(OptionalLong.of(60_000_000));
        assertThat(config.maxHaAssets()).isEqualTo(OptionalInt.of(20));
        assertThat(config.uniqueTag()).contains("az:");
    }

    @Test
    void keepsConfiguredPortsOnlyIfDistinct() {
        InMemoryConfEnvironment environment = new InMemoryConfEnvironment()
                .withFile("n1.conf", "server_name: n1\nlisten: \"0.0.0.0:4300\"\nhttp: 8300\n" + CLUSTER_SETTINGS);
        Topology result =
                environment.readCluster("n1.conf", "n1.conf --name n2 -p 4301").topology();
        assertThat(result.servers())
                .extracting(Topology.Server::ports)
                .containsExactly(
                        new Topology.Ports(OptionalInt.of(4300), OptionalInt.empty()),
                        new Topology.Ports(OptionalInt.of(4301), OptionalInt.empty()));
    }

    @Test
    void serversMayShareAFile() {
        InMemoryConfEnvironment environment = new InMemoryConfEnvironment()
                .withFile("nats.conf", "server_name: $SERVER_NAME\n" + CLUSTER_SETTINGS)
                .withVariable("SERVER_NAME", "n1");
        ClusterDefinition result =
                environment.readCluster("nats.conf", "SERVER_NAME=n2 nats.conf", "nats.conf --name n3");
        assertThat(result.topology().serverNames()).containsExactly("n1", "n2", "n3");
        assertThatThrownBy(() -> environment.readCluster("nats.conf", "nats.conf"))
                .isInstanceOf(ScenarioException.class)
                .hasMessage(
                        "nats.conf:1:14: duplicate server 'n1' (first declared at nats.conf:1:14; append '--name n2'"
                                + " to the file name to rename it)");
    }

    @Test
    void readsAccountsWithTheirUsersAndLimits() {
        ClusterDefinition result = new InMemoryConfEnvironment()
                .withFile("n1.conf", "server_name: n1\n" + CLUSTER_SETTINGS + "include users/accounts.conf\n")
                .withFile(
                        "users/accounts.conf",
                        """
                        accounts {
                          SYS { users: [{user: root, password: r}] }
                          LOGS { users: [{user: logs, password: l}] }
                          SHOP { jetstream { max_file: 1GB, max_streams: 3, max_ack_pending: 9 }, users: [{user: shop, password: s}] }
                        }
                        system_account: SYS
                        """)
                .readAsTwoServers("n1.conf");
        assertThat(result.accounts()).extracting(AccountSpec::name).containsExactly("LOGS", "SHOP", "$SYS");
        assertThat(result.accounts()).extracting(AccountSpec::jetStream).containsExactly(false, true, false);
        assertThat(result.accounts().get(1).limits().maxStorage()).isEqualTo(1L << 30);
        assertThat(result.accounts().get(1).limits().maxAckPending()).isEqualTo(9);
        assertThat(result.accounts().get(2).users()).containsExactly(new AccountSpec.User("root", "r"));
        assertThat(result.user()).isEqualTo("shop");
        assertThat(result.warnings())
                .containsExactly("users/accounts.conf:6:17: warning: the system account 'SYS' is renamed to $SYS");
    }

    @Test
    void warnsOnceAboutEachUnsupportedKey() {
        String commonSettings = CLUSTER_SETTINGS + "leafnodes { port: 7422 }\ndebug: true\ntls { cert_file: x }\n";
        ClusterDefinition result = new InMemoryConfEnvironment()
                .withFile("n1.conf", "server_name: n1\n" + commonSettings)
                .withFile("n2.conf", "server_name: n2\n" + commonSettings)
                .readCluster("n1.conf", "n2.conf");
        assertThat(result.warnings())
                .containsExactly(
                        "n1.conf:4:1: warning: 'leafnodes' is not simulated: leaf nodes are not supported (also in n2.conf)",
                        "n1.conf:6:1: warning: 'tls' is not simulated: connections are plain TCP (also in n2.conf)");
    }

    @Test
    void warnsAboutServersWithoutAFile() {
        String text =
                """
                server_name: n1
                jetstream { max_mem: 1GB, max_file: 1GB }
                cluster { name: C1, port: 6222, routes: ["nats://a:1", "nats://b:1", "nats://c:1"] }
                gateway { name: C1, port: 7222, gateways: [{name: C2, url: "nats://d:1"}] }
                """;
        assertThat(new InMemoryConfEnvironment()
                        .withFile("n1.conf", text)
                        .readAsTwoServers("n1.conf")
                        .warnings())
                .containsExactly(
                        "n1.conf:4:44: warning: cluster 'C2' is not simulated, because no file defines a server in it",
                        "n1.conf:3:41: warning: 3 routes, but files for only 2 servers; the others are not simulated");
    }

    @Test
    void warnsThatAnUnquotedDurationIsANumber() {
        String text = "server_name: n1\nping_interval: 2m\n" + CLUSTER_SETTINGS;
        assertThat(new InMemoryConfEnvironment()
                        .withFile("n1.conf", text)
                        .readAsTwoServers("n1.conf")
                        .warnings())
                .containsExactly(
                        "n1.conf:2:1: warning: 'ping_interval: 2m' means 2000000 seconds; write \"2m\" in quotes for a duration");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "server_nam: n1 | 1:1: unknown key 'server_nam' in section 'top level' (did you mean 'server_name'?)",
                "jetstream{} | 1:1: 'jetstream{}' has no value (add a space before '{')",
                "jetstream { | 1:11: unterminated block: expected a closing }",
                "cluster{ x | 1:1: unknown key 'cluster{' in section 'top level' (add a space before '{')",
                "port: x | 1:7: 'port' must be an integer, but is 'x'",
                "server_name: [a | 1:14: unterminated list: expected a closing ]",
                "server_name: \"a | 1:14: unterminated string: expected a closing \"",
                "server_name: $X | 1:14: undefined variable $X: set it earlier in the file or in the environment",
                "include other.conf | 1:9: cannot read 'other.conf': the file is missing",
                "include test.conf | 1:9: 'test.conf' includes itself: test.conf → test.conf",
                "server_name: n1; jetstream { max_file: \"10GB\" } | 1:40: invalid size '10GB': expected \"512M\" or \"1G\" with quotes",
                "server_name: n1; lame_duck_duration: \"5s\" | 1:38: 'lame_duck_duration' must be at least 30s",
                "port: 4222 | 1:1: missing 'server_name'",
                "server_name: n1; jetstream: off | 1:14: no server has JetStream",
                "server_name: n1; jetstream: on | 1:14: 'n1' has no 'cluster'",
                "server_name: n1; cluster { port: 6222 } | 1:26: the cluster has no 'name'"
            })
    void reportsErrorsWithTheirLocation(String text, String problem) {
        assertThatThrownBy(() -> new InMemoryConfEnvironment()
                        .withFile("test.conf", text)
                        .readAsTwoServers("test.conf"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("test.conf:" + problem);
    }

    @Test
    void clustersNeedAGatewayBetweenThem() {
        InMemoryConfEnvironment environment = new InMemoryConfEnvironment()
                .withFile("a.conf", "server_name: a\njetstream { }\ncluster { name: A, port: 1 }\n")
                .withFile("b.conf", "server_name: b\njetstream { }\ncluster { name: B, port: 1 }\n")
                .withFile(
                        "c.conf",
                        """
                        server_name: c
                        jetstream { }
                        cluster { name: B, port: 1 }
                        gateway { name: B, port: 2, gateways: [{name: A, url: "nats://a:2"}] }
                        """);
        assertThatThrownBy(() -> environment.readCluster("a.conf", "b.conf"))
                .hasMessageContaining("no gateway connects the clusters 'A' and 'B'");
        assertThat(environment
                        .readCluster("a.conf", "b.conf", "c.conf")
                        .topology()
                        .clusters())
                .extracting(Topology.Cluster::name)
                .isEqualTo(List.of("A", "B"));
    }
}
