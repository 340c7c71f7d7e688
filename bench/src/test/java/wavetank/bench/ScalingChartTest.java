package wavetank.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests SVG rendering of scaling curves. */
class ScalingChartTest {
    @Test
    void rendersCurveLabelsAsText() throws IOException {
        ScalingChart chart = new ScalingChart();
        ScalingCurve curve = ScalingCurve.all().get(0);
        chart.add(curve, new double[] {70, 80, 110, 400});

        assertThat(chart.toSvg())
                .startsWith("<?xml")
                .contains(curve.operation() + ", by " + curve.parameter(), "</svg");
    }
}
