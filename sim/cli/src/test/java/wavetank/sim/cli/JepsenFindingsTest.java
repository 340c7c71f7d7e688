package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.model.Scenario;

/**
 * Reproduces Jepsen's findings on NATS with two seeds per scenario. The table in
 * {@code docs/how-to/reproduce-jepsen-findings.md} uses 100 seeds.
 */
final class JepsenFindingsTest {
    private static final String RUNS = "2";

    /** The run counts in one row of the sweep table. */
    private record Row(String lossyRuns, String divergentRuns, String failed) {}

    private static Map<String, Row> rows(Iterable<String> lines) {
        Map<String, Row> rows = new LinkedHashMap<>();
        for (String line : lines) {
            List<String> cells = Splitter.onPattern(" {2,}").splitToList(line.strip());
            if (cells.size() == 8 && cells.get(2).matches("\\d+")) {
                rows.put(cells.get(0), new Row(cells.get(4), cells.get(6), cells.get(7)));
            }
        }
        return rows;
    }

    private static Row row(Map<String, Row> rows, String title) {
        Row row = rows.get(title);
        if (row == null) {
            throw new AssertionError("no row for " + title);
        }
        return row;
    }

    @Test
    void onlyPowerFailuresLoseDataAndOnlyBitFlipsCauseDivergence() {
        CliResult sweep = CliResult.run("sweep", "scenarios/jepsen", "--seeds", "1.." + RUNS);
        assertThat(sweep.status()).as(sweep.out()).isEqualTo(ExitCodes.OK);
        Map<String, Row> rows = rows(sweep.out().lines().toList());
        List<String> titlesWithoutFindings = new ArrayList<>();
        rows.forEach((title, row) -> {
            if (row.equals(new Row("0", "0", "0"))) {
                titlesWithoutFindings.add(title);
            }
        });
        assertThat(row(rows, "Coordinated power failure with the default sync interval")
                        .lossyRuns())
                .isEqualTo(RUNS);
        assertThat(row(rows, "A single power failure loses acknowledged messages")
                        .lossyRuns())
                .isEqualTo(RUNS);
        assertThat(row(rows, "Bit flips in the message files of a minority").divergentRuns())
                .isEqualTo(RUNS);
        assertThat(row(rows, "Bit flips in the snapshots of a minority").divergentRuns())
                .isEqualTo(RUNS);
        assertThat(titlesWithoutFindings).hasSize(rows.size() - 4);
    }

    @Test
    void guideListsEveryScenarioAndReportsNoFailedRuns() throws IOException {
        Map<String, Row> documented =
                rows(Files.readAllLines(Path.of("docs", "how-to", "reproduce-jepsen-findings.md")));
        List<String> titles = ScenarioFiles.load(
                        List.of("scenarios/jepsen"),
                        Optional.empty(),
                        CliConsole.piped(text -> {}, text -> {}, new TreeMap<>()))
                .stream()
                .map(Scenario::title)
                .toList();
        assertThat(documented.keySet()).containsExactlyElementsOf(titles);
        assertThat(documented.values()).extracting(Row::failed).containsOnly("0");
    }
}
