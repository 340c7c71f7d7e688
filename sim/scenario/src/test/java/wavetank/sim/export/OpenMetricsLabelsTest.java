package wavetank.sim.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OpenMetricsLabelsTest {
    @Test
    void escapesQuotesBackslashesAndNewlines() {
        assertThat(OpenMetricsExporter.labels("a", "x\"y\\z\n", "b", "")).isEqualTo("a=\"x\\\"y\\\\z\\n\",b=\"\"");
    }
}
