package wavetank.sim.model.writer;

import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;
import wavetank.sim.check.Invariant;
import wavetank.sim.model.AllowedAnomaly;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.NemesisSpec;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.SettleSpec;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Keyword;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.model.topology.TimingProfile;

/**
 * Formats a scenario as a YAML file. Parsing the result yields an equivalent scenario that does not depend on
 * nats-server configuration files.
 */
public final class ScenarioWriter {
    private static final Pattern NUMBER_OR_DURATION = Pattern.compile("\\d[\\w.]*");

    private final Scenario scenario;
    private final CommentSource comments;
    private final String defaultAccount;
    private final StringBuilder text = new StringBuilder();

    private ScenarioWriter(Scenario scenario, CommentSource comments) {
        this.scenario = scenario;
        this.comments = comments;
        this.defaultAccount = scenario.accounts().get(0).name();
    }

    /** Formats a scenario without comments. */
    public static String format(Scenario scenario) {
        return format(scenario, CommentSource.NONE);
    }

    /** Formats a scenario with comments. */
    public static String format(Scenario scenario, CommentSource comments) {
        ScenarioWriter writer = new ScenarioWriter(scenario, comments);
        writer.writeSetup();
        writer.writeTimeline();
        writer.writeVerification();
        return writer.text.toString();
    }

    /** Formats only the top-level keys that define the servers, the accounts and the default user. */
    public static String formatServersAndAccounts(Scenario scenario) {
        return TopologyWriter.formatServersAndAccounts(scenario);
    }

    /** Formats an entry of the {@code faults:} list on one line, such as <code>{at: 10s, kill: n1, for: 5s}</code>. */
    public static String formatFault(TimelineEntry fault) {
        return entry(fault, AccountSpec.APP).flow();
    }

    /** Formats text as a word-wrapped YAML comment that ends in a line feed. */
    public static String formatComment(String comment) {
        return YamlText.comment("", comment);
    }

    private void section(String key, String yaml) {
        comments.commentsAbove(key).forEach(comment -> text.append(formatComment(comment)));
        text.append(yaml);
    }

    private void section(String key, YamlMap keys) {
        section(key, keys.block(""));
    }

    private void writeSetup() {
        section(
                "scenario",
                new YamlMap().string("scenario", scenario.title()).string("about", scenario.description(), ""));
        YamlMap settings = new YamlMap()
                .keyword("server", scenario.profile(), ServerProfile.V2_14_5)
                .keyword("timing", scenario.timing(), TimingProfile.PRODUCTION);
        if (!scenario.seeds().equals(Seeds.ONE)) {
            String seeds = scenario.seeds().text();
            settings.yaml("seed", scenario.seeds().ranges().size() == 1 ? seeds : "[" + seeds + "]");
        }
        settings.time("epoch", scenario.epoch().equals(Scenario.DEFAULT_EPOCH) ? null : scenario.epoch())
                .string("zone", scenario.zone().getId(), ZoneOffset.UTC.getId());
        section("server", settings);
        section("clusters", formatServersAndAccounts(scenario));
        section("meta leader", new YamlMap().string("meta leader", scenario.metaLeader()));
        section("config", TopologyWriter.config(scenario.config()));
        section("network", TopologyWriter.formatNetwork(scenario.network()));
        section("disk", TopologyWriter.formatDisk(scenario.disk()));
        section("streams", scenario.streams().isEmpty() ? "" : "streams:\n");
        scenario.streams()
                .forEach(stream -> text.append(StreamSpecWriter.formatItem(stream, defaultAccount, comments)));
        section("workload", WorkloadWriter.formatSection(scenario.workloads(), defaultAccount));
    }

    private void writeTimeline() {
        List<TimelineEntry> timeline = scenario.timeline();
        section("timeline", timeline.isEmpty() ? "" : "timeline:\n");
        for (int i = 0; i <= timeline.size(); i++) {
            comments.commentsAboveEntry(i).forEach(comment -> text.append(YamlText.comment("  ", comment)));
            if (i < timeline.size()) {
                text.append(entry(timeline.get(i), defaultAccount).listItem());
            }
        }
        section("faults", scenario.faults().isEmpty() ? "" : "faults:\n");
        scenario.faults()
                .forEach(fault -> text.append(entry(fault, defaultAccount).listItem()));
        section("nemesis", new YamlMap().map("nemesis", scenario.nemesis().orElse(null), ScenarioWriter::nemesis));
        section("run for", new YamlMap().duration("run for", scenario.runForMicros()));
    }

    private static YamlMap entry(TimelineEntry entry, String defaultAccount) {
        YamlMap map = trigger(entry.trigger());
        entry.action().ifPresent(action -> map.putAll(ActionWriter.toMap(action, defaultAccount)));
        map.duration("for", entry.faultDurationMicros())
                .optional("via", entry.via(), YamlText::selector)
                .list("answers", entry.promptReplies(), reply -> YamlText.string(reply.text()))
                .string("as", entry.label())
                .string("note", entry.note());
        return entry.expect().size() == 1 && !entry.expect().get(0).text().contains(": ")
                ? map.yaml("expect", formatExpectation(entry.expect().get(0)))
                : map.list("expect", entry.expect(), ScenarioWriter::formatExpectation);
    }

    private static YamlMap trigger(Trigger trigger) {
        YamlMap map = new YamlMap();
        if (trigger instanceof Trigger.At at) {
            map.duration("at", at.micros());
        } else if (trigger instanceof Trigger.After after) {
            map.duration("after", after.micros());
        } else if (trigger instanceof Trigger.Every every) {
            map.duration("every", every.micros()).duration("until", every.untilMicros(), Micros.NEVER);
        } else if (trigger instanceof Trigger.OnCondition when) {
            map.string("when", when.text()).duration("within", when.withinMicros(), Micros.MINUTE);
        }
        return map;
    }

    /** Formats an expectation as a list item: a pair if it has the form {@code key: value}, otherwise a string. */
    private static String formatExpectation(DeclaredExpectation expectation) {
        String text = expectation.text();
        int separator = text.indexOf(": ");
        if (separator < 0) {
            return YamlText.string(text);
        }
        String value = text.substring(separator + 2);
        return YamlText.string(text.substring(0, separator)) + ": "
                + (NUMBER_OR_DURATION.matcher(value).matches() ? value : YamlText.string(value));
    }

    private static YamlMap nemesis(NemesisSpec nemesis) {
        YamlMap map = new YamlMap()
                .list("faults", nemesis.faults(), Keyword::keyword)
                .duration("every", nemesis.meanIntervalMicros(), NemesisSpec.DEFAULT_MEAN_INTERVAL_MICROS);
        if (!nemesis.targets().equals(List.of(NemesisSpec.TargetScope.values()))) {
            map.yaml("targets", YamlText.list(nemesis.targets(), Keyword::keyword));
        }
        map.duration("quiet", nemesis.initialDelayMicros(), NemesisSpec.DEFAULT_INITIAL_DELAY_MICROS)
                .duration("stable", nemesis.swarmPeriodMicros(), NemesisSpec.DEFAULT_SWARM_PERIOD_MICROS)
                .integer("most at once", nemesis.maxConcurrent(), NemesisSpec.DEFAULT_MAX_CONCURRENT)
                .duration("recover", nemesis.faultDurationMicros(), NemesisSpec.DEFAULT_FAULT_DURATION_MICROS);
        if (!nemesis.swarm()) {
            map.yaml("swarm", "no");
        }
        NemesisSpec.EndTime until = nemesis.until();
        return until.equals(NemesisSpec.DEFAULT_UNTIL)
                ? map
                : map.yaml(
                        "until",
                        DurationFormat.formatCompact(until.micros()) + (until.beforeEnd() ? " before end" : ""));
    }

    private void writeVerification() {
        section("settle", settle(scenario.settle()));
        YamlMap checks = scenario.checks().skipsAll()
                ? new YamlMap().yaml("skip", "all")
                : new YamlMap().list("skip", scenario.checks().skip(), Invariant::name);
        checks.integer("every", scenario.checks().every(), 1)
                .integer("minimum", scenario.checks().minAcked());
        section("checks", checks.isEmpty() ? checks : new YamlMap().map("checks", checks));
        section("allow", allow(scenario.allow()));
        section("expect", scenario.expect().isEmpty() ? "" : "expect:\n");
        scenario.expect().forEach(expectation -> text.append("  - " + formatExpectation(expectation) + "\n"));
        section("show", new YamlMap().list("show", scenario.show(), command -> YamlText.string(command.text())));
    }

    private static YamlMap settle(SettleSpec settle) {
        if (!settle.enabled()) {
            return new YamlMap().yaml("settle", "no");
        }
        YamlMap options = new YamlMap()
                .optional("core", settle.core(), YamlText::selector)
                .optional("leave down", settle.leaveDown(), YamlText::selector);
        return options.isEmpty() ? options : new YamlMap().map("settle", options);
    }

    private static YamlMap allow(List<AllowedAnomaly> allowed) {
        if (allowed.stream().allMatch(anomaly -> anomaly.count().isEmpty())) {
            return new YamlMap().list("allow", allowed, anomaly -> anomaly.id().name());
        }
        YamlMap bounds = new YamlMap();
        for (AllowedAnomaly anomaly : allowed) {
            bounds.string(
                    anomaly.id().name(),
                    anomaly.count().map(NumericComparison::text).orElse(">= 0"));
        }
        return new YamlMap().map("allow", bounds);
    }
}
