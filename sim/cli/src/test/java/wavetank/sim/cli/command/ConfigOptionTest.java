package wavetank.sim.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.CliResult;
import wavetank.sim.cli.support.ExitCodes;

/** Tests of taking the topology from nats-server configuration files. */
final class ConfigOptionTest {
    private static final String CONF =
            """
            server_name: $SERVER_NAME
            jetstream { max_mem: 1GB, max_file: 1GB }
            cluster { name: east, port: 6222 }
            accounts { SHOP { jetstream: enabled, users: [{user: shop, password: s3cret}] } }
            max_payload: 8MB
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @BeforeEach
    void setUp() throws IOException {
        Files.writeString(directory.resolve("nats.conf"), CONF);
        Files.writeString(
                directory.resolve("shop.yaml"),
                """
                scenario: A shop
                servers: {config: [SERVER_NAME=a nats.conf, SERVER_NAME=b nats.conf, SERVER_NAME=c nats.conf]}
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: b}]
                timeline: [{at: 1s, run: nats account info}]
                expect: [ORDERS is current]
                """);
    }

    private String conf() {
        return directory.resolve("nats.conf").toString();
    }

    private String warning() {
        return "wavetank: " + conf() + ":5:1: warning: 'max_payload' is not simulated: the default applies\n";
    }

    @Test
    void natsCommandUsesTheConfiguredServers() {
        CliResult result = CliResult.run(
                "nats", "--config", "SERVER_NAME=a " + conf(), "--config", conf() + " --name b", "account", "info");
        assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(result.err()).contains("undefined variable $SERVER_NAME");
        TreeMap<String, String> variables = new TreeMap<>();
        variables.put("SERVER_NAME", "a");
        result = CliResult.runWithEnvironment(
                variables, "nats", "--config", conf(), "--config", conf() + " --name b", "account", "info");
        assertThat(result.err()).isEqualTo(warning());
        assertThat(result.out()).contains("Account: SHOP", "Connected Cluster: east", "Connected Server Name: a");
    }

    @Test
    void scenarioCanReferenceConfigFiles() {
        CliResult result = CliResult.run("run", directory.resolve("shop.yaml").toString());
        assertThat(result.err()).isEqualTo(warning());
        assertThat(result.out()).contains("Account: SHOP", "\nPASS ");
        assertThat(result.status()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void configOptionReplacesTheScenarioServers() throws IOException {
        Path plain = Files.writeString(
                directory.resolve("plain.yaml"), "scenario: Plain\nservers: 5\ntimeline: [{at: 1s, kill: a}]\n");
        assertThat(CliResult.run("run", plain.toString()).err()).contains("unknown server 'a'");
        String[] configOptions = {"--config", "SERVER_NAME=a " + conf(), "--config", "SERVER_NAME=b " + conf()};
        assertThat(run(plain, configOptions).out()).contains("── 1s kill a (F1)");
        Files.writeString(plain, "scenario: Plain\nservers: 5\ntimeline: [{at: 1s, kill: n5}]\n");
        assertThat(run(plain, configOptions).err()).contains("plain.yaml:3:27: unknown server 'n5' (known: a, b)");
    }

    private static CliResult run(Path file, String... flags) {
        return CliResult.run(Stream.concat(Stream.of("run", file.toString()), Stream.of(flags))
                .toArray(String[]::new));
    }
}
