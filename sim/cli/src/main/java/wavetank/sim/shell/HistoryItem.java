package wavetank.sim.shell;

import java.util.List;
import java.util.Optional;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.TextTemplate;
import wavetank.sim.scenario.TimelineEntry;
import wavetank.sim.scenario.yaml.YamlNode;

/**
 * A line that has been played.
 *
 * @param text as it was typed
 * @param entry what was played
 * @param node the entry as a file has it
 * @param answers what was said to the prompts of its command
 * @param start when it began, µs after t0
 * @param end when it was over
 * @param failed whether its command failed, or its condition did not come true
 */
record HistoryItem(
        String text, TimelineEntry entry, YamlNode node, List<String> answers, long start, long end, boolean failed) {
    HistoryItem {
        answers = List.copyOf(answers);
    }

    /** Whether it is time that passes: such an entry can be cut short. */
    boolean isWait() {
        return entry.action().orElse(null) instanceof Action.Wait
                || entry.action().isEmpty();
    }

    boolean isCommand() {
        return entry.action().orElse(null) instanceof Action.Show;
    }

    /** The entry for another time: with the answers that were given. */
    TimelineEntry forReplay() {
        return answers.isEmpty()
                ? entry
                : withAnswers(entry, answers.stream().map(TextTemplate::literal).toList());
    }

    private static TimelineEntry withAnswers(TimelineEntry e, List<TextTemplate> answers) {
        return new TimelineEntry(
                e.location(), e.trigger(), e.action(), e.forMicros(), e.via(), answers, e.expect(), e.as(), e.note());
    }

    /** A command is looked at, and not judged, while somebody sees what it prints. */
    static TimelineEntry toExecutable(TimelineEntry e) {
        if (!(e.action().orElse(null) instanceof Action.Run run)) {
            return e;
        }
        return new TimelineEntry(
                e.location(),
                e.trigger(),
                Optional.of(new Action.Show(run.command())),
                e.forMicros(),
                e.via(),
                e.answers(),
                e.expect(),
                e.as(),
                e.note());
    }
}
