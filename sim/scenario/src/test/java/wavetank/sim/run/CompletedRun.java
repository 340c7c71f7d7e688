package wavetank.sim.run;

import java.util.List;
import java.util.OptionalLong;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.scenario.file.ScenarioReader;

/** A scenario played to its end: what its commands printed and what did not come as expected. */
public final class CompletedRun {
    private final RecordingOutput recorder = new RecordingOutput();

    private CompletedRun() {}

    /** {@code text} is a scenario file. */
    public static CompletedRun run(String text) {
        return run(text, 1);
    }

    public static CompletedRun run(String text, long seed) {
        CompletedRun completed = new CompletedRun();
        new ScenarioRun(ScenarioReader.read("play.yaml", text), seed, CliStyle.MODERN, completed.recorder)
                .run(OptionalLong.empty());
        return completed;
    }

    /** What was expected and did not come, and broken rules. */
    public List<String> failures() {
        return recorder.failures();
    }

    /** What that command printed when it ran for the first time. */
    public String output(String command) {
        return output(1, command);
    }

    /** What the {@code n}-th run of that command printed; counts from 1. */
    public String output(int n, String command) {
        return recorder.output(n, command);
    }

    /** What was told of groups: who led them, who joined. */
    public List<String> clusterEvents() {
        return recorder.clusterEvents();
    }

    /** What commands printed that went on listening. */
    public String backgroundOutput() {
        return recorder.backgroundOutput();
    }

    /** The command's printed lines that contain {@code substring}, without blanks around them. */
    public List<String> lines(String command, String substring) {
        return output(command)
                .lines()
                .filter(l -> l.contains(substring))
                .map(String::strip)
                .toList();
    }
}
