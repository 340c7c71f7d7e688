package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.Condition;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.NodeSchema;
import wavetank.sim.scenario.yaml.ParsedFields;
import wavetank.sim.scenario.yaml.YamlNode;

/**
 * Parser for the {@code timeline} and {@code faults} sections. An entry has one trigger, at most one action, and
 * options.
 */
final class TimelineParser {
    private static final Key<Long> AT =
            Key.optional("at", CommonParsers.DURATION, "Runs the entry at this time after time zero.");
    private static final Key<Long> AFTER =
            Key.optional("after", CommonParsers.DURATION, "Runs the entry this long after the previous one ends.");
    private static final Key<Condition> WHEN =
            Key.optional("when", CommonParsers.CONDITION, "Runs the entry as soon as the condition holds.");
    private static final Key<Long> WITHIN =
            Key.optional("within", CommonParsers.POSITIVE_DURATION, "Timeout for 'when'. Default: 60s.");
    private static final Key<Long> EVERY = Key.optional(
            "every", CommonParsers.POSITIVE_DURATION, "Repeats the entry at this interval until the end of the run.");
    private static final Key<Long> UNTIL =
            Key.optional("until", CommonParsers.DURATION, "Time after time zero at which 'every' stops repeating.");
    private static final Key<Long> FOR =
            Key.optional("for", CommonParsers.POSITIVE_DURATION, "Reverts the fault after this time.");
    private static final Key<ServerSelector> VIA = Key.optional(
            "via",
            CommonParsers.SELECTOR,
            "Server that the command connects to. Default: the first server that is up.");
    private static final Key<List<TextTemplate>> ANSWERS = Key.optional(
            "answers",
            NodeParsers.oneOrMore(promptReplyParser()),
            "Replies to the command's prompts, in order. An empty string accepts the default.");
    private static final Key<List<DeclaredExpectation>> EXPECT =
            Key.optional("expect", VerificationParser.ENTRY_EXPECT, "Expectations evaluated right after the action.");
    private static final Key<String> AS = Key.optional(
            "as",
            NodeParsers.parsed(NameParser::validateLabel, "victim"),
            "Label for the selected servers, which later entries reference as $label.");
    private static final Key<String> NOTE =
            Key.optional("note", NodeParsers.text(), "Text to print before the action.");

    /** The entry-level keys other than the action. */
    static final List<Key<?>> ENTRY_OPTIONS =
            List.of(AT, AFTER, WHEN, WITHIN, EVERY, UNTIL, FOR, VIA, ANSWERS, EXPECT, AS, NOTE);

    private static final List<Key<?>> TRIGGER_KEYS = List.of(AT, AFTER, WHEN, EVERY);
    static final MapParser<TimelineEntry> ENTRY = MapParser.of(TimelineParser::entry, entryKeys());

    static final NodeParser<List<TimelineEntry>> TIMELINE =
            NodeParsers.of(TimelineParser::timeline, new NodeSchema.ListOf(ENTRY.schema()));

    /** The {@code faults} section, which is scheduled independently of the timeline. */
    static final NodeParser<List<TimelineEntry>> FAULTS =
            NodeParsers.of(TimelineParser::faults, new NodeSchema.ListOf(ENTRY.schema()));

    private TimelineParser() {}

    private static List<Key<?>> entryKeys() {
        List<Key<?>> keys = new ArrayList<>(TRIGGER_KEYS);
        keys.addAll(List.of(WITHIN, UNTIL));
        keys.addAll(ActionParser.ALL);
        keys.addAll(List.of(FOR, VIA, ANSWERS, EXPECT, AS, NOTE));
        return keys;
    }

    /** Returns a parser for a prompt reply. An empty string accepts the prompt's default. */
    private static NodeParser<TextTemplate> promptReplyParser() {
        return NodeParsers.of(CommonParsers.TEMPLATE::parse, new NodeSchema.Text(List.of(), List.of()));
    }

    private static List<TimelineEntry> timeline(YamlNode value) {
        List<TimelineEntry> entries = new ArrayList<>();
        long earliestMicros = 0;
        for (YamlNode item : value.list()) {
            TimelineEntry entry = ENTRY.parse(item);
            if (entry.trigger() instanceof Trigger.At at && at.micros() < earliestMicros) {
                throw item.find(AT.name())
                        .orElse(item)
                        .error("entries are out of order: 'at' is " + DurationFormat.format(at.micros())
                                + ", but earlier entries reach " + DurationFormat.format(earliestMicros));
            }
            earliestMicros = earliestEnd(entry, earliestMicros);
            checkEndsWithinRun(item, earliestMicros);
            entries.add(entry);
        }
        return entries;
    }

    private static List<TimelineEntry> faults(YamlNode value) {
        value.context()
                .defer(
                        value.location(),
                        scenario -> ReferenceChecker.problemIf(
                                scenario.runForMicros().isEmpty(),
                                "'faults' requires 'run for', because the run does not wait for them"));
        List<TimelineEntry> faults = new ArrayList<>();
        long earliestMicros = 0;
        for (YamlNode item : value.list()) {
            TimelineEntry entry = ENTRY.parse(item);
            if (!(entry.trigger() instanceof Trigger.At at)) {
                throw item.error("an entry in 'faults' requires 'at', such as {at: 10s, kill: n1, for: 5s}");
            }
            if (!(entry.action().orElse(null) instanceof Action.Fault)) {
                throw item.error("this action is not a fault; move it to 'timeline'");
            }
            if (at.micros() < earliestMicros) {
                throw item.error("entries are out of order: 'at' is " + DurationFormat.format(at.micros())
                        + ", but earlier entries reach " + DurationFormat.format(earliestMicros));
            }
            earliestMicros = at.micros();
            checkEndsWithinRun(item, earliestMicros);
            faults.add(entry);
        }
        return faults;
    }

    /**
     * Rejects an entry whose earliest possible end is after the end of the run. That time excludes waiting for
     * {@code when} conditions, whose duration is not known in advance.
     */
    private static void checkEndsWithinRun(YamlNode item, long earliestMicros) {
        item.context().defer(item.location(), scenario -> {
            long end = scenario.runForMicros().orElse(Micros.NEVER);
            return ReferenceChecker.problemIf(
                    earliestMicros > end,
                    "this entry ends at " + DurationFormat.format(earliestMicros)
                            + " at the earliest, after the end of the run (run for: " + DurationFormat.format(end)
                            + ")");
        });
    }

    private static long earliestEnd(TimelineEntry entry, long earliestMicros) {
        long time = earliestMicros;
        if (entry.trigger() instanceof Trigger.Every) {
            return time;
        }
        if (entry.trigger() instanceof Trigger.At at) {
            time = at.micros();
        } else if (entry.trigger() instanceof Trigger.After after) {
            time += after.micros();
        }
        return entry.action().orElse(null) instanceof Action.Wait wait ? time + wait.micros() : time;
    }

    private static TimelineEntry entry(ParsedFields fields) {
        Trigger trigger = trigger(fields);
        Optional<Action> action = action(fields);
        if (action.isEmpty()
                && !fields.has(EXPECT)
                && !(trigger instanceof Trigger.After)
                && !(trigger instanceof Trigger.OnCondition)) {
            throw fields.node().error("an entry requires an action, such as 'kill: n1'");
        }
        checkOptions(fields, action);
        Optional<Long> duration = fields.find(FOR);
        return new TimelineEntry(
                fields.node().location(),
                trigger,
                action,
                duration.isPresent() ? OptionalLong.of(duration.get()) : OptionalLong.empty(),
                fields.find(VIA),
                fields.get(ANSWERS, List.of()),
                fields.get(EXPECT, List.of()),
                fields.find(AS),
                fields.find(NOTE));
    }

    private static Trigger trigger(ParsedFields fields) {
        for (int i = 0; i < TRIGGER_KEYS.size(); i++) {
            for (int j = i + 1; j < TRIGGER_KEYS.size(); j++) {
                fields.requireExclusive(
                        TRIGGER_KEYS.get(i),
                        TRIGGER_KEYS.get(j),
                        " (an entry has one trigger; use a separate 'wait' entry for a delay)");
            }
        }
        if (fields.has(WITHIN) && !fields.has(WHEN)) {
            throw fields.error(WITHIN, "'within' requires 'when'");
        }
        if (fields.has(UNTIL) && !fields.has(EVERY)) {
            throw fields.error(UNTIL, "'until' requires 'every' (to wait for a condition, use 'when')");
        }
        if (fields.has(AT)) {
            return new Trigger.At(fields.get(AT));
        }
        if (fields.has(AFTER)) {
            return new Trigger.After(fields.get(AFTER));
        }
        if (fields.has(EVERY)) {
            return new Trigger.Every(fields.get(EVERY), fields.get(UNTIL, Micros.NEVER));
        }
        return fields.has(WHEN)
                ? new Trigger.OnCondition(
                        fields.get(WHEN), fields.nodeOf(WHEN).text(), fields.get(WITHIN, Micros.MINUTE))
                : new Trigger.Next();
    }

    private static Optional<Action> action(ParsedFields fields) {
        Map<Key<? extends Action>, Action> actionsByKey = new LinkedHashMap<>();
        for (Key<? extends Action> key : ActionParser.ALL) {
            fields.find(key).ifPresent(action -> actionsByKey.put(key, action));
        }
        if (actionsByKey.size() > 1) {
            List<Key<? extends Action>> keysInFileOrder = actionsByKey.keySet().stream()
                    .sorted((a, b) -> fields.location(a).compareTo(fields.location(b)))
                    .toList();
            Key<?> second = keysInFileOrder.get(1);
            throw fields.context()
                    .error(
                            fields.location(second),
                            "an entry can have only one action, but this one has '"
                                    + keysInFileOrder.get(0).name() + "' and '" + second.name()
                                    + "'");
        }
        return actionsByKey.values().stream().findFirst();
    }

    private static void checkOptions(ParsedFields fields, Optional<Action> action) {
        boolean isCommand = action.orElse(null) instanceof Action.Run || action.orElse(null) instanceof Action.Show;
        boolean isReversibleFault = action.orElse(null) instanceof Action.Fault fault && fault.isReversible();
        rejectUnlessAllowed(fields, FOR, isReversibleFault, "is valid only with a reversible fault");
        rejectUnlessAllowed(
                fields,
                VIA,
                isCommand || action.orElse(null) instanceof Action.Api,
                "is valid only with run, show or api");
        rejectUnlessAllowed(fields, ANSWERS, isCommand, "is valid only with run or show");
        rejectUnlessAllowed(fields, AS, selectsServers(action), "is valid only with an action that selects servers");
        for (DeclaredExpectation expected : fields.get(EXPECT, List.of())) {
            if (expected.expectation() instanceof Expectation.CommandFails
                    && !isCommand
                    && !(action.orElse(null) instanceof ClientAction)) {
                throw fields.context()
                        .error(expected.location(), "'command fails' is valid only with run, show or a client action");
            }
        }
    }

    private static void rejectUnlessAllowed(ParsedFields fields, Key<?> key, boolean allowed, String message) {
        if (fields.has(key) && !allowed) {
            throw fields.context().error(fields.location(key), "'" + key.name() + "' " + message);
        }
    }

    /** Returns whether the action selects servers that {@code as} and {@code that server} can refer to. */
    static boolean selectsServers(Optional<Action> action) {
        return action.isPresent()
                && (action.get() instanceof Action.ServerAction
                        || action.get() instanceof Action.Partition
                        || action.get() instanceof Action.SlowLinks
                        || action.get() instanceof ClientAction.RemovePeer
                        || action.get() instanceof ClientAction.RemoveServer);
    }
}
