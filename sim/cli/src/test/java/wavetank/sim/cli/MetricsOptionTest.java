package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.support.ExitCodes;

/** Tests of {@code run --metrics}, including conformance to the OpenMetrics grammar. */
final class MetricsOptionTest {
    private static final String LOAD_SCENARIO =
            """
            scenario: A server is killed under load
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, consumers: [{name: WORK}]}]
            workload:
              - publish: {to: orders.new, rate: 100/s}
              - consume: {stream: ORDERS, consumer: WORK}
            timeline: [{at: 1s, kill: n2, for: 1s}]
            run for: 3s
            settle: no
            """;

    private static final Pattern METADATA_LINE = Pattern.compile("# (TYPE|HELP) ([a-z_]+) (.+)");
    private static final String LABEL = "[a-z_]+=\"(?:[^\"\\\\\\n]|\\\\[\"\\\\n])*\"";
    private static final Pattern SAMPLE =
            Pattern.compile("([a-z_]+)(\\{" + LABEL + "(?:," + LABEL + ")*\\})? (\\d+) (\\d+\\.\\d{3})");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String scenario = "";

    @BeforeEach
    void setUp() throws IOException {
        scenario =
                Files.writeString(directory.resolve("load.yaml"), LOAD_SCENARIO).toString();
    }

    private String metrics(String file) throws IOException {
        Path metrics = directory.resolve("metrics.txt");
        assertThat(CliResult.run("run", file, "--metrics", metrics.toString()).status())
                .isZero();
        return Files.readString(metrics);
    }

    @Test
    void measuresServersStreamsConsumersAndReplicas() throws IOException {
        String metrics = metrics(scenario);
        CliGoldenFiles.compare("metrics.txt", metrics);
        assertThat(metrics(scenario)).isEqualTo(metrics);
    }

    /**
     * Each family is contiguous and starts with its type, timestamps increase within a series, and counters never
     * decrease.
     */
    @Test
    void followsTheOpenMetricsGrammar() throws IOException {
        List<String> lines = metrics("scenarios/administration.yaml").lines().toList();
        Set<String> families = new HashSet<>();
        SortedMap<String, Double> lastTimeBySeries = new TreeMap<>();
        SortedMap<String, Long> lastValueBySeries = new TreeMap<>();
        String family = "";
        String type = "";
        for (String line : lines.subList(0, lines.size() - 1)) {
            Matcher meta = METADATA_LINE.matcher(line);
            if (meta.matches()) {
                if (meta.group(1).equals("TYPE")) {
                    family = meta.group(2);
                    type = meta.group(3);
                    assertThat(families.add(family)).as(line).isTrue();
                }
                assertThat(meta.group(2)).isEqualTo(family);
                continue;
            }
            Matcher sample = SAMPLE.matcher(line);
            assertThat(sample.matches()).as(line).isTrue();
            assertThat(sample.group(1)).isEqualTo(type.equals("counter") ? family + "_total" : family);
            String series = sample.group(1) + sample.group(2);
            double time = Double.parseDouble(sample.group(4));
            assertThat(time).as(line).isGreaterThan(lastTimeBySeries.getOrDefault(series, 0.0));
            lastTimeBySeries.put(series, time);
            long value = Long.parseLong(sample.group(3));
            assertThat(value)
                    .as(line)
                    .isGreaterThanOrEqualTo(type.equals("counter") ? lastValueBySeries.getOrDefault(series, 0L) : 0);
            lastValueBySeries.put(series, value);
        }
        assertThat(families).hasSizeGreaterThan(30);
        assertThat(lines.get(lines.size() - 1)).isEqualTo("# EOF");
    }

    @Test
    void collectingMetricsDoesNotChangeTheRun() {
        String[] plainArgs = {"run", "scenarios/administration.yaml", "--json"};
        String[] argsWithMetrics = {
            "run",
            "scenarios/administration.yaml",
            "--json",
            "--metrics",
            directory.resolve("m").toString()
        };
        assertThat(CliResult.run(argsWithMetrics)).isEqualTo(CliResult.run(plainArgs));
    }

    @Test
    void rejectsMultipleRuns() {
        assertThat(CliResult.run(
                        "run",
                        scenario,
                        "--seeds",
                        "1..2",
                        "--metrics",
                        directory.resolve("m").toString()))
                .isEqualTo(new CliResult(
                        ExitCodes.BAD_INPUT,
                        "",
                        "wavetank: --metrics requires a single run: choose one scenario and one --seed\n"));
    }
}
