package wavetank.sim.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;

final class HtmlReportExporterTest {
    private static final String KILL_SCENARIO =
            """
            scenario: The leader is killed <again> & again
            servers: 3
            streams:
              - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n2}
              - {name: QUIET, replicas: 1, leader: n1}
            workload: [{publish: {to: orders.new, rate: 10/s}}]
            timeline:
              - {at: 1s, kill: n2, for: 9s}
              - {at: 12s, show: nats stream info ORDERS}
              - {at: 13s, pause: n3, for: 1s}
            run for: 20s
            settle: no
            expect: [ORDERS has no leader]
            """;

    private static String page(long seed) {
        return page(ScenarioReader.read("kill.yaml", KILL_SCENARIO), seed);
    }

    private static String page(Scenario scenario, long seed) {
        List<String> pages = new ArrayList<>();
        HtmlReportExporter exporter = new HtmlReportExporter(pages::add);
        ScenarioRun run = new ScenarioRun(scenario, seed, CliStyle.MODERN, exporter);
        exporter.attach(run);
        run.run(OptionalLong.empty());
        assertThat(pages).hasSize(1);
        return pages.get(0);
    }

    private static Document parse(String page) throws Exception {
        assertThat(page).startsWith("<!DOCTYPE html>\n<html lang=\"en\">");
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(page.substring(page.indexOf('\n') + 1))));
    }

    private static List<String> textContents(Document page, String element) {
        NodeList nodes = page.getElementsByTagName(element);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            texts.add(nodes.item(i).getTextContent());
        }
        return texts;
    }

    @Test
    void showsLeadersAndServerStates() throws Exception {
        Document page = parse(page(1));
        assertThat(textContents(page, "h1")).containsExactly("The leader is killed <again> & again");
        List<String> bars = textContents(page, "title");
        assertThat(bars)
                .contains(
                        "ORDERS: n2 leads, term 1, 0s to 1s",
                        "QUIET: n1 leads, 0s to 20s",
                        "n2 up, 0s to 1s",
                        "n2 killed, 1s to 10s",
                        "n2 up, 10s to 20s",
                        "n3 paused, 13s to 14s",
                        "F1 kill",
                        "F1 kill, 1s to 10s")
                .anyMatch(bar -> bar.startsWith("ORDERS: no leader, 1s to "))
                .anyMatch(bar -> bar.matches("ORDERS: n[13] leads, term \\d+, .* to 20s"));
    }

    @Test
    void showsExpectationsAndCommandOutput() throws Exception {
        Document page = parse(page(1));
        assertThat(textContents(page, "td")).contains("unmet", "ORDERS has no leader");
        assertThat(textContents(page, "summary")).contains("nats stream info ORDERS");
        assertThat(textContents(page, "pre")).anyMatch(text -> text.contains("Information for Stream ORDERS"));
        assertThat(textContents(page, "text")).contains("ORDERS").anyMatch(text -> text.matches("up to \\d\\d/s"));
    }

    @Test
    void sameSeedProducesSamePage() {
        assertThat(page(7)).isEqualTo(page(7)).isNotEqualTo(page(8));
    }

    /** Run with {@code -Dgolden.rewrite=true} to regenerate the picture. */
    @Test
    void readmePictureMatchesItsScenario() throws IOException {
        Path scenario = Path.of("scenarios/first/07-partition.yaml");
        String page = page(ScenarioReader.read("07-partition.yaml", Files.readString(scenario)), 1);
        String svg = page.substring(page.indexOf("<svg "), page.indexOf("</svg>"))
                .replaceFirst("<svg ", "<svg xmlns=\"http://www.w3.org/2000/svg\" ")
                .replaceFirst(">", "><style>" + Matcher.quoteReplacement(HtmlReportPage.style()) + "</style>");
        Path committed = Path.of("docs/partition.svg");
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(committed, svg + "</svg>\n");
        }
        assertThat(committed).hasContent(svg + "</svg>\n");
    }
}
