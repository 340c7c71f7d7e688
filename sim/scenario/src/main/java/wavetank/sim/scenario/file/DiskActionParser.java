package wavetank.sim.scenario.file;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.FaultOptions.FileRegion;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/**
 * Parser for disk fault actions. These actions select servers with the key {@code servers}, whereas other actions use
 * {@code target}.
 */
final class DiskActionParser {
    /** A region of a file, with a record number if the region is a single record. */
    private record FilePosition(FileRegion region, OptionalLong record) {}

    private static final Pattern RECORD = Pattern.compile("record (\\d{1,18})");

    static final Key<ServerSelector> SERVERS =
            Key.optional("servers", CommonParsers.SELECTOR, "Target servers. Default: minority.");
    private static final Key<FileKind> FILE =
            Key.required("file", NodeParsers.choice("file type", FileKind.class), "Type of the affected files.");
    private static final Key<Integer> BITS =
            Key.optional("bits", NodeParsers.intRange(1, 1_000_000), "Number of bits per file. Default: 2.");
    private static final Key<FilePosition> WHERE = Key.optional(
            "where",
            NodeParsers.parsed(DiskActionParser::parsePosition, "random", "head", "tail", "record 3"),
            "Part of the file. Default: random.");
    private static final Key<Long> BYTES = Key.optional("bytes", CommonParsers.SIZE, "Number of bytes to remove.");
    private static final Key<Boolean> ZIPF = Key.optional(
            "zipf", NodeParsers.yesNo(), "Removes a Zipf-distributed amount, which is the default without 'bytes'.");
    private static final Key<Long> CHUNK = Key.optional("chunk", CommonParsers.SIZE, "Chunk size. Default: 4KiB.");
    private static final Key<Double> PROBABILITY =
            Key.optional("probability", CommonParsers.FRACTION, "Probability that a chunk is stale. Default: 0.5.");
    private static final Key<Integer> WRITES =
            Key.optional("writes", NodeParsers.intRange(1, 1_000_000), "Number of misdirected writes. Default: 1.");
    private static final Key<Integer> COUNT =
            Key.optional("count", NodeParsers.intRange(1, 1_000_000), "Number of affected operations. Default: 1.");
    private static final Key<DiskOperation> OPERATION =
            Key.required("op", NodeParsers.choice("operation", DiskOperation.class), "The operation that fails.");
    private static final Key<Double> FACTOR = Key.optional(
            "factor", NodeParsers.doubleRange(1, 1_000_000), "Multiplier for the disk latency. Default: 100.");

    static final List<Key<? extends Action>> ALL = List.of(
            diskFault("flip bits", "Flips bits in files.", DiskActionParser::flipBits, FILE, BITS, WHERE),
            diskFault("truncate", "Removes the end of files.", DiskActionParser::truncate, FILE, BYTES, ZIPF),
            diskFault(
                    "tear tail",
                    "Leaves the last record of files partially written.",
                    fields -> new Action.TearTail(servers(fields), fields.get(FILE)),
                    FILE),
            diskFault(
                    "stale chunks",
                    "Reverts chunks of files to older contents.",
                    DiskActionParser::staleChunks,
                    FILE,
                    CHUNK,
                    PROBABILITY),
            diskFault(
                    "misdirect",
                    "Puts writes at the wrong offset.",
                    fields -> new Action.MisdirectWrites(servers(fields), fields.get(FILE), fields.get(WRITES, 1)),
                    FILE,
                    WRITES),
            diskFault(
                    "lose fsync",
                    "Makes fsync succeed without persisting anything.",
                    fields -> new Action.LoseFsync(servers(fields), fields.get(FILE), fields.get(COUNT, 1)),
                    FILE,
                    COUNT),
            diskFault(
                    "fill disk",
                    "Fills the disk. Reverting it restarts the server.",
                    fields -> new Action.FillDisk(servers(fields))),
            diskFault(
                    "io error",
                    "Makes disk operations fail.",
                    fields -> new Action.IoError(
                            servers(fields), fields.get(FILE), fields.get(OPERATION), fields.get(COUNT, 1)),
                    FILE,
                    OPERATION,
                    COUNT),
            diskFault(
                    "slow disk",
                    "Slows the disk by a factor or to a given latency.",
                    DiskActionParser::slowDisk,
                    FACTOR,
                    NetworkSpecParser.LATENCY),
            Key.optional(
                    "budget",
                    NodeParsers.map(NetworkSpecParser.BUDGET_KEYWORD, budget -> (Action) new Action.SetBudget(budget)),
                    "Changes the limit on disk faults (see 'disk.budget')."));

    private DiskActionParser() {}

    private static Key<Action> diskFault(
            String keyword, String description, Function<ParsedFields, Action> factory, Key<?>... extraKeys) {
        MapParser<Action> parser = ActionKeys.targetedParser(SERVERS, factory, extraKeys);
        return Key.optional(keyword, parser.hint("target", "use 'servers'"), description);
    }

    private static ServerSelector servers(ParsedFields fields) {
        return fields.get(SERVERS, new ServerSelector.Minority());
    }

    private static FilePosition parsePosition(String text) {
        for (FileRegion region : List.of(FileRegion.RANDOM, FileRegion.HEAD, FileRegion.TAIL)) {
            if (text.equals(region.keyword())) {
                return new FilePosition(region, OptionalLong.empty());
            }
        }
        var matcher = RECORD.matcher(text);
        if (!matcher.matches()) {
            throw new SyntaxException(
                    0, "invalid file position '" + text + "': expected random, head, tail or 'record N'");
        }
        return new FilePosition(FileRegion.RECORD, OptionalLong.of(Long.parseLong(matcher.group(1))));
    }

    private static Action flipBits(ParsedFields fields) {
        FilePosition position = fields.get(WHERE, new FilePosition(FileRegion.RANDOM, OptionalLong.empty()));
        return new Action.FlipBits(
                servers(fields), fields.get(FILE), fields.get(BITS, 2), position.region(), position.record());
    }

    private static Action truncate(ParsedFields fields) {
        fields.requireExclusive(BYTES, ZIPF, "");
        return new Action.Truncate(servers(fields), fields.get(FILE), TopologyParser.optionalLong(fields, BYTES));
    }

    private static Action staleChunks(ParsedFields fields) {
        return new Action.StaleChunks(
                servers(fields), fields.get(FILE), fields.get(CHUNK, 4096L), fields.get(PROBABILITY, 0.5));
    }

    private static Action slowDisk(ParsedFields fields) {
        fields.requireExclusive(FACTOR, NetworkSpecParser.LATENCY, "");
        return new Action.SlowDisk(servers(fields), fields.get(FACTOR, 100.0), fields.find(NetworkSpecParser.LATENCY));
    }
}
