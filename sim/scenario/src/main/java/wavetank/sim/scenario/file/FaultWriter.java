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
import wavetank.sim.model.Action;
import wavetank.sim.model.LinkSelector;
import wavetank.sim.model.PartitionLayout;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Keyword;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlWriter;

/** Converts faults to YAML in the syntax that {@link ActionParser} parses. */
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

        FlowMap putDuration(String key, long micros) {
            return put(key, DurationFormat.formatCompact(micros));
        }

        FlowMap putDuration(String key, OptionalLong micros) {
            micros.ifPresent(m -> putDuration(key, m));
            return this;
        }

        FlowMap putLatency(Optional<LatencySpec> latency) {
            latency.ifPresent(l -> put("latency", '"' + l.text().replace("µ", "u") + '"'));
            return this;
        }

        FlowMap putCrashTrigger(Optional<Action.CrashTrigger> crash) {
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
        register(writers, Action.Kill.class, (fault, pairs) -> pairs.putCrashTrigger(fault.crashTrigger()));
        register(writers, Action.PowerOff.class, (fault, pairs) -> {
            pairs.put("unsynced", fault.unsynced()).putCrashTrigger(fault.crashTrigger());
            if (fault.crashTrigger().isEmpty()) {
                pairs.putDuration("within", fault.withinMicros());
            }
        });
        register(writers, Action.Restart.class, (fault, pairs) -> pairs.putDuration("down for", fault.downMicros())
                .putDuration("recovery", fault.recoveryMicros()));
        register(writers, Action.Wipe.class, (fault, pairs) -> {
            if (fault.metaOnly()) {
                pairs.put("only", "meta");
            }
        });
        register(writers, Action.Upgrade.class, (fault, pairs) -> pairs.put("to", fault.to()));
        register(writers, Action.Clock.class, (fault, pairs) -> {
            pairs.putDuration("skew", fault.skewMicros())
                    .put("drift", fault.driftPpm())
                    .putDuration("jump", fault.jumpMicros());
            fault.strobe()
                    .ifPresent(s -> pairs.put(
                            "strobe",
                            formatMap(new FlowMap()
                                    .putDuration("amplitude", s.amplitudeMicros())
                                    .putDuration("period", s.periodMicros()))));
        });
        register(writers, Action.Overload.class, (fault, pairs) -> pairs.put("factor", fault.factor()));
    }

    private static void registerNetworkFaults(Map<Class<?>, BiConsumer<Action, FlowMap>> writers) {
        register(writers, Action.Partition.class, (fault, pairs) -> pairs.put("groups", formatLayout(fault.layout()))
                .put("direction", fault.direction())
                .put("mode", fault.mode()));
        register(writers, Action.Isolate.class, (fault, pairs) -> {
            pairs.put("direction", fault.direction()).put("mode", fault.mode());
            if (fault.keepClients()) {
                pairs.put("clients", "keep");
            }
        });
        register(writers, Action.CutGateway.class, (fault, pairs) -> pairs.put(
                        "target", "[" + fault.from() + ", " + fault.to() + "]")
                .put("direction", fault.direction()));
        register(writers, Action.SlowLinks.class, (fault, pairs) -> {
            pairs.put(
                            fault.links() instanceof LinkSelector.Single ? "link" : "target",
                            fault.links().text())
                    .putLatency(fault.latency())
                    .put("loss", fault.loss());
            fault.bandwidth().ifPresent(bytes -> pairs.put("bandwidth", SizeFormat.formatBandwidth(bytes)));
        });
        register(writers, Action.Swizzle.class, (fault, pairs) -> pairs.putDuration("over", fault.overMicros()));
        register(writers, Action.Drop.class, (fault, pairs) -> pairs.put("messages", formatList(fault.messages()))
                .put("from", fault.from())
                .put("to", fault.to())
                .put("probability", fault.probability()));
    }

    private static void registerDiskFaults(Map<Class<?>, BiConsumer<Action, FlowMap>> writers) {
        register(writers, Action.FlipBits.class, (fault, pairs) -> pairs.put("file", fault.file())
                .put("bits", fault.bits())
                .put(
                        "where",
                        fault.region().keyword()
                                + (fault.record().isPresent()
                                        ? " " + fault.record().getAsLong()
                                        : "")));
        register(writers, Action.Truncate.class, (fault, pairs) -> {
            pairs.put("file", fault.file());
            fault.bytes().ifPresent(bytes -> pairs.put("bytes", SizeFormat.format(bytes)));
        });
        register(writers, Action.TearTail.class, (fault, pairs) -> pairs.put("file", fault.file()));
        register(writers, Action.StaleChunks.class, (fault, pairs) -> pairs.put("file", fault.file())
                .put("chunk", SizeFormat.format(fault.chunkBytes()))
                .put("probability", fault.probability()));
        register(writers, Action.MisdirectWrites.class, (fault, pairs) -> pairs.put("file", fault.file())
                .put("writes", fault.writes()));
        register(writers, Action.LoseFsync.class, (fault, pairs) -> pairs.put("file", fault.file())
                .put("count", fault.count()));
        register(writers, Action.IoError.class, (fault, pairs) -> pairs.put("file", fault.file())
                .put("op", fault.operation())
                .put("count", fault.count()));
        register(writers, Action.SlowDisk.class, (fault, pairs) -> {
            if (fault.latency().isEmpty()) {
                pairs.put("factor", fault.factor());
            }
            pairs.putLatency(fault.latency());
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
                .putDuration("at", ((Trigger.At) fault.trigger()).micros())
                .put(action.kind(), formatValue(action))
                .putDuration("for", fault.faultDurationMicros());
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
                ? action.targetText()
                : pairs.entries.size() == 1 ? pairs.entries.values().iterator().next() : formatMap(pairs);
    }
}
