package wavetank.sim.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.CliResult;
import wavetank.sim.cli.support.ExitCodes;

/** Imports captures of a real cluster and checks the reports of the simulated one. */
final class ImportCommandTest {
    private static final String CAPTURES = "sim/testdata/importer/";

    /** The report that the real {@code nats} CLI printed when the archive was captured. */
    private static final String REAL_STREAMS =
            """
            │ JOBS   │ File    │                │ 1         │ 70       │ 3.0 KiB │ 0    │ 0       │ 0         │ e1*, e2, e3 │
            │ COPY   │ File    │ cluster: west  │ 0         │ 850      │ 282 KiB │ 0    │ 0       │ 0         │ w2*         │
            │ ORDERS │ File    │ cluster: east  │ 2         │ 850      │ 282 KiB │ 0    │ 0       │ 0         │ e1, e2, e3* │
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String scenario = "";

    @BeforeEach
    void setUp() {
        scenario = directory.resolve("cluster.yaml").toString();
    }

    private CliResult runImport(String... captures) {
        String[] words = new String[captures.length + 3];
        words[0] = "import";
        for (int i = 0; i < captures.length; i++) {
            words[i + 1] = CAPTURES + captures[i];
        }
        words[captures.length + 1] = "-o";
        words[captures.length + 2] = scenario;
        return CliResult.run(words);
    }

    @Test
    void importedClusterReportsMatchTheRealOnes() {
        CliResult result = runImport("five-servers.zip");
        assertThat(result.status()).isEqualTo(ExitCodes.OK);
        assertThat(result.out()).isEmpty();
        assertThat(result.err().lines()).allMatch(line -> line.startsWith("wavetank: "));
        assertThat(CliResult.run("check", scenario).out()).isEqualTo(scenario + ": ok\n");
        CliResult run = CliResult.run("run", scenario);
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains(REAL_STREAMS, "│ e1              │ FUAb2o1o │ yes    │");
    }

    /**
     * Covers KV buckets, object stores, counters, mirrors, sources, transforms, filtered work queues, sealed streams
     * and duplicate names.
     */
    @Test
    void importedStreamsOfEveryKindRun() {
        assertThat(runImport("kinds.ndjson").status()).isEqualTo(ExitCodes.OK);
        CliResult run = CliResult.run("run", scenario);
        assertThat(run.err()).isEmpty();
        assertThat(run.out())
                .contains("│ AGG       │ File    │           │ 0         │ 100      │ 12 KiB  │", "\nPASS ");
    }

    @Test
    void explainWorksOnAnImportedCluster() {
        runImport("one-down.zip");
        assertThat(CliResult.run("explain", "-f", scenario, "quorum", "INVOICES")
                        .out())
                .contains("quorum 2 of 3, one failure from losing it; e1 leads");
        assertThat(CliResult.run("explain", "-f", scenario, "leader", "ORDERS").out())
                .contains("ORDERS: e3 leads");
        assertThat(CliResult.run("explain", "-f", scenario, "peer-remove", "w1").out())
                .contains("Removing w1 from west");
    }

    @Test
    void printsToStdoutWithoutOutputOption() {
        CliResult printed = CliResult.run("import", CAPTURES + "later.ndjson");
        assertThat(printed.out()).startsWith("# Made by wavetank import of later.ndjson.");
        runImport("later.ndjson");
        assertThat(Path.of(scenario)).hasContent(printed.out());
    }

    @Test
    void storesAndReusesPseudonyms() throws IOException {
        String[] words = {"import", CAPTURES + "later.ndjson", "--anonymize", "-o", scenario};
        assertThat(CliResult.run(words).status()).isEqualTo(ExitCodes.OK);
        Path names = Path.of(scenario + ".names");
        assertThat(names).content().contains("server n1 = e1\n");
        Files.writeString(names, Files.readString(names).replace("server n1 = e1\n", "server n77 = e1\n"));
        CliResult.run(words);
        assertThat(Path.of(scenario)).content().contains("{name: n77,");
    }

    @Test
    void invalidCaptureExitsWithStatusThree() {
        CliResult result = CliResult.run("import", "pom.xml");
        assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(result.err())
                .isEqualTo("wavetank: pom.xml: not a capture: expected a 'nats audit gather' archive or the output of"
                        + " 'nats server request jetstream --all' is wanted\n");
        assertThat(CliResult.run("import", "nosuch.zip").err()).isEqualTo("wavetank: nosuch.zip: no such file\n");
        assertThat(CliResult.run("import", CAPTURES + "later.ndjson", "-o", "no/such/x")
                        .err())
                .isEqualTo("wavetank: no/such/x: cannot be written: No such file or directory\n");
    }
}
