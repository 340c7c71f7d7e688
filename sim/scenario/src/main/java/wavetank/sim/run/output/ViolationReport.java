package wavetank.sim.run.output;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.check.Invariant;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.text.Numbers;

/**
 * What a reader is told of a broken rule (section 6.1 of the fault model).
 *
 * @param at µs since t0
 * @param step number of the event that showed it
 * @param group as people call it, with the name of its RAFT group
 * @param servers names
 * @param faults the last ones before it, oldest first
 * @param reproduceCommand the command that shows it again
 * @param shrinkCommand the command that leaves out of the scenario what it does not take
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

    /** The report, line by line. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("VIOLATION " + invariant + " " + invariant.title() + " at " + DurationFormat.format(at) + " step "
                + Numbers.formatGrouped(step) + " seed " + seed);
        lines.add("  group: " + group);
        lines.add("  servers: " + (servers.isEmpty() ? "none" : String.join(", ", servers)));
        lines.add("  expected: " + expected);
        lines.add("  actual: " + actual);
        lines.add("  faults: " + (faults.isEmpty() ? "none" : String.join(", ", faults)));
        lines.add("  repeat: " + reproduceCommand);
        lines.add("  reduce: " + shrinkCommand);
        return lines;
    }
}
