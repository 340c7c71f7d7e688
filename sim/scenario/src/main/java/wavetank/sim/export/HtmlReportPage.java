package wavetank.sim.export;

import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.export.HtmlReportExporter.LoggedEvent;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;

/** Renders a finished run as a self-contained HTML page. */
final class HtmlReportPage {
    private final HtmlReportExporter recorder;
    private final ScenarioRun run;
    private final RunResult result;
    private final MarkupWriter html = new MarkupWriter();

    HtmlReportPage(HtmlReportExporter recorder, ScenarioRun run, RunResult result) {
        this.recorder = recorder;
        this.run = run;
        this.result = result;
    }

    String render() {
        Scenario scenario = run.scenario();
        html.open("html", "lang", "en").open("head");
        html.empty("meta", "charset", "utf-8");
        html.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
        html.element("title", scenario.title());
        html.open("style").raw(style()).close().close().open("body");
        writeHeader(scenario);
        html.open("div", "class", "chart").raw(renderChart()).close();
        writeExpectations();
        html.element("h2", "Events").open("ol");
        recorder.events().forEach(this::writeEvent);
        html.close().close().close();
        return "<!DOCTYPE html>\n" + html + "\n";
    }

    static String style() {
        try {
            return Resources.toString(Resources.getResource(HtmlReportPage.class, "page.css"), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeHeader(Scenario scenario) {
        html.element("h1", scenario.title());
        if (!scenario.description().isEmpty()) {
            html.element("p", scenario.description());
        }
        String verdict = result.verdict().name().toLowerCase(Locale.ROOT);
        html.open("p").element("strong", verdict.toUpperCase(Locale.ROOT), "class", verdict);
        html.text(" · " + DurationFormat.format(result.virtualMicros()) + " · "
                + Numbers.formatGrouped(result.acked()) + " messages acknowledged, "
                + Numbers.formatGrouped(result.lost())
                + " lost · server "
                + scenario.profile().keyword() + " · ");
        html.element("code", "./wavetank run " + ShellWords.quote(scenario.file()) + " --seed " + result.seed())
                .close();
    }

    // ---- chart

    private String renderChart() {
        List<String> servers =
                run.cluster().servers().stream().map(SimServer::name).toList();
        TimelineChart chart = new TimelineChart(result.virtualMicros(), servers);
        chart.addHeading("Servers");
        for (String server : servers) {
            chart.addServerTrack(
                    server,
                    recorder.servers()
                            .getOrDefault(server, new StateHistory<>())
                            .mapTimes(run::toRunTime),
                    recorder.faults());
        }
        GroupLeaderHistories groups = new GroupLeaderHistories(recorder, run, result.virtualMicros());
        chart.addHeading("Leaders");
        groups.shownGroups().forEach(name -> chart.addGroupTrack(name, groups.leaders(name)));
        if (groups.omittedCount() > 0) {
            chart.addHeading("… and " + groups.omittedCount() + " more groups with fewer leader changes");
        }
        SortedMap<String, LongList> acknowledged =
                new TreeMap<>(Maps.transformValues(recorder.pubAckTimes(), this::toRunTimesExcludingSetup));
        acknowledged.values().removeIf(LongList::isEmpty);
        if (!acknowledged.isEmpty()) {
            chart.addHeading("Acknowledged messages");
            acknowledged.forEach(chart::addRateChart);
        }
        return chart.toSvg(recorder.faults());
    }

    private LongList toRunTimesExcludingSetup(LongList times) {
        LongList shifted = new LongArrayList();
        times.forEach((long time) -> {
            if (run.toRunTime(time) >= 0) {
                shifted.add(run.toRunTime(time));
            }
        });
        return shifted;
    }

    // ---- expectations and event list

    private void writeExpectations() {
        if (result.expectations().isEmpty()) {
            return;
        }
        html.element("h2", "Expectations").open("table");
        for (RunResult.Outcome outcome : result.expectations()) {
            html.open("tr")
                    .element("td", outcome.met() ? "met" : "unmet", "class", outcome.met() ? "pass" : "fail")
                    .element("td", outcome.text())
                    .open("td", "class", "muted");
            String explanation = outcome.description().strip();
            writeExpandable(explanation.lines().findFirst().orElse(""), explanation.contains("\n") ? explanation : "");
            html.close().close();
        }
        html.close();
    }

    private void writeEvent(LoggedEvent event) {
        html.open("li").element("time", DurationFormat.format(event.at())).open("div", "class", event.kind());
        writeExpandable(event.text(), event.details());
        html.close().close();
    }

    /** Writes a summary line that expands to show its details, if there are any. */
    private void writeExpandable(String text, String details) {
        if (details.isBlank()) {
            html.text(text);
        } else {
            html.open("details")
                    .element("summary", text)
                    .element("pre", details)
                    .close();
        }
    }
}
