package wavetank.sim.serve;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;

/** Collects the output of control commands for their responses. Other cluster events are ignored. */
final class ControlOutput extends NoOpOutput {
    private final List<String> results = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    /** Returns the output collected since the previous call, and clears it. */
    ControlResponse drainResponse() {
        ControlResponse response = errors.isEmpty()
                ? ControlResponse.ok(String.join("\n", results))
                : ControlResponse.error(String.join("\n", errors));
        results.clear();
        errors.clear();
        return response;
    }

    @Override
    public void onEntry(long time, String line) {
        results.add(DurationFormat.format(time) + " " + line);
    }

    @Override
    public void onCommandFinished(long time, String line, int exit, String stdout, String stderr) {
        String text = (stdout + stderr).stripTrailing();
        if (exit == 0) {
            results.add(text);
        } else {
            errors.add(text);
        }
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        errors.add(outcome.text() + ": " + outcome.description());
    }
}
