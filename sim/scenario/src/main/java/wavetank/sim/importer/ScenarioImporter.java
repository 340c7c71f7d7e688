package wavetank.sim.importer;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import wavetank.core.api.common.ApiTime;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.ScenarioException;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.scenario.file.ScenarioWriter;

/** Converts captures of a real cluster into a scenario file. */
public final class ScenarioImporter {
    /**
     * The result of an import.
     *
     * @param text the scenario as YAML
     * @param notes one sentence per assumption or omission
     * @param names the pseudonym mapping, one line per name; empty unless the import was anonymized
     */
    public record Result(String text, List<String> notes, List<String> names) {}

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String TIMELINE = "timeline";

    private static final String SUGGESTION =
            """
            # What would happen if? For example:
            # timeline:
            #   - {at: 10s, kill: SERVER}
            #   - {after: 30s, show: nats stream report}
            """;

    private ScenarioImporter() {}

    /**
     * Imports with real names. Only names that are invalid in a scenario are changed.
     *
     * @throws CaptureException if the files cannot be converted
     */
    public static Result importWithRealNames(List<CaptureFile> files) {
        ImportNotes notes = new ImportNotes();
        return importFiles(
                files,
                notes,
                new SanitizingNameMapper(notes),
                " of " + files.stream().map(CaptureFile::shortName).collect(Collectors.joining(", ")));
    }

    /**
     * Imports with pseudonyms instead of real names.
     *
     * @param knownPseudonyms {@link Result#names} from an earlier import of the same cluster, or an empty list
     * @throws CaptureException if the files cannot be converted or the pseudonym list is malformed
     */
    public static Result importAnonymized(List<CaptureFile> files, List<String> knownPseudonyms) {
        PseudonymMapper names = new PseudonymMapper(knownPseudonyms);
        Result result = importFiles(files, new ImportNotes(), names, "");
        return new Result(result.text(), result.notes(), names.toLines());
    }

    private static Result importFiles(List<CaptureFile> files, ImportNotes notes, NameMapper names, String sources) {
        CapturedResponses responses = new CapturedResponses();
        files.forEach(file -> file.addTo(responses));
        try {
            CapturedCluster real =
                    new ClusterRenamer(names).rename(new ClusterReconstructor(responses, notes).reconstruct());
            CapturedCluster live = new RelaxedOptions(real, notes).apply();
            Scenario scenario = new ScenarioConverter(live, notes).convert(title(live));
            responses
                    .unknownSettings()
                    .forEach(
                            setting -> notes.add("streams", "settings that wavetank does not know, left out", setting));
            String header = ScenarioWriter.formatComment(
                    "Made by wavetank import" + sources + ". Comments say what was assumed or left out.");
            String text = header + ScenarioWriter.format(scenario, notes) + timeline(live, notes);
            ScenarioReader.read("", text);
            return new Result(text, notes.all(), List.of());
        } catch (CaptureException e) {
            throw new CaptureException(files.get(0).name() + ": " + e.getMessage());
        } catch (ScenarioException e) {
            throw new CaptureException(
                    files.get(0).name() + ": no scenario can be made of what was captured: " + e.problem());
        }
    }

    private static String title(CapturedCluster live) {
        return live.time().isAfter(ApiTime.ZERO)
                ? "A cluster as it was on " + MINUTE.format(live.time())
                : "A cluster as captured";
    }

    /** Returns a timeline that kills the servers that were down, or a commented-out example if none were. */
    private static String timeline(CapturedCluster live, ImportNotes notes) {
        List<String> down = live.servers().stream()
                .filter(CapturedCluster.Server::isDown)
                .map(CapturedCluster.Server::name)
                .toList();
        if (down.isEmpty()) {
            return SUGGESTION.replace(
                    "SERVER", live.metaLeader().orElse(live.servers().get(0).name()));
        }
        StringBuilder text = new StringBuilder();
        down.forEach(name ->
                notes.add(TIMELINE, "killed at the beginning, for they were down when the capture was made", name));
        notes.above(TIMELINE).forEach(note -> text.append(ScenarioWriter.formatComment(note)));
        text.append("timeline:\n");
        down.forEach(name -> text.append("  - {kill: ").append(name).append("}\n"));
        return text.append("show: [nats server report jetstream, nats stream report]\n")
                .toString();
    }
}
