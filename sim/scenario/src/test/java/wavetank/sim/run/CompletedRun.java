package wavetank.sim.run;

import java.util.List;
import java.util.OptionalLong;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.scenario.file.ScenarioReader;

/** A scenario that has been run to its end, with its command output and failures. */
public final class CompletedRun {
    private final RecordingOutput recorder = new RecordingOutput();

    private CompletedRun() {}

    /** Runs a scenario given as YAML with seed 1. */
    public static CompletedRun run(String yaml) {
        return run(yaml, 1);
    }

    public static CompletedRun run(String yaml, long seed) {
        CompletedRun completed = new CompletedRun();
        new ScenarioRun(ScenarioReader.read("test.yaml", yaml), seed, CliStyle.MODERN, completed.recorder)
                .run(OptionalLong.empty());
        return completed;
    }

    /** Returns the failed expectations and the lines of any violation report. */
    public List<String> failures() {
        return recorder.failures();
    }

    /** Returns the output of the first execution of a command. */
    public String output(String command) {
        return output(1, command);
    }

    /** Returns the output of the {@code n}-th execution of a command, counting from 1. */
    public String output(int n, String command) {
        return recorder.output(n, command);
    }

    /** Returns the logged elections and peer changes. */
    public List<String> clusterEvents() {
        return recorder.clusterEvents();
    }

    /** Returns the output of background commands. */
    public String backgroundOutput() {
        return recorder.backgroundOutput();
    }

    /** Returns the stripped output lines of a command that contain {@code substring}. */
    public List<String> lines(String command, String substring) {
        return output(command)
                .lines()
                .filter(l -> l.contains(substring))
                .map(String::strip)
                .toList();
    }
}
