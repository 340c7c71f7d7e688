package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.output.ResultDirectory;
import wavetank.sim.cli.output.RunInputs;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.OutputPaths;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.TextFileWriter;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.serve.SessionRecording;

/** The {@code replay} command, which reruns a recording and compares the outcome with it. */
@Command(
        description = "Replay a recording and verify that the outcome is the same.",
        sortOptions = false,
        customSynopsis = "wavetank replay FILE [--trace FILE]")
public final class ReplayCommand implements Callable<Integer> {
    private final CliConsole console;

    @Parameters(paramLabel = "FILE", description = "A file written by run --record or serve --record.")
    private String recording = "";

    @Option(names = "--trace", paramLabel = "FILE", description = "Write a trace of all messages and state changes.")
    private String trace = "";

    public ReplayCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        List<String> recorded = ScenarioFiles.readText(recording, ResultDirectory.RECORDING_FILE_NAME)
                .lines()
                .toList();
        OutputPaths.checkDistinct(List.of(recording), trace);
        try (TextFileWriter traceFile = trace.isEmpty() ? null : new TextFileWriter(trace)) {
            Optional<Consumer<String>> traceSink =
                    Optional.ofNullable(traceFile).map(file -> file::append);
            return !recorded.isEmpty() && RunInputs.isHeader(recorded.get(0))
                    ? replayRuns(recorded, traceSink)
                    : replaySession(recorded, traceSink);
        } catch (SessionRecording.InvalidRecordingException e) {
            throw new UsageException(recording + ": " + e.getMessage());
        }
    }

    private int replayRuns(List<String> recorded, Optional<Consumer<String>> traceSink) {
        int status = ExitCodes.OK;
        for (int from = 0; from < recorded.size(); ) {
            int end = from + 1;
            while (end < recorded.size() && !RunInputs.isHeader(recorded.get(end))) {
                end++;
            }
            status = Math.max(status, replayRun(recorded.subList(from, end), traceSink));
            from = end;
        }
        return status;
    }

    /** Replays one run and compares its events with the recorded ones, line by line. */
    private int replayRun(List<String> recorded, Optional<Consumer<String>> traceSink) {
        RunInputs run = RunInputs.parse(recorded.get(0));
        traceSink.ifPresent(trace -> trace.accept(run.traceHeader()));
        List<String> replayed = new ArrayList<>();
        run.replay(replayed::add, traceSink);
        int firstDifference = 0;
        while (firstDifference < replayed.size()
                && firstDifference < recorded.size()
                && replayed.get(firstDifference).equals(recorded.get(firstDifference))) {
            firstDifference++;
        }
        boolean isIdentical = firstDifference == replayed.size() && firstDifference == recorded.size();
        console.out()
                .accept(run.file() + " seed " + run.seed() + ": "
                        + (isIdentical
                                ? "matches the recording"
                                : "differs from the recording at line " + (firstDifference + 1))
                        + "\n");
        if (!isIdentical) {
            console.out()
                    .accept("  recorded: " + lineAt(recorded, firstDifference) + "\n  replayed: "
                            + lineAt(replayed, firstDifference) + "\n");
        }
        return isIdentical ? ExitCodes.OK : ExitCodes.FAILED;
    }

    private static String lineAt(List<String> lines, int index) {
        return index < lines.size() ? lines.get(index) : "(end of output)";
    }

    /**
     * Replays a recording written by {@code serve --record} and compares the resulting digest with the recorded one.
     */
    private int replaySession(List<String> recorded, Optional<Consumer<String>> traceSink)
            throws SessionRecording.InvalidRecordingException {
        SessionRecording.ReplayResult outcome = SessionRecording.replay(recorded, traceSink);
        console.out()
                .accept(recording + ": " + outcome.inputs() + " inputs, " + DurationFormat.format(outcome.time())
                        + ", digest "
                        + Long.toHexString(outcome.replayedDigest())
                        + (outcome.matches()
                                ? ", matches the recording"
                                : ", but the recording has digest " + Long.toHexString(outcome.recordedDigest()))
                        + "\n");
        return outcome.matches() ? ExitCodes.OK : ExitCodes.FAILED;
    }
}
