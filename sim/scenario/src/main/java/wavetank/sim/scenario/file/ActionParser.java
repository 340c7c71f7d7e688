package wavetank.sim.scenario.file;

import static wavetank.sim.scenario.file.ActionKeys.TARGET;
import static wavetank.sim.scenario.file.ActionKeys.serverAction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.CrashPoint;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/**
 * Defines the YAML keys of all timeline actions, with their parsers. Process and clock actions are defined here;
 * network, disk, client and operator actions are collected from their own classes.
 */
final class ActionParser {
    private static final Key<CrashPoint> DURING = Key.optional(
            "during",
            NodeParsers.choice("crash point", CrashPoint.class),
            "Delays the fault until the server reaches this crash point.");
    private static final Key<Integer> OCCURRENCE = Key.optional(
            "occurrence",
            NodeParsers.intRange(1, Integer.MAX_VALUE),
            "Which occurrence of the crash point triggers the fault. Default: 1.");
    private static final Key<Long> WITHIN = Key.optional(
            "within",
            CommonParsers.DURATION,
            "Each server loses power at a random time within this period. Default: 0s.");
    private static final Key<UnsyncedWrites> UNSYNCED = Key.optional(
            "unsynced",
            NodeParsers.choice("'unsynced' mode", UnsyncedWrites.class),
            "Unsynced writes are lost, kept, kept up to a random point (prefix), or kept up to a partial write"
                    + " (torn). Default: lose.");
    private static final Key<Long> DOWN_FOR =
            Key.optional("down for", CommonParsers.DURATION, "Time between the stop and the start. Default: 1s.");
    private static final Key<Long> RECOVERY =
            Key.optional("recovery", CommonParsers.DURATION, "Additional startup time. Default: 0s.");
    private static final Key<ServerProfile> TO = Key.required(
            "to", CommonParsers.PROFILE, "The new server version. Upgrades to or from textbook are not supported.");
    private static final Key<String> NAME = Key.required(
            "name",
            CommonParsers.nameDeclaration(NameKind.SERVER, text -> NameParser.validateServerName("server", text)),
            "Name of the new server.");
    private static final Key<String> CLUSTER = Key.optional(
            "cluster",
            CommonParsers.nameReference(NameKind.CLUSTER),
            "Cluster to join. Required if there are several.");
    private static final Key<List<String>> TAGS = Key.optional("tags", TopologyParser.TAGS, "Placement tags.");
    private static final Key<Long> SKEW =
            Key.optional("skew", CommonParsers.SIGNED_DURATION, "Constant offset of the wall clock.");
    private static final Key<Double> DRIFT = Key.optional(
            "drift",
            NodeParsers.doubleRange(-500_000, 500_000),
            "Drift in parts per million. At most 1000 in either direction can be simulated.");
    private static final Key<Long> JUMP =
            Key.optional("jump", CommonParsers.SIGNED_DURATION, "One-time step of the wall clock.");
    private static final Key<Long> AMPLITUDE =
            Key.required("amplitude", CommonParsers.POSITIVE_DURATION, "Size of the offset.");
    private static final Key<Long> PERIOD =
            Key.required("period", CommonParsers.POSITIVE_DURATION, "Length of one cycle, at least 1ms.");
    private static final Key<Action.ClockOscillation> STROBE = Key.optional(
            "strobe",
            MapParser.of(
                    fields -> new Action.ClockOscillation(fields.get(AMPLITUDE), fields.get(PERIOD)),
                    AMPLITUDE,
                    PERIOD),
            "Switches an offset on and off periodically.");
    private static final Key<String> ONLY = Key.optional(
            "only",
            NodeParsers.choice("directory", Map.of("meta", "meta")),
            "Deletes only the meta group's directory and keeps the streams.");
    private static final Key<Double> FACTOR = Key.optional(
            "factor", NodeParsers.doubleRange(1, 1_000_000), "Multiplier for the service time. Default: 10.");

    /** The keys of the process and clock actions. */
    static final List<Key<? extends Action>> PROCESS_ACTIONS = processActions();

    /** All action keys, in documentation order. */
    static final List<Key<? extends Action>> ALL = all();

    private ActionParser() {}

    private static List<Key<? extends Action>> all() {
        List<Key<? extends Action>> all = new ArrayList<>(NetworkActionParser.ALL);
        all.addAll(PROCESS_ACTIONS);
        all.addAll(DiskActionParser.ALL);
        all.addAll(ClientActionParser.ALL);
        all.addAll(OperatorActionParser.ALL);
        return List.copyOf(all);
    }

    private static List<Key<? extends Action>> processActions() {
        return List.of(
                serverAction(
                        "kill",
                        "Kills the server process (SIGKILL).",
                        fields -> new Action.Kill(fields.get(TARGET), crashTrigger(fields)),
                        DURING,
                        OCCURRENCE),
                serverAction(
                        "power off",
                        "Cuts the power; unsynced writes may be lost.",
                        ActionParser::powerOff,
                        WITHIN,
                        UNSYNCED,
                        DURING,
                        OCCURRENCE),
                serverAction(
                        "stop",
                        "Shuts the server down cleanly (SIGTERM).",
                        fields -> new Action.Stop(fields.get(TARGET))),
                serverAction(
                        "start",
                        "Starts servers that are down.",
                        fields -> new Action.Start(fields.get(TARGET), fields.get(RECOVERY, 0L)),
                        RECOVERY),
                serverAction(
                        "restart",
                        "Stops the server and starts it again.",
                        fields -> new Action.Restart(
                                fields.get(TARGET), fields.get(DOWN_FOR, Micros.SECOND), fields.get(RECOVERY, 0L)),
                        DOWN_FOR,
                        RECOVERY),
                serverAction(
                        "pause",
                        "Freezes the server process (SIGSTOP).",
                        fields -> new Action.Pause(fields.get(TARGET))),
                serverAction(
                        "resume",
                        "Resumes a paused server (SIGCONT).",
                        fields -> new Action.Resume(fields.get(TARGET))),
                serverAction(
                        "lame duck",
                        "Shuts the server down through lame duck mode.",
                        fields -> new Action.LameDuck(fields.get(TARGET))),
                serverAction(
                        "wipe",
                        "Deletes the store of a server that is down.",
                        fields -> new Action.Wipe(fields.get(TARGET), fields.has(ONLY)),
                        ONLY),
                serverAction(
                        "pause applies",
                        "Stores meta group entries without applying them.",
                        fields -> new Action.PauseApplies(fields.get(TARGET))),
                serverAction(
                        "observe",
                        "Prevents the server from campaigning in the meta group.",
                        fields -> new Action.EnterObserverMode(fields.get(TARGET))),
                serverAction(
                        "upgrade",
                        "Restarts the server with another version.",
                        fields -> new Action.Upgrade(fields.get(TARGET), fields.get(TO)),
                        TO),
                Key.optional(
                        "add server",
                        MapParser.of(ActionParser::addServer, NAME, CLUSTER, TAGS)
                                .withShorthand(NAME),
                        "Adds a server to the cluster."),
                serverAction("clock", "Distorts the server's clock.", ActionParser::clock, SKEW, DRIFT, JUMP, STROBE),
                serverAction(
                        "overload",
                        "Slows the server's request processing.",
                        fields -> new Action.Overload(fields.get(TARGET), fields.get(FACTOR, 10.0)),
                        FACTOR));
    }

    private static Optional<Action.CrashTrigger> crashTrigger(ParsedFields fields) {
        if (fields.has(OCCURRENCE) && !fields.has(DURING)) {
            throw fields.error(OCCURRENCE, "'occurrence' requires 'during'");
        }
        return fields.find(DURING).map(point -> new Action.CrashTrigger(point, fields.get(OCCURRENCE, 1)));
    }

    private static Action powerOff(ParsedFields fields) {
        fields.requireExclusive(WITHIN, DURING, "");
        return new Action.PowerOff(
                fields.get(TARGET),
                fields.get(WITHIN, 0L),
                fields.get(UNSYNCED, UnsyncedWrites.LOSE),
                crashTrigger(fields));
    }

    private static Action addServer(ParsedFields fields) {
        fields.context()
                .defer(
                        fields.node().location(),
                        scenario -> ReferenceChecker.problemIf(
                                !fields.has(CLUSTER)
                                        && scenario.topology().clusters().size() > 1,
                                "'cluster' is required because there are several clusters"));
        return new Action.AddServer(fields.get(NAME), fields.find(CLUSTER), fields.get(TAGS, List.of()));
    }

    private static Action clock(ParsedFields fields) {
        if (!fields.has(SKEW) && !fields.has(DRIFT) && !fields.has(JUMP) && !fields.has(STROBE)) {
            throw fields.node().error("'clock' requires skew, drift, jump or strobe, such as {target: n2, skew: 3s}");
        }
        OptionalLong skew = TopologyParser.optionalLong(fields, SKEW);
        OptionalLong jump = TopologyParser.optionalLong(fields, JUMP);
        return new Action.Clock(
                fields.get(TARGET), skew, NetworkSpecParser.optionalDouble(fields, DRIFT), jump, fields.find(STROBE));
    }
}
