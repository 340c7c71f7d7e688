package wavetank.sim.model.writer;

import java.util.List;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.FileRegion;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.HealTarget;
import wavetank.sim.model.LinkSelector;
import wavetank.sim.model.PartitionLayout;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.Keyword;
import wavetank.sim.model.text.SizeFormat;

/** Formats the action of a timeline entry. */
final class ActionWriter {
    private static final String TARGET = "target";
    private static final String SERVERS = "servers";

    private ActionWriter() {}

    /** Returns a map whose only key is the action's kind, such as <code>{kill: n1}</code>. */
    static YamlMap toMap(Action action, String defaultAccount) {
        YamlMap entry = new YamlMap();
        if (action instanceof ClientAction clientAction) {
            return ClientActionWriter.toMap(clientAction, defaultAccount);
        } else if (action instanceof Action.AddWorkload add) {
            return entry.map(action.kind(), WorkloadWriter.named(add.workload(), defaultAccount));
        } else if (action instanceof Action.Settle) {
            return entry.flag(action.kind(), true);
        } else if (action instanceof Action.DiskFault
                || action instanceof Action.FillDisk
                || action instanceof Action.SlowDisk) {
            YamlMap map = new YamlMap().selector(SERVERS, ((Action.ServerAction) action).target());
            return entry.shorthand(action.kind(), map.putAll(diskOptions(action)), SERVERS);
        } else if (action instanceof Action.ServerAction serverAction) {
            YamlMap map = new YamlMap().selector(TARGET, serverAction.target());
            return entry.shorthand(action.kind(), map.putAll(serverOptions(action)), TARGET);
        } else if (action instanceof Action.Partition partition) {
            return entry.shorthand(action.kind(), partition(partition), "groups");
        } else if (action instanceof Action.CutGateway cut) {
            YamlMap map = new YamlMap().strings(TARGET, List.of(cut.from(), cut.to()));
            return entry.shorthand(action.kind(), map.keyword("direction", cut.direction(), Direction.BOTH), TARGET);
        } else if (action instanceof Action.SlowLinks slow) {
            return entry.map(action.kind(), slowLinks(slow));
        } else if (action instanceof Action.Drop drop) {
            return entry.shorthand(action.kind(), drop(drop), "messages");
        } else if (action instanceof Action.Heal heal && heal.target() instanceof HealTarget.Servers healed) {
            // As a plain word, 'all' would mean all faults.
            return entry.selector(
                    action.kind(),
                    healed.servers() instanceof ServerSelector.All
                            ? new ServerSelector.Union(List.of(healed.servers()))
                            : healed.servers());
        } else if (action instanceof Action.AddServer add) {
            YamlMap map = new YamlMap().string("name", add.name()).string("cluster", add.cluster());
            return entry.shorthand(action.kind(), map.strings("tags", add.tags()), "name");
        } else if (action instanceof Action.Api api) {
            YamlMap map = new YamlMap().string("subject", api.requestSubject().text());
            return entry.map(
                    action.kind(), map.string("body", api.body().text(), "").string("as", api.user()));
        } else if (action instanceof Action.Wait wait) {
            return entry.duration(action.kind(), wait.micros());
        }
        return entry.string(action.kind(), action.targetText());
    }

    private static YamlMap serverOptions(Action action) {
        YamlMap map = new YamlMap();
        if (action instanceof Action.Kill kill) {
            kill.crashTrigger().ifPresent(trigger -> putCrashTrigger(map, trigger));
        } else if (action instanceof Action.PowerOff powerOff) {
            map.keyword("unsynced", powerOff.unsynced(), UnsyncedWrites.LOSE);
            powerOff.crashTrigger()
                    .ifPresentOrElse(
                            trigger -> putCrashTrigger(map, trigger),
                            () -> map.duration("within", powerOff.withinMicros(), 0));
        } else if (action instanceof Action.Start start) {
            map.duration("recovery", start.recoveryMicros(), 0);
        } else if (action instanceof Action.Restart restart) {
            map.duration("down for", restart.downMicros(), Micros.SECOND)
                    .duration("recovery", restart.recoveryMicros(), 0);
        } else if (action instanceof Action.Wipe wipe && wipe.metaOnly()) {
            map.yaml("only", "meta");
        } else if (action instanceof Action.Upgrade upgrade) {
            map.keyword("to", upgrade.to());
        } else if (action instanceof Action.Clock clock) {
            map.duration("skew", clock.skewMicros())
                    .decimal("drift", clock.driftPpm())
                    .duration("jump", clock.jumpMicros())
                    .map("strobe", clock.strobe().orElse(null), strobe -> new YamlMap()
                            .duration("amplitude", strobe.amplitudeMicros())
                            .duration("period", strobe.periodMicros()));
        } else if (action instanceof Action.Overload overload) {
            map.decimal("factor", overload.factor(), 10);
        } else if (action instanceof Action.Isolate isolate) {
            map.keyword("direction", isolate.direction(), Direction.BOTH)
                    .keyword("mode", isolate.mode(), PartitionMode.BLACKHOLE)
                    .string("clients", isolate.keepClients() ? "keep" : "", "");
        } else if (action instanceof Action.Swizzle swizzle) {
            map.duration("over", swizzle.overMicros(), 5 * Micros.SECOND);
        }
        return map;
    }

    private static void putCrashTrigger(YamlMap map, Action.CrashTrigger trigger) {
        map.keyword("during", trigger.point()).integer("occurrence", trigger.occurrence(), 1);
    }

    private static YamlMap diskOptions(Action action) {
        YamlMap map = new YamlMap();
        if (action instanceof Action.DiskFault fault) {
            map.keyword("file", fault.file());
        }
        if (action instanceof Action.FlipBits flip) {
            String record =
                    flip.region() == FileRegion.RECORD ? " " + flip.record().orElse(1) : "";
            map.integer("bits", flip.bits(), 2).string("where", flip.region().keyword() + record, "random");
        } else if (action instanceof Action.Truncate truncate) {
            map.optional("bytes", truncate.bytes(), SizeFormat::format);
        } else if (action instanceof Action.StaleChunks stale) {
            map.size("chunk", stale.chunkBytes(), 4096).decimal("probability", stale.probability(), 0.5);
        } else if (action instanceof Action.MisdirectWrites misdirect) {
            map.integer("writes", misdirect.writes(), 1);
        } else if (action instanceof Action.LoseFsync lose) {
            map.integer("count", lose.count(), 1);
        } else if (action instanceof Action.IoError error) {
            map.keyword("op", error.operation()).integer("count", error.count(), 1);
        } else if (action instanceof Action.SlowDisk slow) {
            slow.latency()
                    .ifPresentOrElse(
                            latency -> map.yaml("latency", YamlText.latency(latency)),
                            () -> map.decimal("factor", slow.factor(), 100));
        }
        return map;
    }

    private static YamlMap partition(Action.Partition partition) {
        return new YamlMap()
                .yaml("groups", formatLayout(partition.layout()))
                .keyword("direction", partition.direction(), Direction.BOTH)
                .keyword("mode", partition.mode(), PartitionMode.BLACKHOLE);
    }

    private static String formatLayout(PartitionLayout layout) {
        if (layout instanceof PartitionLayout.Groups groups) {
            return YamlText.list(groups.groups(), YamlText::selector);
        }
        // These two selectors are also the names of layouts.
        boolean isAmbiguous = layout instanceof PartitionLayout.Separated separated
                && (separated.servers() instanceof ServerSelector.One
                        || separated.servers() instanceof ServerSelector.Majority);
        return YamlText.string(isAmbiguous ? "[" + layout.text() + "]" : layout.text());
    }

    private static YamlMap slowLinks(Action.SlowLinks slow) {
        YamlMap map = slow.links() instanceof LinkSelector.OfServers links
                ? new YamlMap().selector(TARGET, links.servers())
                : new YamlMap().string("link", slow.links().text());
        return map.optional("latency", slow.latency(), YamlText::latency)
                .decimal("loss", slow.loss())
                .optional("bandwidth", slow.bandwidth(), SizeFormat::formatBandwidth);
    }

    private static YamlMap drop(Action.Drop drop) {
        YamlMap map = new YamlMap().yaml("messages", YamlText.list(drop.messages(), Keyword::keyword));
        if (!(drop.from() instanceof ServerSelector.All)) {
            map.selector("from", drop.from());
        }
        if (!(drop.to() instanceof ServerSelector.All)) {
            map.selector("to", drop.to());
        }
        return map.decimal("probability", drop.probability(), 1);
    }
}
