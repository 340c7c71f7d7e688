package wavetank.sim.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuantilesTest {
    /**
     * The expected figures were recorded together with the first series of each measurement, so later series are
     * excluded.
     */
    @ParameterizedTest
    @CsvSource({
        "a-T3, 49, 3251, 4966, 7419, 7820",
        "b-T5, 37, 3190, 4239, 7152, 7492",
        "c-T3, 40, 15.7, 17.3, 31.3, 36.8",
        "e-T3, 40, 14.8, 21.2, 66.7, 75.4",
        "f-0, 30, 1056, 1742, 2479, 3000",
        "f-100k, 10, 11040, 12204, 13996, 13996",
        "g2, 25, 214, 4331, 11075, 11162",
        "k, 14, 9151, 14757, 19766, 19766"
    })
    void realSamplesHaveTheRecordedQuantiles(
            String name, int count, double min, double median, double p95, double max) {
        TimingMeasurement measurement = TimingMeasurement.ALL.stream()
                .filter(m -> m.name().equals(name))
                .findFirst()
                .orElseThrow();
        TimingMeasurement.SampleSource source = measurement.real();
        Quantiles real = RealSamples.read(source.files().subList(0, 1), source.column(), source.rowKey());
        assertThat(real.count()).isEqualTo(count);
        assertClose(real.min(), min);
        assertClose(real.median(), median);
        assertClose(real.quantile(0.95), p95);
        assertClose(real.max(), max);
    }

    /** The recorded figures have at least three significant digits. */
    private static void assertClose(double value, double recorded) {
        assertThat(value).isBetween(recorded * 0.997, recorded * 1.003);
    }
}
