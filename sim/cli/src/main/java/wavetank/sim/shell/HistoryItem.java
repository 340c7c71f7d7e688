package wavetank.sim.shell;

import java.util.List;
import java.util.Optional;
import wavetank.sim.model.Action;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.scenario.yaml.YamlNode;

/**
 * An executed line in the session's history.
 *
 * @param text the input line
 * @param entry the scenario timeline entry that the line was parsed into
 * @param node the entry as a YAML node
 * @param answers the replies to the command's prompts
 * @param start start time in µs since the start of the timeline
 * @param end end time in µs since the start of the timeline
 * @param failed whether the command failed or the wait for a condition timed out
 */
record HistoryItem(
        String text, TimelineEntry entry, YamlNode node, List<String> answers, long start, long end, boolean failed) {
    HistoryItem {
        answers = List.copyOf(answers);
    }

    /** Returns whether the entry only waits. Rewinding the session to a time within such an entry shortens the wait. */
    boolean isWait() {
        return entry.action().orElse(null) instanceof Action.Wait
                || entry.action().isEmpty();
    }

    boolean isCommand() {
        return entry.action().orElse(null) instanceof Action.Show;
    }

    /** Returns the entry with the recorded prompt replies filled in. */
    TimelineEntry entryForReplay() {
        return answers.isEmpty()
                ? entry
                : withAnswers(entry, answers.stream().map(TextTemplate::literal).toList());
    }

    private static TimelineEntry withAnswers(TimelineEntry entry, List<TextTemplate> answers) {
        return new TimelineEntry(
                entry.location(),
                entry.trigger(),
                entry.action(),
                entry.faultDurationMicros(),
                entry.via(),
                answers,
                entry.expect(),
                entry.label(),
                entry.note());
    }

    /**
     * Converts a {@code run} action to {@code show}, so that a failing command does not count as an unmet expectation.
     */
    static TimelineEntry convertRunToShow(TimelineEntry entry) {
        if (!(entry.action().orElse(null) instanceof Action.Run run)) {
            return entry;
        }
        return new TimelineEntry(
                entry.location(),
                entry.trigger(),
                Optional.of(new Action.Show(run.command())),
                entry.faultDurationMicros(),
                entry.via(),
                entry.promptReplies(),
                entry.expect(),
                entry.label(),
                entry.note());
    }
}
