package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.client.Dialer;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.natscli.prompt.ScriptedPrompter;

/**
 * Runs commands against captured server responses, using output styles, flags and scripted prompt inputs that no
 * capture of the real CLI covers.
 */
class StylesAndErrorsTest {
    private final StringBuilder out = new StringBuilder();
    private CliStyle style = CliStyle.MODERN;
    private ZoneId zone = ZoneOffset.UTC;
    private List<String> promptInputs = List.of();
    private SortedMap<String, String> environmentVariables = new TreeMap<>();
    private String context = "";
    private Duration elapsed = Duration.ZERO;
    private final List<Dialer.Target> dialedTargets = new ArrayList<>();

    /** Runs a command against the responses of a capture and returns the exit status. */
    private int run(String capture, String... args) {
        CommandCapture captured = CommandCapture.all().stream()
                .filter(c -> c.name().equals(capture))
                .findFirst()
                .orElseThrow();
        ReplayConnection connection = new ReplayConnection(captured, false, Map.of());
        Instant start = connection.now();
        Prompter prompter = promptInputs.isEmpty() ? Prompter.none() : new ScriptedPrompter(promptInputs, out::append);
        Dialer dialer = target -> {
            dialedTargets.add(target);
            return connection;
        };
        int exit = NatsCli.run(
                List.of(args),
                CommandIo.piped(out::append, out::append).withPrompter(prompter),
                CliEnvironment.of(style, zone, environmentVariables, dialer).withContext(context));
        elapsed = Duration.between(start, connection.now());
        return exit;
    }

    @Test
    void docsStyleLogsOldAndNewMetaLeader() {
        style = CliStyle.DOCS;
        assertThat(run("01-docs-supercluster/135-meta-step-down", "server", "cluster", "step-down"))
                .isZero();
        assertThat(out).hasToString("06:48:00 Current leader: n2-c2\n06:48:00 New leader: n2-c1\n");
    }

    @Test
    void docsStyleConfirmsPeerRemovalWithoutWarning() {
        style = CliStyle.DOCS;
        promptInputs = List.of("");
        run(
                "08-offline-after-graceful-stop/014-meta-peer-remove-offline-prompt-decline",
                "server",
                "cluster",
                "peer-remove",
                "n1-c1");
        assertThat(out).hasToString("? Really remove offline peer n1-c1 (y/N)\nRemoval canceled\n");
    }

    @Test
    void docsStyleLogsStreamPeerRemoval() {
        style = CliStyle.DOCS;
        promptInputs = List.of("n2-c1");
        run("02-admin-five-servers/055-stream-peer-remove-prompt", "stream", "cluster", "peer-remove", "ORDERS");
        assertThat(out.toString().lines())
                .containsExactly(
                        "? Select a Peer n2-c1",
                        "06:48:00 Removing peer \"n2-c1\"",
                        "06:48:00 Requested removal of peer \"n2-c1\"");
    }

    @Test
    void docsStyleOmitsTheStreamCreatedLine() {
        style = CliStyle.DOCS;
        run(
                "01-docs-supercluster/001-stream-add",
                "stream",
                "add",
                "ORDERS",
                "--subjects",
                "ORDERS.*",
                "--replicas",
                "3",
                "--defaults");
        assertThat(out.toString())
                .startsWith("Information for Stream ORDERS created 2026-11-23T06:47:59Z\n")
                .contains("\nConfiguration:\n", "             Replicas: 3\n", "\nCluster Information:\n");
    }

    @Test
    void docsStyleUsesTheOldStepDownWording() {
        style = CliStyle.DOCS;
        run("01-docs-supercluster/108-stream-step-down", "stream", "cluster", "step-down", "ORDERS");
        assertThat(out.toString())
                .startsWith("06:48:00 Requesting leader step down of \"n1-c1\" in a 3 peer RAFT group\n"
                        + "06:48:00 New leader elected \"n2-c1\"\n\nInformation for Stream ORDERS created ");
    }

    @Test
    void metaGroupCommandAliasesWorkInEveryStyle() {
        for (CliStyle candidate : CliStyle.values()) {
            style = candidate;
            for (String alias : List.of("cluster", "raft", "r")) {
                assertThat(run("01-docs-supercluster/135-meta-step-down", "server", alias, "step-down"))
                        .isZero();
            }
        }
    }

    @Test
    void classicAppendsAHelpHintToErrors() {
        style = CliStyle.CLASSIC;
        assertThat(run("04-meta-group/005-peer-remove-unknown", "server", "raft", "peer-remove", "nope"))
                .isEqualTo(1);
        assertThat(out).hasToString("nats: error: did not find a replica named nope, try --help\n");
    }

    @Test
    void classicReportsEofWhenPromptingWithoutATerminal() {
        style = CliStyle.CLASSIC;
        run("05-errors/003-unknown-stream-info", "stream", "info", "NOPE");
        assertThat(out).hasToString("nats: error: could not pick a Stream to operate on: EOF\n");
    }

    @Test
    void classicStylesRemoveOnlyOfflinePeers() {
        style = CliStyle.CLASSIC_UTF8;
        run("04-meta-group/002-peer-remove-online-prompt-decline", "server", "raft", "peer-remove", "n3-c1");
        assertThat(out).hasToString("nats: error: can only remove offline nodes\n");
    }

    @Test
    void noSelectRejectsUnknownStreamWithoutPrompting() {
        promptInputs = List.of("ORDERS");
        run("05-errors/003-unknown-stream-info", "stream", "info", "NOPE", "--no-select");
        assertThat(out).hasToString("nats: error: could not pick a Stream to operate on: unknown stream \"NOPE\"\n");
    }

    @Test
    void theOnlyPeerIsNotRemovedUnlessForced() {
        run("02-admin-five-servers/104-stream-peer-remove-R1", "stream", "cluster", "peer-remove", "ORDERS", "n5-c1");
        assertThat(out)
                .hasToString("nats: error: removing the only peer on a stream will result in data loss, use --force to"
                        + " force\n");
    }

    @Test
    void stepDownTimesOutAfterTenPolls() {
        style = CliStyle.CLASSIC_UTF8;
        run("13-misc/008-stream-step-down-R1.classic", "stream", "cluster", "step-down", "SOLO");
        assertThat(out.toString()).endsWith("nats: error: stream did not elect a new leader in time\n");
        assertThat(elapsed).isBetween(Duration.ofMillis(5_500), Duration.ofMillis(5_600));
    }

    @Test
    void editPrintsOnlyChangedFields() {
        assertThat(run(
                        "02-admin-five-servers/112-stream-edit-dry-run",
                        "stream",
                        "edit",
                        "ORDERS",
                        "--replicas",
                        "5",
                        "--max-age",
                        "1h",
                        "--dry-run"))
                .isEqualTo(1);
        assertThat(out)
                .hasToString(
                        "Differences (-old +new):\n- MaxAge: 0s\n+ MaxAge: 1h0m0s\n- Replicas: 3\n+ Replicas: 5\n");
    }

    @Test
    void editReportsAnUnchangedConfig() {
        assertThat(run(
                        "02-admin-five-servers/111-stream-edit-no-change",
                        "stream",
                        "edit",
                        "ORDERS",
                        "--replicas",
                        "3"))
                .isZero();
        assertThat(out).hasToString("No difference in configuration\n");
    }

    @Test
    void traceShowsSubjectsAndBodies() {
        run("01-docs-supercluster/019-stream-ls-names", "stream", "ls", "--names", "--trace");
        assertThat(out)
                .hasToString(
                        """
                        06:48:00 >>> $JS.API.STREAM.NAMES
                        06:48:00 {"offset":0}
                        06:48:00 <<< $JS.API.STREAM.NAMES
                        {"type":"io.nats.jetstream.api.v1.stream_names_response","total":1,"offset":0,"limit":1024,"streams":["ORDERS"]}

                        ORDERS
                        """);
    }

    @Test
    void logLinesAreInLocalTime() {
        zone = ZoneId.of("Europe/Berlin");
        run("01-docs-supercluster/135-meta-step-down", "server", "cluster", "step-down");
        assertThat(out.toString()).startsWith("07:48:00 Requesting leader step down of");
    }

    @Test
    void serverCommandsDefaultToTheSystemUser() {
        run("01-docs-supercluster/135-meta-step-down", "server", "cluster", "step-down");
        run("01-docs-supercluster/019-stream-ls-names", "stream", "ls", "--names");
        run("01-docs-supercluster/019-stream-ls-names", "stream", "ls", "--names", "--user", "eve", "--password", "x");
        environmentVariables.put("NATS_USER", "bob");
        environmentVariables.put("NATS_URL", "nats://n2-c1");
        run("01-docs-supercluster/019-stream-ls-names", "stream", "ls", "--names");
        assertThat(dialedTargets)
                .extracting(Dialer.Target::user, Dialer.Target::password, Dialer.Target::servers)
                .containsExactly(
                        tuple("admin", "s3cr3t!", ""),
                        tuple("app", "app", ""),
                        tuple("eve", "x", ""),
                        tuple("bob", "", "nats://n2-c1"));
    }

    @Test
    void scriptedPromptInputsCreateAStream() {
        promptInputs = List.of("ORDERS_N", "ORDERS_N.*", "", "3", "", "", "", "", "", "", "", "", "", "", "");
        assertThat(run("01-docs-supercluster/004-stream-add-no-args-prompts", "stream", "add"))
                .isZero();
        assertThat(out.toString())
                .startsWith(
                        """
                        ? Stream Name ORDERS_N
                        ? Subjects ORDERS_N.*
                        ? Storage file
                        ? Replication 3
                        ? Retention Policy Limits
                        ? Discard Policy Old
                        ? Stream Messages Limit -1
                        ? Per Subject Messages Limit -1
                        ? Total Stream Size -1
                        ? Message TTL -1
                        ? Max Message Size -1
                        ? Duplicate tracking time window 2m0s
                        ? Allow message Roll-ups (y/N)
                        ? Allow message deletion (Y/n)
                        ? Allow purging subjects or the entire stream (Y/n)
                        Stream ORDERS_N was created
                        """);
    }

    @Test
    void unknownContextFailsBeforeConnecting() {
        assertThat(run("01-docs-supercluster/019-stream-ls-names", "--context", "nope", "stream", "ls"))
                .isEqualTo(1);
        assertThat(out)
                .hasToString(
                        "The selected context \"\" was not found, unselecting it\n\nnats: error: context not found\n");
        assertThat(dialedTargets).isEmpty();
    }

    @Test
    void acceptsTheContextNameOfTheEnvironment() {
        context = "admin page";
        environmentVariables.put("NATS_CONTEXT", "admin page");
        assertThat(run("01-docs-supercluster/019-stream-ls-names", "stream", "ls", "--names"))
                .isZero();
        assertThat(out).hasToString("ORDERS\n");
    }

    @Test
    void accountInfoShowsConnectionUsageAndLimits() {
        assertThat(run("01-docs-supercluster/001-stream-add", "account", "info"))
                .isZero();
        assertThat(out.toString())
                .startsWith(
                        """
                        Account Information

                                                   User: app
                                                Account: APP (APP)
                                         System Account: false
                                                Expires: never
                                              Client ID: 7
                                              Client IP: 127.0.0.1
                                                    RTT: 184µs
                                      Headers Supported: true
                                        Maximum Payload: 1.0 MiB
                                      Connected Cluster: C1
                                          Connected URL: nats://127.0.0.1:4222
                                      Connected Address: 127.0.0.1:4222
                                    Connected Server ID: NAAA
                               Connected Server Version: 2.14.5
                                  Connected Server Name: n1-c1
                                         TLS Connection: no

                        JetStream Account Information:

                        Account Usage:

                                                Storage: 0 B
                        """)
                .endsWith(
                        """
                        Account Limits:

                                    Max Message Payload: 1.0 MiB

                          Tier: Default:

                              Configuration Requirements:

                                Stream Requires Max Bytes Set: false
                                 Consumer Maximum Ack Pending: Unlimited

                              Stream Resource Usage Limits:

                                                       Memory: 0 B of Unlimited\s
                                            Memory Per Stream: Unlimited
                                                      Storage: 0 B of Unlimited\s
                                           Storage Per Stream: Unlimited
                                                      Streams: 0 of Unlimited
                                                    Consumers: Unlimited
                        """);
    }

    @Test
    void unsimulatedCommandFailsWithoutConnecting() {
        assertThat(run("01-docs-supercluster/019-stream-ls-names", "schema", "ls"))
                .isEqualTo(1);
        assertThat(out).hasToString("nats: error: the schema command is not simulated\n");
        assertThat(dialedTargets).isEmpty();
    }
}
