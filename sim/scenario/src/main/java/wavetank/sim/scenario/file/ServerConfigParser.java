package wavetank.sim.scenario.file;

import java.util.Optional;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerConfig.Sync;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/** Parser for a {@code config} map, either at the top level of the scenario file or in the definition of one server. */
final class ServerConfigParser {
    private static final Key<Sync> SYNC_INTERVAL = Key.optional(
            "sync_interval",
            NodeParsers.parsed(ServerConfigParser::parseSync, "2m", "always"),
            "Interval between fsyncs, or always to sync every write. Default: 2m.");
    private static final Key<Long> PING_INTERVAL =
            Key.optional("ping_interval", CommonParsers.POSITIVE_DURATION, "Interval between pings. Default: 2m.");
    private static final Key<Long> LAME_DUCK_DURATION = Key.optional(
            "lame_duck_duration",
            CommonParsers.POSITIVE_DURATION,
            "Period over which lame duck mode disconnects clients. Default: 2m.");
    private static final Key<Long> LAME_DUCK_GRACE_PERIOD = Key.optional(
            "lame_duck_grace_period",
            CommonParsers.DURATION,
            "Delay before lame duck mode disconnects the first client. Default: 10s.");
    private static final Key<Integer> MAX_HA_ASSETS = Key.optional(
            "max_ha_assets",
            NodeParsers.intRange(0, Integer.MAX_VALUE),
            "Maximum number of replicated streams and consumers per server.");
    private static final Key<String> UNIQUE_TAG = Key.optional(
            "unique_tag", NodeParsers.text("az:"), "Tag prefix whose value must differ between a stream's replicas.");
    private static final Key<Long> META_COMPACT = Key.optional(
            "meta_compact",
            NodeParsers.longRange(0, Long.MAX_VALUE),
            "Number of meta log entries that triggers a snapshot.");
    private static final Key<Long> META_COMPACT_SIZE =
            Key.optional("meta_compact_size", CommonParsers.SIZE, "Size of the meta log that triggers a snapshot.");

    static final NodeParser<ServerConfig> CONFIG = MapParser.of(
            ServerConfigParser::config,
            SYNC_INTERVAL,
            PING_INTERVAL,
            LAME_DUCK_DURATION,
            LAME_DUCK_GRACE_PERIOD,
            MAX_HA_ASSETS,
            UNIQUE_TAG,
            META_COMPACT,
            META_COMPACT_SIZE);

    private ServerConfigParser() {}

    /** Parses {@code always} or a sync interval. */
    private static Sync parseSync(String text) {
        if (text.equals("always")) {
            return Sync.ALWAYS;
        }
        long micros = DurationFormat.parse(text);
        if (micros < Micros.MILLISECOND) {
            throw new SyntaxException(0, "invalid sync_interval '" + text + "': expected at least 1ms, or 'always'");
        }
        return new Sync(false, micros);
    }

    private static ServerConfig config(ParsedFields fields) {
        OptionalLong duration = TopologyParser.optionalLong(fields, LAME_DUCK_DURATION);
        OptionalLong grace = TopologyParser.optionalLong(fields, LAME_DUCK_GRACE_PERIOD);
        ServerConfig config = new ServerConfig(
                fields.find(SYNC_INTERVAL),
                TopologyParser.optionalLong(fields, PING_INTERVAL),
                duration,
                grace,
                TopologyParser.optionalInt(fields, MAX_HA_ASSETS),
                fields.find(UNIQUE_TAG),
                TopologyParser.optionalLong(fields, META_COMPACT),
                TopologyParser.optionalLong(fields, META_COMPACT_SIZE));
        Optional<String> problem = config.validate();
        if (problem.isPresent()) {
            throw fields.error(grace.isPresent() ? LAME_DUCK_GRACE_PERIOD : LAME_DUCK_DURATION, problem.get());
        }
        return config;
    }
}
