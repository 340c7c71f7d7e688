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
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.Scenario;

/** The two scenarios of the documentation's page on administration show its samples, and pass whatever the seed. */
final class AdministrationPageTest {
    /** More of them: {@code ./wavetank sweep scenarios/administration.yaml --seeds 1..1000}. */
    private static final int CAMPAIGN_SEEDS = 40;

    private static final String ONE_CLUSTER = "administration.yaml";
    private static final String SUPERCLUSTER = "administration-supercluster.yaml";

    private static final String OUTDATED = "9-stream-info";
    private static final String SUPERCLUSTER_STEP_DOWN = "6-meta-step-down-supercluster";

    /**
     * What some runs print instead of a sample. 9: the new replica has caught up at once, because its member was there when the leader's entry that counts it
     * came; in a real server it is still being made then, and hears of the leader a heartbeat later. 6: the votes were faster between the clusters than the old
     * leader's last entries, so that the new leader waits for its first answers from there until the next heartbeat; the tool asks in vain meanwhile.
     */
    private static final ImmutableMap<String, String> ALTERNATIVE_SAMPLES =
            ImmutableMap.of(OUTDATED, "9-stream-info-caught-up", SUPERCLUSTER_STEP_DOWN, "6-meta-step-down-late");

    /** The samples, by scenario. */
    private static final SortedMap<String, List<String>> SAMPLES = new TreeMap<>();

    static {
        SAMPLES.put(
                ONE_CLUSTER,
                List.of(
                        "1-stream-add",
                        "3-stream-step-down",
                        "5-help",
                        "6-meta-step-down",
                        "7-server-peer-remove",
                        "8-stream-peer-remove",
                        OUTDATED));
        SAMPLES.put(
                SUPERCLUSTER,
                List.of(
                        "2-stream-report",
                        "4-server-report-all-up",
                        "4-server-report-one-stopped",
                        SUPERCLUSTER_STEP_DOWN));
    }

    /** {@code $ 2: nats server report jetstream}: what the second run of that command printed. */
    private static final Pattern COMMAND = Pattern.compile("\\$ (\\d): (.*)\n");

    private static RecordingOutput run(String file, long seed, CliStyle style) {
        Scenario scenario = RunResources.scenario(file);
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(scenario, seed, style, recorder).run(OptionalLong.empty());
        assertThat(recorder.failures()).as("%s, seed %d", file, seed).isEmpty();
        assertThat(result.verdict()).as("%s, seed %d", file, seed).isEqualTo(RunResult.Verdict.PASS);
        return recorder;
    }

    /** What is wrong with a sample in a run; empty when nothing is. */
    private static String difference(String name, RecordingOutput recorder) {
        String text = RunResources.resource("page/" + name + ".txt");
        StringBuilder output = new StringBuilder();
        Matcher command = COMMAND.matcher(text);
        int body = 0;
        while (command.find()) {
            output.append(recorder.output(Integer.parseInt(command.group(1)), command.group(2)));
            body = command.end();
        }
        return new OutputPattern(name, text.substring(body))
                .difference(output.toString())
                .orElse("");
    }

    /** The samples that are not in a run, with what is wrong. */
    private static SortedMap<String, String> differences(String file, RecordingOutput recorder) {
        SortedMap<String, String> all = new TreeMap<>();
        for (String sample : SAMPLES.getOrDefault(file, List.of())) {
            String difference = difference(sample, recorder);
            if (!difference.isEmpty()) {
                all.put(sample, difference);
            }
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE_CLUSTER, SUPERCLUSTER})
    void runPrintsTheSamplesOfThePage(String file) {
        assertThat(differences(file, run(file, 1, CliStyle.DOCS)).values()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({ONE_CLUSTER + ",2,11", SUPERCLUSTER + ",2,11"})
    void samplesMatchForOtherSeeds(String file, long from, long to) {
        checkSeeds(file, from, to, CliStyle.DOCS);
    }

    @ParameterizedTest
    @CsvSource({ONE_CLUSTER + ",12,20", SUPERCLUSTER + ",12,20"})
    void scenariosPassInModernStyle(String file, long from, long to) {
        checkSeeds(file, from, to, CliStyle.MODERN);
    }

    @Tag("campaign")
    @ParameterizedTest
    @CsvSource({ONE_CLUSTER + ",DOCS", SUPERCLUSTER + ",DOCS", ONE_CLUSTER + ",MODERN", SUPERCLUSTER + ",MODERN"})
    void samplesMatchForManySeeds(String file, CliStyle style) {
        checkSeeds(file, 1, CAMPAIGN_SEEDS, style);
    }

    /** Some runs may print something else: see {@link #ALTERNATIVE_SAMPLES}. */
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
        assertThat(alternativeCount).as("samples that look otherwise").isLessThanOrEqualTo((int) (to - from) / 3);
    }
}
