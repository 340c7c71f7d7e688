package wavetank.sim.natscli.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.PeerInfo;

final class PeerListFormatterTest {
    private static final Duration LAST_SEEN = Duration.ofMillis(1);

    @Test
    void marksTheLeaderAndOfflineOrOutdatedReplicas() {
        PeerInfo offline = new PeerInfo("n2-c1", true, true, 1, 0, "");
        var cluster = ReportFixtures.cluster("c1", "n3-c1", ReportFixtures.currentPeer("n1-c1", LAST_SEEN), offline);
        assertThat(PeerListFormatter.render(cluster, CliStyle.MODERN)).isEqualTo("n1-c1, n2-c1!, n3-c1*");
        var lagging = ReportFixtures.cluster("c1", "n3-c1", ReportFixtures.outdatedPeer("n1-c1", LAST_SEEN, 1));
        assertThat(PeerListFormatter.render(lagging, CliStyle.CLASSIC)).isEqualTo("n1-c1!, n3-c1*");
        assertThat(PeerListFormatter.render(lagging, CliStyle.DOCS)).isEqualTo("n1-c1, n3-c1*");
    }

    @Test
    void showsNoStarWithoutLeaderAndNothingWithoutCluster() {
        var leaderless = ReportFixtures.cluster(
                "c1",
                "",
                ReportFixtures.currentPeer("n1-c1", LAST_SEEN),
                ReportFixtures.outdatedPeer("n2-c1", LAST_SEEN, 0));
        assertThat(PeerListFormatter.render(leaderless, CliStyle.MODERN)).isEqualTo("n1-c1, n2-c1!");
        assertThat(PeerListFormatter.render(null, CliStyle.MODERN)).isEmpty();
    }

    @Test
    void sortsNamesIncludingTheirMarks() {
        var cluster = ReportFixtures.group("c1", "n1", "n10");
        assertThat(PeerListFormatter.render(cluster, CliStyle.MODERN)).isEqualTo("n1*, n10");
    }

    @Test
    void stripsTheCommonSuffixButKeepsTheFirstLabel() {
        assertThat(PeerListFormatter.compact(List.of("n1.eu.acme", "n2.eu.acme")))
                .containsExactly("n1", "n2");
        assertThat(PeerListFormatter.compact(List.of("n1.eu.acme", "n2.us.acme")))
                .containsExactly("n1.eu", "n2.us");
        assertThat(PeerListFormatter.compact(List.of("127.0.0.1", "127.0.0.1"))).containsExactly("127", "127");
        assertThat(PeerListFormatter.compact(List.of("n1.eu"))).containsExactly("n1");
        assertThat(PeerListFormatter.compact(List.of())).isEmpty();
    }
}
