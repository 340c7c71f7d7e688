package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.serve.RealNatsCli.Result;

/**
 * Tests the real {@code nats} CLI over TCP against a simulated cluster. The tests are skipped unless the CLI is on the
 * PATH or {@code WAVETANK_NATS_CLI} points to it; {@code .ci/run} installs it.
 */
final class RealNatsCliTest {
    private static final long TIMEOUT_SECONDS = 30;

    @TempDir
    @SuppressWarnings("NullAway.Init") // injected by JUnit
    static Path home;

    private static @Nullable ServedCluster cluster;

    @SuppressWarnings("NullAway.Init") // set in @BeforeAll
    private static RealNatsCli cli;

    @BeforeAll
    static void startCluster() throws Exception {
        Optional<RealNatsCli> found = RealNatsCli.find(home, "RealNatsCliTest");
        Assumptions.assumeTrue(found.isPresent(), "the nats CLI is not installed");
        cli = found.get();
        cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 1, "1x"));
        assertThat(runAsApp("stream add ORDERS --subjects orders.> --replicas 3 --defaults")
                        .text())
                .contains("Stream ORDERS was created");
        assertThat(runAsApp("consumer add ORDERS NEW --pull --defaults").exit()).isZero();
    }

    @AfterAll
    static void stop() {
        ServedCluster served = cluster;
        if (served != null) {
            served.close();
            assertThat(served.failure()).isNull();
        }
    }

    private static ServedCluster cluster() {
        return Objects.requireNonNull(cluster);
    }

    private static Result runAsApp(String command) throws IOException, InterruptedException {
        return run("app", command);
    }

    private static Result runAsAdmin(String command) throws IOException, InterruptedException {
        return run("admin", command);
    }

    private static Result run(String user, String arguments) throws IOException, InterruptedException {
        Process process = cli.command(cluster().url(0), user, List.of(arguments.split(" ")))
                .start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        return new Result(process.exitValue(), text);
    }

    /** Asserts that the real CLI prints the same output as wavetank's built-in one. */
    private static void assertSameAsBuiltInCli(Result real, String command) {
        ControlResponse builtIn = cluster().execute("nats " + command);
        String builtInOutput = builtIn.text().substring(builtIn.text().indexOf('\n') + 1);
        assertThat(masked(real.text())).isEqualTo(masked(builtInOutput));
    }

    /** Masks timestamps and durations, and removes table borders because their width depends on those values. */
    private static String masked(String text) {
        return text.replaceAll("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(\\.\\d+ \\+0000 UTC)?", "<time>")
                .replaceAll("\\b(\\d+(\\.\\d+)?(µs|ms|s|m|h|d|y))+\\b", "<duration>")
                .replaceAll("[─╭╮╰╯├┤┬┴┼]+", "")
                .replaceAll("(?m) +$", "")
                .replaceAll(" +", " ")
                .strip();
    }

    @Test
    void streamAndConsumerReportsMatchBuiltInCli() throws Exception {
        assertThat(runAsApp("pub --jetstream orders.new one").text()).contains("Stored in Stream: ORDERS");
        assertSameAsBuiltInCli(runAsApp("stream info ORDERS"), "stream info ORDERS");
        assertSameAsBuiltInCli(runAsApp("stream ls --subject orders.>"), "stream ls --subject orders.>");
        assertSameAsBuiltInCli(runAsApp("consumer info ORDERS NEW"), "consumer info ORDERS NEW");
        assertSameAsBuiltInCli(runAsApp("consumer report ORDERS"), "consumer report ORDERS");
    }

    @Test
    void messagesAreConsumedAndAcknowledged() throws Exception {
        assertThat(runAsApp("stream add CONSUMED --subjects consumed --replicas 3 --defaults")
                        .exit())
                .isZero();
        assertThat(runAsApp("consumer add CONSUMED C --pull --defaults").exit()).isZero();
        assertThat(runAsApp("pub --jetstream consumed hello").exit()).isZero();
        assertThat(runAsApp("consumer next CONSUMED C").text()).contains("hello", "Acknowledged message");
        assertThat(runAsApp("consumer info CONSUMED C").text()).contains("Outstanding Acks: 0 out of maximum 1,000");
        Result removed = runAsApp("stream rm CONSUMED -f");
        assertThat(removed.exit()).as(removed.text()).isZero();
    }

    @Test
    void reportsNoRespondersAccountInfoAndAuthorizationViolation() throws Exception {
        assertThat(runAsApp("request nobody hi").text()).contains("No responders are available");
        assertThat(runAsApp("account info").text()).contains("Account: APP", "Connected Server Name: n1-c1");
        assertThat(run("nobody", "rtt").text()).contains("Authorization Violation");
    }

    @Test
    void leadersStepDown() throws Exception {
        assertThat(runAsApp("stream add STEPDOWN --subjects stepdown --replicas 3 --defaults")
                        .exit())
                .isZero();
        assertThat(runAsApp("stream cluster step-down STEPDOWN").text()).contains("New leader elected");
        assertThat(runAsAdmin("server cluster step-down").text()).contains("New leader elected");
    }

    @Test
    void theSystemAccountSeesAllServers() throws Exception {
        String list = runAsAdmin("server list").text();
        assertThat(list).contains("n1-c1", "n2-c1", "n3-c1");
        assertThat(runAsAdmin("server report jetstream").text())
                .contains("RAFT Meta Group Information", "n1-c1", "n2-c1", "n3-c1");
        assertThat(runAsAdmin("server ping").text()).contains("3 replies");
    }

    @Test
    void restoresStreamFromBackup() throws Exception {
        assertThat(runAsApp("stream add SAVED --subjects saved --replicas 3 --defaults")
                        .exit())
                .isZero();
        assertThat(runAsApp("pub --jetstream saved hello --count 300").exit()).isZero();
        String directory = home.resolve("saved").toString();
        assertThat(runAsApp("stream backup SAVED " + directory + " --chunk-size 1KB --window-size 2KB")
                        .text())
                .contains("Received", "chunks for stream \"SAVED\"");
        assertThat(runAsApp("stream rm SAVED -f").exit()).isZero();
        assertThat(runAsApp("stream restore " + directory).text())
                .contains("Restored stream \"SAVED\"", "Messages: 300", "Last Sequence: 300");
    }
}
