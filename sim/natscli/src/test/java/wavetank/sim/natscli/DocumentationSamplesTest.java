package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.ReportFixtures;
import wavetank.sim.natscli.server.JetStreamReport;
import wavetank.sim.natscli.stream.StreamInfoReport;
import wavetank.sim.natscli.stream.StreamReport;
import wavetank.sim.testdata.GoldenFiles;

/** Compares the {@code docs} style with the samples on the administration page of the NATS documentation. */
final class DocumentationSamplesTest {
    private static final ReportContext DOCS = ReportContext.of(CliStyle.DOCS).withZone(ZoneId.of("+01:00"));
    private static final Duration FIFTY_MILLIS = Duration.ofMillis(50);
    private static final long BYTES_PER_SERVER = 27_892_736;

    @Test
    void streamReportMatchesTheSampleExactly() {
        ApiResponse.StreamList list = ReportFixtures.streams(
                stream("ORDERS", 0, 0, 0, "n1-c1", "n2-c1", "n3-c1"),
                stream("ORDERS_0", 1561, 14_680_064, 0, "n2-c1", "n1-c1", "n3-c1"),
                stream("ORDERS_2", 1385, 13_610_256, 1, "n3-c1", "n1-c1", "n2-c1"),
                stream("ORDERS_3", 0, 0, 0, "n1-c1", "n2-c1", "n3-c1"),
                stream("ORDERS_4", 0, 0, 0, "n1-c1", "n2-c1", "n3-c1"),
                stream("ORDERS_5", 0, 0, 0, "n3-c1", "n1-c1", "n2-c1"));
        assertThat(StreamReport.render(list, StreamReport.Options.DEFAULT, DOCS))
                .isEqualTo(GoldenFiles.read("reports/docs/stream-report.txt"));
    }

    @Test
    void serverReportMatchesTheSampleExactly() {
        List<PeerInfo> replicas = List.of(
                ReportFixtures.currentPeer("n1-c2", FIFTY_MILLIS),
                new PeerInfo("n2-c1", false, true, Duration.ofSeconds(9).toNanos(), 2, ""),
                ReportFixtures.currentPeer("n2-c2", FIFTY_MILLIS),
                ReportFixtures.currentPeer("n3-c1", FIFTY_MILLIS),
                ReportFixtures.currentPeer("n3-c2", FIFTY_MILLIS));
        List<ApiResponse.Jsz> replies = List.of(
                ReportFixtures.jsz("n3-c2", 0, 0, 0, 0, 1, 0),
                ReportFixtures.jsz("n3-c1", 6, 24, 2946, BYTES_PER_SERVER, 3, 0),
                ReportFixtures.jsz("n2-c2", 0, 0, 0, 0, 3, 0),
                ReportFixtures.jsz("n1-c2", 0, 0, 0, 0, 14, 2),
                ReportFixtures.jsz("n2-c1", 6, 24, 2946, BYTES_PER_SERVER, 15, 0),
                ReportFixtures.jsz("n1-c1", 6, 24, 2946, BYTES_PER_SERVER, 31, 0, replicas));
        assertThat(JetStreamReport.render(replies, JetStreamReport.Options.DEFAULT, DOCS))
                .isEqualTo(GoldenFiles.read("reports/docs/server-report-jetstream.txt"));
    }

    @Test
    void streamInfoContainsTheSampleLinesInOrder() {
        StreamInfo added = ReportFixtures.stream(
                ReportFixtures.config("ORDERS").build(),
                ReportFixtures.state(0, 0, 0, 0),
                ReportFixtures.cluster(
                        "C1",
                        "n1-c1",
                        ReportFixtures.currentPeer("n4-c1", Duration.ofMillis(70)),
                        ReportFixtures.currentPeer("n3-c1", Duration.ofMillis(70))));
        assertThat(StreamInfoReport.renderCreated(added, DOCS))
                .satisfies(text -> assertContainsLinesOf(text, "reports/docs/stream-add.txt"));

        StreamInfo moved = ReportFixtures.stream(
                ReportFixtures.config("ORDERS").build(),
                ReportFixtures.state(0, 0, 0, 0),
                ReportFixtures.cluster(
                        "c1",
                        "n3-c1",
                        ReportFixtures.currentPeer("n1-c1", Duration.ofMillis(20)),
                        ReportFixtures.outdatedPeer("n2-c1", Duration.ofMillis(420), 0)));
        assertThat(StreamInfoReport.render(moved, false, DOCS))
                .satisfies(text -> assertContainsLinesOf(text, "reports/docs/stream-info.txt"));
    }

    /** Asserts that the text contains the sample's lines in order. An ellipsis in the sample matches any lines. */
    private static void assertContainsLinesOf(String text, String sample) {
        int offset = 0;
        for (String line : GoldenFiles.read(sample).lines().toList()) {
            if (line.startsWith("...")) {
                continue;
            }
            int found = ("\n" + text).indexOf("\n" + line + "\n", offset);
            assertThat(found).as("line <%s> of %s in%n%s", line, sample, text).isNotNegative();
            offset = found + line.length();
        }
    }

    private static StreamInfo stream(
            String name, long messages, long bytes, int deleted, String leader, String... followers) {
        return ReportFixtures.stream(
                ReportFixtures.config(name).build(),
                ReportFixtures.state(messages, bytes, deleted, 4),
                ReportFixtures.group("c1", leader, followers));
    }
}
