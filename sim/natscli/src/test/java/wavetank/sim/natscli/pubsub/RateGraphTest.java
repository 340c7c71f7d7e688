package wavetank.sim.natscli.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.testdata.GoldenFiles;

/**
 * Compares the charts of {@code subscribe --graph} with those of natscli v0.4.0 on a terminal of 50 columns and 24
 * rows.
 */
final class RateGraphTest {
    @Test
    void matchesCapturedCharts() {
        RateGraph graph = new RateGraph(List.of("a.*", "b"), 50, 24);
        StringBuilder drawn = new StringBuilder(graph.advanceAndRender());
        for (int messages : new int[] {7, 20, 1_300}) {
            for (int i = 0; i < messages; i++) {
                graph.count("a.*");
            }
            drawn.append("----\n").append(graph.advanceAndRender());
        }
        assertThat(drawn).hasToString(GoldenFiles.read("reports/rate-graph.txt"));
    }
}
