package wavetank.sim.harness.export;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.kernel.Micros;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.RecordedAction;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.model.Action;
import wavetank.sim.model.CheckSettings;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.SettleSpec;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.writer.CommentSource;
import wavetank.sim.model.writer.ScenarioWriter;

/**
 * Formats a harness's scenario, extended by its recorded actions and a {@link CheckLog}, as a scenario file. Running
 * that file ends at the harness's current time with the same digest.
 */
public final class RecordingExporter {
    private final ClusterHarness harness;
    private final List<TimelineEntry> timeline = new ArrayList<>();
    private final SortedMap<Integer, List<String>> entryComments = new TreeMap<>();

    /** The time at which the last entry ends with no event still due, so that the next needs no trigger; else -1. */
    private long quietTime = -1;

    private RecordingExporter(ClusterHarness harness) {
        this.harness = harness;
    }

    /** Returns the scenario as YAML. This does not affect the simulation. */
    public static String export(ClusterHarness harness, CheckLog checks) {
        RecordingExporter exporter = new RecordingExporter(harness);
        harness.scenario().timeline().forEach(exporter::addOriginalEntry);
        List<RecordedAction> actions = harness.recording();
        int added = 0;
        for (CheckLog.Item item : checks.items()) {
            actions.subList(added, item.actionCount()).forEach(exporter::addAction);
            added = item.actionCount();
            exporter.addItem(item);
        }
        actions.subList(added, actions.size()).forEach(exporter::addAction);
        return exporter.format();
    }

    /** Adds an entry of the timeline that ran before the recording began. */
    private void addOriginalEntry(TimelineEntry entry) {
        Trigger trigger = entry.trigger() instanceof Trigger.Every every
                ? new Trigger.Every(every.micros(), Math.min(every.untilMicros(), harness.timelineEnd()))
                : entry.trigger();
        // The exported file is not next to the files that these expectations refer to.
        List<DeclaredExpectation> expect = entry.expect().stream()
                .filter(declared -> !(declared.expectation() instanceof Expectation.OutputEquals))
                .toList();
        if (entry.action().isPresent() || !expect.isEmpty() || entry.expect().isEmpty()) {
            timeline.add(entry.withTrigger(trigger).withExpectations(expect));
        } else {
            timeline.add(
                    TimelineEntry.of(new Action.Mark("output not compared")).withTrigger(trigger));
        }
    }

    private void addAction(RecordedAction recorded) {
        Action action = recorded.action();
        List<DeclaredExpectation> expect = recorded.outcome().orElse(null) instanceof ActionOutcome.Failure failure
                ? List.of(commandFails(action instanceof ClientAction ? failure.text() : ""))
                : List.of();
        addEntry(recorded.time(), Optional.of(action), recorded.durationMicros(), expect);
        quietTime = action instanceof ClientAction || action instanceof Action.Settle ? recorded.endTime() : -1;
    }

    private static DeclaredExpectation commandFails(String message) {
        String text = message.strip();
        return text.isEmpty() || text.contains("${") || text.endsWith("% of seeds")
                ? new DeclaredExpectation(
                        SourceLocation.UNKNOWN, "command fails", new Expectation.CommandFails(Optional.empty()))
                : new DeclaredExpectation(
                        SourceLocation.UNKNOWN,
                        "command fails: " + text,
                        new Expectation.CommandFails(Optional.of(TextTemplate.literal(text))));
    }

    private void addItem(CheckLog.Item item) {
        if (item instanceof CheckLog.Check check) {
            addEntry(check.time(), Optional.empty(), OptionalLong.empty(), List.of(check.expectation()));
            quietTime = check.time();
        } else if (item instanceof CheckLog.Failure failure) {
            List<String> comments = entryComments.computeIfAbsent(timeline.size(), index -> new ArrayList<>());
            comments.add(
                    "The test failed at " + DurationFormat.formatCompact(failure.time()) + ": " + failure.message());
            if (!failure.isReplayed()) {
                comments.add(
                        "No expectation states this check, so the replay reaches this state but does not fail here.");
            }
        }
    }

    private void addEntry(
            long time, Optional<Action> action, OptionalLong durationMicros, List<DeclaredExpectation> expect) {
        timeline.add(new TimelineEntry(
                SourceLocation.UNKNOWN,
                time == quietTime ? new Trigger.Next() : new Trigger.At(time),
                action,
                durationMicros,
                Optional.empty(),
                List.of(),
                expect,
                Optional.empty(),
                Optional.empty()));
    }

    private String format() {
        Scenario original = harness.scenario();
        long now = harness.context().time();
        if (timeline.isEmpty()) {
            // Without a timeline, the runner would end with two reports, which take virtual time.
            entryComments.put(1, entryComments.getOrDefault(0, List.of()));
            entryComments.remove(0);
            timeline.add(TimelineEntry.of(new Action.Wait(now)));
        }
        boolean isInconclusive = !harness.workloads().publishers().isEmpty()
                && harness.workloads().ackedCount() == 0;
        boolean isTimelineInterrupted =
                harness.timelineEnd() == Micros.NEVER && !original.timeline().isEmpty();
        Scenario scenario = original.toBuilder()
                .seeds(Seeds.of(harness.seed(), harness.seed()))
                .timeline(timeline)
                .runForMicros(isTimelineInterrupted ? original.runForMicros() : OptionalLong.of(now))
                .settle(new SettleSpec(false, Optional.empty(), Optional.empty()))
                .checks(new CheckSettings(
                        original.checks().skip(),
                        original.checks().every(),
                        isInconclusive ? OptionalLong.of(0) : OptionalLong.empty()))
                .build();
        String header = String.format(
                Locale.ROOT,
                "Exported from a test. 'wavetank run' replays it and ends at %s with digest %016x.",
                DurationFormat.formatCompact(now),
                harness.cluster().digest());
        return ScenarioWriter.formatComment(header)
                + ScenarioWriter.format(scenario, new CommentSource() {
                    @Override
                    public List<String> commentsAboveEntry(int index) {
                        return entryComments.getOrDefault(index, List.of());
                    }
                });
    }
}
