package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.support.CliConsole;

final class ShellAndExplainTest {
    @TempDir
    private Path directory = Path.of("");

    private static CliResult runWithStdin(String stdin, String... args) {
        StringBuilder out = new StringBuilder();
        StringBuilder err = new StringBuilder();
        CliConsole console = CliConsole.piped(out::append, err::append, new TreeMap<>())
                .withStdin(new ByteArrayInputStream(stdin.getBytes(StandardCharsets.UTF_8)));
        int status = WavetankCli.run(List.of(args), console);
        return new CliResult(status, out.toString(), err.toString());
    }

    @Test
    void readsCommandsFromStdinAndEchoesThem() {
        CliResult result = runWithStdin(
                "# a comment\nkill n1-c1\nadvance 5s\n\nquit\nkill n2-c1\n", "shell", "--topology", "c1:3");
        assertThat(result.status()).isEqualTo(0);
        assertThat(result.out())
                .contains("── 0s kill n1-c1 (F1)\n── 0s wait 5s\n")
                .doesNotContain("n2-c1");
    }

    @Test
    void shellUsesSameExitStatusesAsRunCommand() {
        assertThat(runWithStdin("nats stream info NOPE --force\n", "shell").status())
                .isEqualTo(1);
        CliResult invalid = runWithStdin("kil n1-c1\nadvance 1s\n", "shell");
        assertThat(invalid.status()).isEqualTo(3);
        assertThat(invalid.err()).isEqualTo("wavetank: shell:1:1: unknown action 'kil' (did you mean 'kill'?)\n");
        assertThat(invalid.out()).contains("── 0s wait 1s");
        assertThat(runWithStdin("", "shell", "nowhere.yaml").err()).startsWith("wavetank: nowhere.yaml: no such file");
        assertThat(runWithStdin("", "shell", "--topology", "c1").status()).isEqualTo(3);
    }

    @Test
    void savedSessionRunsAsScenario() throws IOException {
        Path saved = directory.resolve("saved.yaml");
        CliResult result = runWithStdin(
                "kill meta leader\nuntil meta has a leader\nsave " + saved + "\n", "shell", "--topology", "c1:2,c2:3");
        assertThat(result.status()).as(result.err()).isEqualTo(0);
        assertThat(Files.readString(saved)).contains("- {kill: meta leader}");
        CliResult rerun = runWithStdin("", "run", saved.toString());
        assertThat(rerun.status()).as(rerun.out() + rerun.err()).isEqualTo(0);
        assertThat(rerun.out()).contains("when meta has a leader");
    }

    @Test
    void reportsSaveFailureWithItsLocation() {
        CliResult result = runWithStdin("advance 1s\nsave " + directory + "/nosuch/saved.yaml\n", "shell");
        assertThat(result.err())
                .isEqualTo("wavetank: shell:2:6: '" + directory
                        + "/nosuch/saved.yaml' cannot be written: No such file or directory\n");
        assertThat(result.status()).isEqualTo(3);
    }

    @Test
    void explainsATopologyOrAScenario() throws IOException {
        assertThat(runWithStdin("", "explain", "quorum").out()).startsWith("Quorum of 1 group: 1 safe");
        assertThat(runWithStdin("", "explain", "--topology", "c1:3", "placement", "--replicas", "3")
                        .out())
                .startsWith("A new stream with 3 replicas would be placed on 3 servers, in cluster c1");
        Path file = directory.resolve("s.yaml");
        Files.writeString(
                file,
                """
                scenario: s
                servers: 3
                streams: [{name: ORDERS, replicas: 3}]
                timeline:
                  - {at: 1s, kill: leader of ORDERS}
                  - {when: ORDERS has a leader}
                  - {explain: leader ORDERS}
                  - {explain: 'peer-remove ${leader of ORDERS}'}
                """);
        CliResult atEnd = runWithStdin("", "explain", "-f", file.toString(), "leader", "ORDERS");
        assertThat(atEnd.out()).contains("leaderless for", "is killed (was leader)");
        assertThat(runWithStdin("", "run", file.toString()).out())
                .contains("explain leader ORDERS\nORDERS: n", "This was a dry run; the cluster is unchanged.", "PASS");
        CliResult json =
                runWithStdin("", "explain", "--json", "-f", file.toString(), "--at", "500ms", "placement", "ORDERS");
        assertThat(json.out())
                .startsWith("{\"question\":\"placement\",\"stream\":\"ORDERS\",\"at_us\":500000,")
                .endsWith("}\n");
        assertThat(runWithStdin("", "run", "--json", file.toString()).out())
                .contains("{\"type\":\"explain\",\"question\":\"leader\",\"group\":\"ORDERS\"");
    }

    @Test
    void invalidExplainQueryExitsWithStatusThree() {
        CliResult unknown = runWithStdin("", "explain", "leader", "ORDERS");
        assertThat(unknown.status()).isEqualTo(3);
        assertThat(unknown.err()).startsWith("wavetank: explain: unknown stream 'ORDERS' (known: meta)");
        assertThat(runWithStdin("", "explain", "why").err()).startsWith("wavetank: explain: unknown question 'why'");
    }
}
