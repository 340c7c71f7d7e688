package wavetank.sim.scenario.file;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.LinkSelector;
import wavetank.sim.scenario.PartitionLayout;
import wavetank.sim.scenario.ServerSelector;
import wavetank.sim.scenario.TimelineEntry;
import wavetank.sim.scenario.Trigger;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.text.Keyword;
import wavetank.sim.scenario.text.SizeFormat;
import wavetank.sim.scenario.topology.LatencySpec;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlWriter;

/** Writer that formats faults in the syntax that {@link ActionParser} parses. */
public final class FaultWriter {
    /** The ordered key-value pairs of a YAML flow mapping, such as <code>{at: 10s, kill: n1}</code>. */
    private static final class FlowMap {
        final Map<String, String> entries = new LinkedHashMap<>();

        FlowMap put(String key, String value) {
            entries.put(key, value);
            return this;
        }

        FlowMap put(String key, ServerSelector servers) {
            return put(key, servers.text());
        }

        FlowMap put(String key, Keyword keyword) {
            return put(key, keyword.keyword());
        }

        FlowMap put(String key, long number) {
            return put(key, Long.toString(number));
        }

        FlowMap put(String key, double number) {
            return put(key, BigDecimal.valueOf(number).stripTrailingZeros().toPlainString());
        }

        FlowMap put(String key, OptionalDouble number) {
            number.ifPresent(n -> put(key, n));
            return this;
        }

        FlowMap duration(String key, long micros) {
            return put(key, DurationFormat.formatCompact(micros));
        }

        FlowMap duration(String key, OptionalLong micros) {
            micros.ifPresent(m -> duration(key, m));
            return this;
        }

        FlowMap latency(Optional<LatencySpec> latency) {
            latency.ifPresent(l -> put("latency", '"' + l.text().replace("µ", "u") + '"'));
            return this;
        }

        FlowMap during(Optional<Action.CrashTrigger> crash) {
            crash.ifPresent(c -> put("during", c.point()).put("occurrence", c.occurrence()));
            return this;
        }
    }

    private static final Map<Class<?>, BiConsumer<Action, FlowMap>> WRITERS = createWriters();

    private FaultWriter() {}

    private static Map<Class<?>, BiConsumer<Action, FlowMap>> createWriters() {
        Map<Class<?>, BiConsumer<Action, FlowMap>> writers = new LinkedHashMap<>();
        registerProcessFaults(writers);
        registerNetworkFaults(writers);
        registerDiskFaults(writers);
        return writers;
    }

    private static <A extends Action> void register(
            Map<Class<?>, BiConsumer<Action, FlowMap>> writers, Class<A> type, BiConsumer<A, FlowMap> writer) {
        writers.put(type, (action, pairs) -> writer.accept(type.cast(action), pairs));
    }

    private static void registerProcessFaults(Map<Class<?>, BiConsumer<Action, FlowMap>> writers) {
        register(writers, Action.Kill.class, (a, p) -> p.during(a.during()));
        register(writers, Action.PowerOff.class, (a, p) -> {
            p.put("unsynced", a.unsynced()).during(a.during());
            if (a.during().isEmpty()) {
                p.duration("within", a.withinMicros());
            }
        });
        register(writers, Action.Restart.class, (a, p) -> p.duration("down for", a.downMicros())
                .duration("recovery", a.recoveryMicros()));
        register(writers, Action.Wipe.class, (a, p) -> {
            if (a.metaOnly()) {
                p.put("only", "meta");
            }
        });
        register(writers, Action.Upgrade.class, (a, p) -> p.put("to", a.to()));
        register(writers, Action.Clock.class, (a, p) -> {
            p.duration("skew", a.skewMicros()).put("drift", a.driftPpm()).duration("jump", a.jumpMicros());
            a.strobe()
                    .ifPresent(s -> p.put(
                            "strobe",
                            formatMap(new FlowMap()
                                    .duration("amplitude", s.amplitudeMicros())
                                    .duration("period", s.periodMicros()))));
        });
        register(writers, Action.Overload.class, (a, p) -> p.put("factor", a.factor()));
    }

    private static void registerNetworkFaults(Map<Class<?>, BiConsumer<Action, FlowMap>> writers) {
        register(writers, Action.Partition.class, (a, p) -> p.put("groups", formatLayout(a.layout()))
                .put("direction", a.direction())
                .put("mode", a.mode()));
        register(writers, Action.Isolate.class, (a, p) -> {
            p.put("direction", a.direction()).put("mode", a.mode());
            if (a.keepClients()) {
                p.put("clients", "keep");
            }
        });
        register(writers, Action.CutGateway.class, (a, p) -> p.put("target", "[" + a.from() + ", " + a.to() + "]")
                .put("direction", a.direction()));
        register(writers, Action.Slow.class, (a, p) -> {
            p.put(
                            a.links() instanceof LinkSelector.Single ? "link" : "target",
                            a.links().text())
                    .latency(a.latency())
                    .put("loss", a.loss());
            a.bandwidth().ifPresent(bytes -> p.put("bandwidth", SizeFormat.formatBandwidth(bytes)));
        });
        register(writers, Action.Swizzle.class, (a, p) -> p.duration("over", a.overMicros()));
        register(writers, Action.Drop.class, (a, p) -> p.put("messages", formatList(a.messages()))
                .put("from", a.from())
                .put("to", a.to())
                .put("probability", a.probability()));
    }

    private static void registerDiskFaults(Map<Class<?>, BiConsumer<Action, FlowMap>> writers) {
        register(writers, Action.FlipBits.class, (a, p) -> p.put("file", a.file())
                .put("bits", a.bits())
                .put(
                        "where",
                        a.region().keyword()
                                + (a.record().isPresent() ? " " + a.record().getAsLong() : "")));
        register(writers, Action.Truncate.class, (a, p) -> {
            p.put("file", a.file());
            a.bytes().ifPresent(bytes -> p.put("bytes", SizeFormat.format(bytes)));
        });
        register(writers, Action.TearTail.class, (a, p) -> p.put("file", a.file()));
        register(writers, Action.StaleChunks.class, (a, p) -> p.put("file", a.file())
                .put("chunk", SizeFormat.format(a.chunkBytes()))
                .put("probability", a.probability()));
        register(writers, Action.Misdirect.class, (a, p) -> p.put("file", a.file())
                .put("writes", a.writes()));
        register(writers, Action.LoseFsync.class, (a, p) -> p.put("file", a.file())
                .put("count", a.count()));
        register(writers, Action.IoError.class, (a, p) -> p.put("file", a.file())
                .put("op", a.operation())
                .put("count", a.count()));
        register(writers, Action.SlowDisk.class, (a, p) -> {
            if (a.latency().isEmpty()) {
                p.put("factor", a.factor());
            }
            p.latency(a.latency());
        });
    }

    private static String formatLayout(PartitionLayout layout) {
        return layout instanceof PartitionLayout.Groups groups
                ? "["
                        + String.join(
                                ", ",
                                groups.groups().stream()
                                        .map(ServerSelector::text)
                                        .toList()) + "]"
                : layout.text();
    }

    private static String formatList(List<? extends Keyword> words) {
        return "[" + String.join(", ", words.stream().map(Keyword::keyword).toList()) + "]";
    }

    private static String formatMap(FlowMap pairs) {
        List<String> texts = new ArrayList<>();
        pairs.entries.forEach((key, value) -> texts.add(key + ": " + value));
        return "{" + String.join(", ", texts) + "}";
    }

    /** Converts a fault to an item of the "faults" list, such as {@code {at: 10s, kill: n1, for: 5s}}. */
    public static YamlNode toNode(TimelineEntry fault) {
        Action action = fault.action().orElseThrow();
        FlowMap entry = new FlowMap()
                .duration("at", ((Trigger.At) fault.trigger()).micros())
                .put(action.kind(), formatValue(action))
                .duration("for", fault.forMicros());
        return YamlWriter.parse(formatMap(entry));
    }

    /** Formats the action's value: just the target, or a map if the action has options. */
    private static String formatValue(Action action) {
        FlowMap pairs = new FlowMap();
        if (action instanceof Action.ServerAction serverAction) {
            boolean isDiskFault = action instanceof Action.DiskFault
                    || action instanceof Action.FillDisk
                    || action instanceof Action.SlowDisk;
            pairs.put(isDiskFault ? "servers" : "target", serverAction.target());
        }
        BiConsumer<Action, FlowMap> writer = WRITERS.get(action.getClass());
        if (writer != null) {
            writer.accept(action, pairs);
        }
        return pairs.entries.isEmpty()
                ? action.subject()
                : pairs.entries.size() == 1 ? pairs.entries.values().iterator().next() : formatMap(pairs);
    }
}
