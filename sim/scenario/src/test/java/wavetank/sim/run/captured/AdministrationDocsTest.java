package wavetank.sim.run.captured;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;

/**
 * Checks that the two administration scenarios reproduce the samples in the NATS documentation on cluster
 * administration, and pass for any seed.
 */
final class AdministrationDocsTest {
    /** For more seeds, run {@code ./wavetank sweep scenarios/administration.yaml --seeds 1..1000}. */
    private static final int CAMPAIGN_SEEDS = 40;

    private static final String SINGLE_CLUSTER = "administration.yaml";
    private static final String SUPERCLUSTER = "administration-supercluster.yaml";

    private static final String OUTDATED_REPLICA_SAMPLE = "9-stream-info";
    private static final String SUPERCLUSTER_STEP_DOWN_SAMPLE = "6-meta-step-down-supercluster";

    /**
     * Maps a sample to the alternative output that some seeds produce.
     *
     * <p>{@code 9-stream-info}: the new replica catches up immediately, because its Raft node already exists when the
     * leader's add-peer entry arrives. A real server is still creating the node at that point, and discovers the leader
     * one heartbeat later.
     *
     * <p>{@code 6-meta-step-down-supercluster}: the votes cross the gateways faster than the old leader's last entries.
     * The new leader gets its first responses from the other clusters only with the next heartbeat, and the CLI's polls
     * fail until then.
     */
    private static final ImmutableMap<String, String> ALTERNATIVE_SAMPLES = ImmutableMap.of(
            OUTDATED_REPLICA_SAMPLE, "9-stream-info-caught-up", SUPERCLUSTER_STEP_DOWN_SAMPLE, "6-meta-step-down-late");

    /** Sample names by scenario. */
    private static final SortedMap<String, List<String>> SAMPLES = new TreeMap<>();

    static {
        SAMPLES.put(
                SINGLE_CLUSTER,
                List.of(
                        "1-stream-add",
                        "3-stream-step-down",
                        "5-help",
                        "6-meta-step-down",
                        "7-server-peer-remove",
                        "8-stream-peer-remove",
                        OUTDATED_REPLICA_SAMPLE));
        SAMPLES.put(
                SUPERCLUSTER,
                List.of(
                        "2-stream-report",
                        "4-server-report-all-up",
                        "4-server-report-one-stopped",
                        SUPERCLUSTER_STEP_DOWN_SAMPLE));
    }

    /**
     * Matches a sample's header line, such as {@code $ 2: nats server report jetstream}, which selects the output of
     * the command's second execution.
     */
    private static final Pattern COMMAND_HEADER = Pattern.compile("\\$ (\\d): (.*)\n");

    private static RecordingOutput run(String file, long seed, CliStyle style) {
        Scenario scenario = RunResources.scenario(file);
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(scenario, seed, style, recorder).run(OptionalLong.empty());
        assertThat(recorder.failures()).as("%s, seed %d", file, seed).isEmpty();
        assertThat(result.verdict()).as("%s, seed %d", file, seed).isEqualTo(RunResult.Verdict.PASS);
        return recorder;
    }

    /** Returns the difference between a sample and the run's output, or an empty string. */
    private static String difference(String name, RecordingOutput recorder) {
        String text = RunResources.resource("page/" + name + ".txt");
        StringBuilder output = new StringBuilder();
        Matcher command = COMMAND_HEADER.matcher(text);
        int bodyStart = 0;
        while (command.find()) {
            output.append(recorder.output(Integer.parseInt(command.group(1)), command.group(2)));
            bodyStart = command.end();
        }
        return new OutputPattern(name, text.substring(bodyStart))
                .difference(output.toString())
                .orElse("");
    }

    /** Returns the difference for each sample that the run does not reproduce. */
    private static SortedMap<String, String> differences(String file, RecordingOutput recorder) {
        SortedMap<String, String> differencesBySample = new TreeMap<>();
        for (String sample : SAMPLES.getOrDefault(file, List.of())) {
            String difference = difference(sample, recorder);
            if (!difference.isEmpty()) {
                differencesBySample.put(sample, difference);
            }
        }
        return differencesBySample;
    }

    @ParameterizedTest
    @ValueSource(strings = {SINGLE_CLUSTER, SUPERCLUSTER})
    void outputMatchesDocumentationSamples(String file) {
        assertThat(differences(file, run(file, 1, CliStyle.DOCS)).values()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({SINGLE_CLUSTER + ",2,11", SUPERCLUSTER + ",2,11"})
    void samplesMatchForOtherSeeds(String file, long from, long to) {
        checkSeeds(file, from, to, CliStyle.DOCS);
    }

    @ParameterizedTest
    @CsvSource({SINGLE_CLUSTER + ",12,20", SUPERCLUSTER + ",12,20"})
    void scenariosPassInModernStyle(String file, long from, long to) {
        checkSeeds(file, from, to, CliStyle.MODERN);
    }

    @Tag("campaign")
    @ParameterizedTest
    @CsvSource({SINGLE_CLUSTER + ",DOCS", SUPERCLUSTER + ",DOCS", SINGLE_CLUSTER + ",MODERN", SUPERCLUSTER + ",MODERN"})
    void scenariosPassForManySeeds(String file, CliStyle style) {
        checkSeeds(file, 1, CAMPAIGN_SEEDS, style);
    }

    /** Checks a range of seeds. Up to a third of them can produce one of the {@link #ALTERNATIVE_SAMPLES}. */
    private static void checkSeeds(String file, long from, long to, CliStyle style) {
        int alternativeCount = 0;
        for (long seed = from; seed <= to; seed++) {
            RecordingOutput recorder = run(file, seed, style);
            SortedMap<String, String> differences =
                    style == CliStyle.DOCS ? differences(file, recorder) : new TreeMap<>();
            for (String sample : List.copyOf(differences.keySet())) {
                String alternative = ALTERNATIVE_SAMPLES.getOrDefault(sample, "");
                if (!alternative.isEmpty() && difference(alternative, recorder).isEmpty()) {
                    differences.remove(sample);
                    alternativeCount++;
                }
            }
            assertThat(differences.values()).as("%s, seed %d", file, seed).isEmpty();
        }
        assertThat(alternativeCount).as("runs with an alternative sample").isLessThanOrEqualTo((int) (to - from) / 3);
    }
}
