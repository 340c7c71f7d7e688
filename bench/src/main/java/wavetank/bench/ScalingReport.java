package wavetank.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Prints a table of how costs scale with the number of groups, servers, peers and entries and with payload size, and
 * optionally writes it as an SVG chart. Filters select the curves whose names contain them.
 *
 * <pre>
 * java -cp bench/target/benchmarks.jar wavetank.bench.ScalingReport [-quick | -busy] [FILTER...] [FILE.svg]
 * </pre>
 */
public final class ScalingReport {
    private ScalingReport() {}

    public static void main(String[] args) throws RunnerException, IOException {
        List<String> filters = new ArrayList<>(List.of(args));
        BenchmarkRunner runner = new BenchmarkRunner(MeasurementPreset.extractFrom(filters));
        ScalingChart chart = new ScalingChart();
        System.out.println("| operation | ns | parameter |");
        System.out.println("|---|---|---|");
        List<String> files =
                filters.stream().filter(word -> word.endsWith(".svg")).toList();
        filters.removeAll(files);
        for (ScalingCurve curve : ScalingCurve.all()) {
            if (!filters.isEmpty() && filters.stream().noneMatch(curve.operation()::contains)) {
                continue;
            }
            double[] nanos = new double[curve.points().size()];
            for (int i = 0; i < nanos.length; i++) {
                ScalingCurve.Point point = curve.points().get(i);
                nanos[i] = runner.measure(point.benchmark()).nanosPerOperation() / point.unitsPerOperation();
            }
            print(curve, nanos);
            chart.add(curve, nanos);
        }
        for (String file : files) {
            Files.writeString(Path.of(file), chart.toSvg());
        }
    }

    private static void print(ScalingCurve curve, double[] nanos) {
        List<String> times = new ArrayList<>();
        List<String> sizes = new ArrayList<>();
        for (int i = 0; i < nanos.length; i++) {
            times.add(String.format(Locale.ROOT, "%,.0f", nanos[i]));
            sizes.add(String.format(Locale.ROOT, "%,d", curve.points().get(i).x()));
        }
        System.out.printf(
                "| %s | %s | %s %s |%n",
                curve.operation(), String.join(" · ", times), curve.parameter(), String.join(" · ", sizes));
    }
}
