package wavetank.sim.run.output;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.check.Invariant;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;

/**
 * The user-facing report of an invariant violation.
 *
 * @param at time in µs since the start of the timeline
 * @param step number of the simulation event at which the violation was detected
 * @param group name of the stream or consumer, with its Raft group name
 * @param servers names of the servers involved
 * @param faults the most recent faults, oldest first
 * @param reproduceCommand command line that reproduces the violation
 * @param shrinkCommand command line that reduces the scenario to a smaller one with the same violation
 */
public record ViolationReport(
        Invariant invariant,
        long at,
        long step,
        long seed,
        String group,
        List<String> servers,
        String expected,
        String actual,
        List<String> faults,
        String reproduceCommand,
        String shrinkCommand) {
    public ViolationReport {
        servers = List.copyOf(servers);
        faults = List.copyOf(faults);
    }

    /** Formats the report as lines of text. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("VIOLATION " + invariant + " " + invariant.title() + " at " + DurationFormat.format(at) + " step "
                + Numbers.formatGrouped(step) + " seed " + seed);
        lines.add("  group: " + group);
        lines.add("  servers: " + (servers.isEmpty() ? "none" : String.join(", ", servers)));
        lines.add("  expected: " + expected);
        lines.add("  actual: " + actual);
        lines.add("  faults: " + (faults.isEmpty() ? "none" : String.join(", ", faults)));
        lines.add("  reproduce: " + reproduceCommand);
        lines.add("  shrink: " + shrinkCommand);
        return lines;
    }
}
