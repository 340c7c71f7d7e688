package wavetank.sim.scenario.file;

import static wavetank.sim.scenario.file.ActionKeys.TARGET;
import static wavetank.sim.scenario.file.ActionKeys.serverAction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.FaultOptions.CrashPoint;
import wavetank.sim.scenario.FaultOptions.UnsyncedWrites;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.topology.ServerProfile;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/**
 * The table of all action keys. Process and clock actions are defined here; network, disk and operator actions have
 * their own classes.
 */
final class ActionParser {
    private static final Key<CrashPoint> DURING = Key.optional(
            "during", NodeParsers.choice("crash point", CrashPoint.class), "Instant between two disk effects.");
    private static final Key<Integer> OCCURRENCE =
            Key.optional("occurrence", NodeParsers.intRange(1, Integer.MAX_VALUE), "Which time; default 1.");
    private static final Key<Long> WITHIN =
            Key.optional("within", CommonParsers.DURATION, "Over which servers go off; default 0s.");
    private static final Key<UnsyncedWrites> UNSYNCED = Key.optional(
            "unsynced",
            NodeParsers.choice("unsynced", UnsyncedWrites.class),
            "What becomes of unsynced writes; default lose.");
    private static final Key<Long> DOWN_FOR =
            Key.optional("down for", CommonParsers.DURATION, "Between stop and start; default 1s.");
    private static final Key<Long> RECOVERY =
            Key.optional("recovery", CommonParsers.DURATION, "Extra time that JetStream takes; default 0s.");
    private static final Key<ServerProfile> TO = Key.required("to", CommonParsers.PROFILE, "The new profile.");
    private static final Key<String> NAME = Key.required(
            "name",
            CommonParsers.nameDeclaration(NameKind.SERVER, text -> NameParser.serverName("server", text)),
            "Name of the new server.");
    private static final Key<String> CLUSTER =
            Key.optional("cluster", CommonParsers.nameReference(NameKind.CLUSTER), "Default the only one.");
    private static final Key<List<String>> TAGS = Key.optional("tags", TopologyParser.TAGS, "Tags for placement.");
    private static final Key<Long> SKEW =
            Key.optional("skew", CommonParsers.SIGNED_DURATION, "Offset of the wall clock.");
    private static final Key<Double> DRIFT =
            Key.optional("drift", NodeParsers.doubleRange(-500_000, 500_000), "Parts per million; acts on timers too.");
    private static final Key<Long> JUMP = Key.optional("jump", CommonParsers.SIGNED_DURATION, "A single step.");
    private static final Key<Long> AMPLITUDE =
            Key.required("amplitude", CommonParsers.POSITIVE_DURATION, "How far it swings.");
    private static final Key<Long> PERIOD =
            Key.required("period", CommonParsers.POSITIVE_DURATION, "How often it swings.");
    private static final Key<Action.Strobe> STROBE = Key.optional(
            "strobe",
            MapParser.of(f -> new Action.Strobe(f.get(AMPLITUDE), f.get(PERIOD)), AMPLITUDE, PERIOD),
            "Swings there and back.");
    private static final Key<String> ONLY = Key.optional(
            "only",
            NodeParsers.choice("directory", Map.of("meta", "meta")),
            "The meta group's directory, not the streams.");
    private static final Key<Double> FACTOR = Key.optional(
            "factor", NodeParsers.doubleRange(1, 1_000_000), "Times the modelled service time; default 10.");

    /** All action keys, in documentation order. */
    static final List<Key<? extends Action>> ALL = all();

    private ActionParser() {}

    private static List<Key<? extends Action>> all() {
        List<Key<? extends Action>> all = new ArrayList<>(NetworkActionParser.ALL);
        all.addAll(processActions());
        all.addAll(DiskActionParser.ALL);
        all.addAll(OperationParser.ALL);
        return List.copyOf(all);
    }

    private static List<Key<? extends Action>> processActions() {
        return List.of(
                serverAction("kill", "SIGKILL.", f -> new Action.Kill(f.get(TARGET), crash(f)), DURING, OCCURRENCE),
                serverAction(
                        "power off",
                        "The machine stops.",
                        ActionParser::powerOff,
                        WITHIN,
                        UNSYNCED,
                        DURING,
                        OCCURRENCE),
                serverAction("stop", "SIGTERM, clean shutdown.", f -> new Action.Stop(f.get(TARGET))),
                serverAction(
                        "start",
                        "Starts what is down.",
                        f -> new Action.Start(f.get(TARGET), f.get(RECOVERY, 0L)),
                        RECOVERY),
                serverAction(
                        "restart",
                        "Stop, wait, start.",
                        f -> new Action.Restart(f.get(TARGET), f.get(DOWN_FOR, Micros.SECOND), f.get(RECOVERY, 0L)),
                        DOWN_FOR,
                        RECOVERY),
                serverAction("pause", "SIGSTOP.", f -> new Action.Pause(f.get(TARGET))),
                serverAction("resume", "SIGCONT.", f -> new Action.Resume(f.get(TARGET))),
                serverAction("lame duck", "Lame-duck mode.", f -> new Action.LameDuck(f.get(TARGET))),
                serverAction("wipe", "Deletes the store.", f -> new Action.Wipe(f.get(TARGET), f.has(ONLY)), ONLY),
                serverAction(
                        "pause applies",
                        "Meta entries are stored, not carried out.",
                        f -> new Action.PauseApplies(f.get(TARGET))),
                serverAction("observe", "Never leads the meta group.", f -> new Action.Observe(f.get(TARGET))),
                serverAction("upgrade", "Other version.", f -> new Action.Upgrade(f.get(TARGET), f.get(TO)), TO),
                Key.optional(
                        "add server",
                        MapParser.of(ActionParser::addServer, NAME, CLUSTER, TAGS)
                                .withShorthand(NAME),
                        "A new server joins."),
                serverAction("clock", "Wall clock.", ActionParser::clock, SKEW, DRIFT, JUMP, STROBE),
                serverAction(
                        "overload",
                        "Slow handlers.",
                        f -> new Action.Overload(f.get(TARGET), f.get(FACTOR, 10.0)),
                        FACTOR));
    }

    private static Optional<Action.CrashTrigger> crash(ParsedFields f) {
        if (f.has(OCCURRENCE) && !f.has(DURING)) {
            throw f.error(OCCURRENCE, "'occurrence' needs 'during'");
        }
        return f.find(DURING).map(point -> new Action.CrashTrigger(point, f.get(OCCURRENCE, 1)));
    }

    private static Action powerOff(ParsedFields f) {
        f.requireExclusive(WITHIN, DURING, "");
        return new Action.PowerOff(f.get(TARGET), f.get(WITHIN, 0L), f.get(UNSYNCED, UnsyncedWrites.LOSE), crash(f));
    }

    private static Action addServer(ParsedFields f) {
        f.context()
                .defer(
                        f.node().location(),
                        s -> ReferenceChecker.problemIf(
                                !f.has(CLUSTER) && s.topology().clusters().size() > 1,
                                "'cluster' is missing (there are several)"));
        return new Action.AddServer(f.get(NAME), f.find(CLUSTER), f.get(TAGS, List.of()));
    }

    private static Action clock(ParsedFields f) {
        if (!f.has(SKEW) && !f.has(DRIFT) && !f.has(JUMP) && !f.has(STROBE)) {
            throw f.node().error("a clock needs skew, drift, jump or strobe: {target: n2, skew: 3s}");
        }
        OptionalLong skew = TopologyParser.optionalLong(f, SKEW);
        OptionalLong jump = TopologyParser.optionalLong(f, JUMP);
        return new Action.Clock(f.get(TARGET), skew, NetworkSpecParser.optionalDouble(f, DRIFT), jump, f.find(STROBE));
    }
}
